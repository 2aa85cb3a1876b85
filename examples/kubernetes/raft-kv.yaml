# Three members of the key-value server, all with the same options. README.md shows how to create the Secret "kv",
# and the group with "raftctl bootstrap".
apiVersion: v1
kind: Service
metadata:
  name: kv
spec:
  clusterIP: None
  # Members have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: kv}
  ports:
    - {name: raft, port: 7101}
---
# For clients: members that are ready.
apiVersion: v1
kind: Service
metadata:
  name: kv-http
spec:
  selector: {app: kv}
  ports:
    - {name: https, port: 443, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kv
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: kv}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kv
spec:
  serviceName: kv
  replicas: 3
  # Start in parallel: the first member alone has no quorum and would never become ready.
  podManagementPolicy: Parallel
  # upgrade.sh replaces the pods. A RollingUpdate would stop a member while another is down, and ignore the disruption
  # budget. The null lets "kubectl apply" convert a StatefulSet that has that strategy.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {app: kv}
  template:
    metadata:
      labels: {app: kv}
    spec:
      terminationGracePeriodSeconds: 30
      # Service environment variables could be mistaken for options.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # With the container's securityContext, this meets the Pod Security Standard "restricted".
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: kv}
      containers:
        - name: kv
          image: raft-kv:1
          command: [java, -Xms512m, -Xmx512m, -XX:+AlwaysPreTouch, -XX:+ExitOnOutOfMemoryError, -jar, /opt/raft-kv.jar]
          args:
            - --id=$(POD_NAME)
            - --members=kv-0,kv-1,kv-2
            - --bootstrap=never
            - --address-pattern={id}.kv:7101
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
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: RAFTCTL_URL, value: "https://127.0.0.1:8101/raft/"}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          ports:
            - {name: raft, containerPort: 7101}
            - {name: http, containerPort: 8101}
          # A large data directory can take long to open. The limit, 600 s, is the default of --start-timeout-s.
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 120
          # Fails only if a restart is required; a member without a leader is still live.
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # It selects the pods of the clients' Service. An image of 0.0.6 or earlier has only /health.
          readinessProbe:
            httpGet: {path: /health/serving, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 3
          resources:
            requests: {cpu: "1", memory: 1280Mi}
            limits: {memory: 1280Mi}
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
