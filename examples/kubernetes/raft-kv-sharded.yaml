# Generated from chart and values/raft-kv-sharded.yaml by generate-manifests.sh.
# README.md shows how to create the Secret "kv", and the group with "raftctl bootstrap".
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: kv
    app.kubernetes.io/name: vertx-raft
  name: kv
spec:
  maxUnavailable: 1
  # Pods that wait for their group must not block a drain. The preStop hook still keeps one that the quorum needs.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: kv}
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: kv
    app.kubernetes.io/name: vertx-raft
  name: kv
spec:
  clusterIP: None
  # Members have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: kv}
  ports:
    - {name: raft, port: 7101}
---
# For clients: pods that are ready.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: kv
    app.kubernetes.io/name: vertx-raft
  name: kv-http
spec:
  type: ClusterIP
  selector: {app: kv}
  ports:
    - {name: https, port: 443, targetPort: http}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: kv
    app.kubernetes.io/name: vertx-raft
  name: kv
spec:
  serviceName: kv
  replicas: 3
  # Start in parallel: the first member alone has no quorum and would never become ready.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  selector:
    matchLabels: {app: kv}
  template:
    metadata:
      labels:
        app: kv
        app.kubernetes.io/instance: kv
        app.kubernetes.io/name: vertx-raft
    spec:
      # The wait of the preStop hook, plus the time from SIGTERM to SIGKILL.
      terminationGracePeriodSeconds: 660
      automountServiceAccountToken: false
      # Service environment variables could be mistaken for options.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app: kv
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      affinity:
        podAntiAffinity:
          # Unlike a second spread constraint, this also applies to nodes without a zone.
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: kv}
      containers:
        - name: kv
          image: "raft-kv:1"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
          command:
            - java
            - -Xms512m
            - -Xmx512m
            - -XX:+AlwaysPreTouch
            - -XX:+ExitOnOutOfMemoryError
            - -jar
            - /opt/raft-kv.jar
          args:
            - --id=$(POD_NAME)
            - --members=kv-0,kv-1,kv-2
            - --cluster-id=vertx-raft
            - --bootstrap=never
            - --address-pattern={id}.kv.$(POD_NAMESPACE).svc.cluster.local.:7101
            - --bind=0.0.0.0
            - --http=0.0.0.0:8101
            - --data=/data/raft
            - --stop-delay-ms=5s
            - --tls-cert=/secrets/$(POD_NAME).crt
            - --tls-key=/secrets/$(POD_NAME).key
            - --tls-ca=/secrets/ca.crt
            - --http-tls-cert=/secrets/https.crt
            - --http-tls-key=/secrets/https.key
            - --credentials=/secrets/credentials
            - --shards=48
          # An update ignores the disruption budget. This delays SIGTERM while the group needs the member for its quorum.
          lifecycle:
            preStop:
              httpGet: {path: "/health/stop?wait=600", port: http, scheme: HTTPS}
          # A large data directory can take long to open.
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 120
            terminationGracePeriodSeconds: 60
          # Fails only if a restart is required; a member without a leader is still live.
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            # A process that hangs does not answer the hook either.
            terminationGracePeriodSeconds: 60
          # It selects the pods of the clients' Service.
          readinessProbe:
            httpGet: {path: /health/serving, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 3
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RAFTCTL_URL
              value: https://127.0.0.1:8101/raft/
            - name: RAFT_KV_MULTI_RAFT_REPLACE_AFTER_MS
              value: 15m
          ports:
            - {name: raft, containerPort: 7101}
            - {name: http, containerPort: 8101}
          resources:
            limits:
              memory: 1280Mi
            requests:
              cpu: 250m
              memory: 1280Mi
          volumeMounts:
            - {name: data, mountPath: /data}
            # Without subPath, so that a changed Secret reaches running pods.
            - {name: secrets, mountPath: /secrets, readOnly: true}
      volumes:
        - name: secrets
          secret: {secretName: kv, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
