# Generated from chart and values/shop.yaml by generate-manifests.sh.
# README.md shows how to create the Secret "shop", and the group with "raftctl bootstrap".
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: vertx-raft
  name: shop
spec:
  maxUnavailable: 1
  # Pods that wait for their group must not block a drain. The preStop hook still keeps one that the quorum needs.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: shop}
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: vertx-raft
  name: shop
spec:
  clusterIP: None
  # Members have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: shop}
  ports:
    - {name: raft, port: 7101}
---
# For clients: pods that are ready.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: vertx-raft
  name: shop-http
spec:
  type: ClusterIP
  selector: {app: shop}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: vertx-raft
  name: shop
spec:
  serviceName: shop
  replicas: 3
  # Start in parallel: the first member alone has no quorum and would never become ready.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels:
        app: shop
        app.kubernetes.io/instance: shop
        app.kubernetes.io/name: vertx-raft
    spec:
      # The wait of the preStop hook, plus the time from SIGTERM to SIGKILL.
      terminationGracePeriodSeconds: 730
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
              app: shop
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
                  matchLabels: {app: shop}
      containers:
        - name: shop
          image: "shop:1"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
          command:
            - java
            - -Xms512m
            - -Xmx512m
            - -XX:+ExitOnOutOfMemoryError
            - -XX:SharedArchiveFile=/opt/application.jsa
            - -cp
            - /opt/application.jar
          args:
            - io.vertxraft.examples.cluster.ShopService
          # An update ignores the disruption budget. This delays SIGTERM while the group needs the member for its quorum.
          lifecycle:
            preStop:
              httpGet: {path: "/health/stop?wait=600", port: operations, scheme: HTTPS}
          # A large data directory can take long to open.
          startupProbe:
            httpGet: {path: /health/live, port: operations, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 120
            terminationGracePeriodSeconds: 130
          # Fails only if a restart is required; a member without a leader is still live.
          livenessProbe:
            httpGet: {path: /health/live, port: operations, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            # A process that hangs does not answer the hook either.
            terminationGracePeriodSeconds: 130
          # It selects the pods of the clients' Service.
          readinessProbe:
            httpGet: {path: /health/serving, port: http, scheme: HTTP}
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
            - name: VERTX_RAFT_CLUSTER_ID
              value: vertx-raft
            - name: VERTX_RAFT_BOOTSTRAP
              value: never
            - name: VERTX_RAFT_NODE_ID
              value: $(POD_NAME)
            - name: VERTX_RAFT_MEMBERS
              value: shop-0=shop-0.shop.$(POD_NAMESPACE).svc.cluster.local.:7101,shop-1=shop-1.shop.$(POD_NAMESPACE).svc.cluster.local.:7101,shop-2=shop-2.shop.$(POD_NAMESPACE).svc.cluster.local.:7101
            - name: VERTX_RAFT_ADDRESS
              value: $(POD_NAME).shop.$(POD_NAMESPACE).svc.cluster.local.:7101
            - name: VERTX_RAFT_DATA
              value: /data/raft
            - name: VERTX_RAFT_TRANSPORT_BIND_HOST
              value: 0.0.0.0
            - name: VERTX_RAFT_TRANSPORT_KEY_CERT_OPTIONS_CERT_PATH
              value: /secrets/$(POD_NAME).crt
            - name: VERTX_RAFT_TRANSPORT_KEY_CERT_OPTIONS_KEY_PATH
              value: /secrets/$(POD_NAME).key
            - name: VERTX_RAFT_TRANSPORT_TRUST_OPTIONS_CERT_PATHS
              value: /secrets/ca.crt
            - name: VERTX_RAFT_CONSOLE_HOST
              value: 0.0.0.0
            - name: VERTX_RAFT_CONSOLE_PORT
              value: "8101"
            - name: VERTX_RAFT_CONSOLE_TLS_CERT
              value: /secrets/https.crt
            - name: VERTX_RAFT_CONSOLE_TLS_KEY
              value: /secrets/https.key
            - name: VERTX_RAFT_CONSOLE_CREDENTIALS
              value: /secrets/credentials
            - name: VERTX_RAFT_CONSOLE_ACTIONS
              value: "true"
            - name: VERTX_RAFT_MODE
              value: production
            - name: VERTX_RAFT_CLUSTER_NAME
              value: shop
            - name: VERTX_RAFT_JOIN_TIMEOUT_MS
              value: "600000"
            - name: VERTX_RAFT_CLIENT_KEY_CERT_OPTIONS_CERT_PATH
              value: /secrets/client.crt
            - name: VERTX_RAFT_CLIENT_KEY_CERT_OPTIONS_KEY_PATH
              value: /secrets/client.key
            - name: VERTX_RAFT_CLIENT_TRUST_OPTIONS_CERT_PATHS
              value: /secrets/ca.crt
            - name: EVENT_BUS_HOST
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: EVENT_BUS_PORT
              value: "7102"
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: HTTP_PORT
              value: "8080"
            - name: STOP_DELAY_MS
              value: "5000"
            - name: STOP_TIMEOUT_MS
              value: "60000"
          ports:
            - {name: raft, containerPort: 7101}
            - {name: event-bus, containerPort: 7102}
            - {name: http, containerPort: 8080}
            - {name: operations, containerPort: 8101}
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
          secret: {secretName: shop, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
