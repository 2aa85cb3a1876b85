# Three members of a RaftApp, the example in ../seats. applications.md shows how to create the Secret "seats",
# and the group with "raftctl bootstrap".
apiVersion: v1
kind: Service
metadata:
  name: seats
spec:
  clusterIP: None
  # Members have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: seats}
  ports:
    - {name: raft, port: 7101}
---
# For clients: pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: seats-http
spec:
  selector: {app: seats}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: seats
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: seats}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: seats
spec:
  serviceName: seats
  replicas: 3
  # Start in parallel: the first member alone has no quorum and would never become ready.
  podManagementPolicy: Parallel
  # upgrade.sh replaces the pods. A RollingUpdate would stop a member while another is down, and ignore the disruption
  # budget. The null lets "kubectl apply" convert a StatefulSet that has that strategy.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {app: seats}
  template:
    metadata:
      labels: {app: seats}
    spec:
      # More than STOP_DELAY_MS plus twice STOP_TIMEOUT_MS: once for the work, and once for all that stops after it.
      terminationGracePeriodSeconds: 60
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
            matchLabels: {app: seats}
      containers:
        - name: seats
          image: seats:1
          command: [java, -Xms512m, -Xmx512m, -XX:+ExitOnOutOfMemoryError, -XX:SharedArchiveFile=/opt/application.jsa,
                    -cp, /opt/application.jar]
          args: [io.vertxraft.examples.seats.SeatsService]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: RAFT_BOOTSTRAP, value: never}
            - {name: RAFT_NODE_ID, value: $(POD_NAME)}
            - name: RAFT_MEMBERS
              value: seats-0=seats-0.seats:7101,seats-1=seats-1.seats:7101,seats-2=seats-2.seats:7101
            - {name: RAFT_ADDRESS, value: "$(POD_NAME).seats:7101"}
            - {name: RAFT_DATA, value: /data/raft}
            - {name: RAFT_TRANSPORT_BIND_HOST, value: 0.0.0.0}
            - {name: RAFT_TRANSPORT_KEY_CERT_OPTIONS_CERT_PATH, value: /secrets/$(POD_NAME).crt}
            - {name: RAFT_TRANSPORT_KEY_CERT_OPTIONS_KEY_PATH, value: /secrets/$(POD_NAME).key}
            - {name: RAFT_TRANSPORT_TRUST_OPTIONS_CERT_PATHS, value: /secrets/ca.crt}
            # The operations port: health checks, metrics, the console and raftctl.
            - {name: RAFT_CONSOLE_HOST, value: 0.0.0.0}
            - {name: RAFT_CONSOLE_PORT, value: "8101"}
            - {name: RAFT_CONSOLE_TLS_CERT, value: /secrets/https.crt}
            - {name: RAFT_CONSOLE_TLS_KEY, value: /secrets/https.key}
            - {name: RAFT_CONSOLE_CREDENTIALS, value: /secrets/credentials}
            - {name: RAFT_CONSOLE_ACTIONS, value: "true"}
            # SeatsService reads these itself.
            - {name: HTTP_HOST, value: 0.0.0.0}
            - {name: HTTP_PORT, value: "8080"}
            # How long a terminating pod keeps serving, until no Service or ingress routes to it.
            - {name: STOP_DELAY_MS, value: "5000"}
            # The time limit for the work, and for each later part of the stop.
            - {name: STOP_TIMEOUT_MS, value: "25000"}
            - {name: RAFTCTL_URL, value: "https://127.0.0.1:8101/raft/"}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          ports:
            - {name: raft, containerPort: 7101}
            - {name: http, containerPort: 8080}
            - {name: operations, containerPort: 8101}
          # A large data directory can take long to open.
          startupProbe:
            httpGet: {path: /health/live, port: operations, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 120
          # Fails only if a restart is required; a member without a leader is still live.
          livenessProbe:
            httpGet: {path: /health/live, port: operations, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # The application listens before its member starts, so the member's readiness covers both.
          # It selects the pods of the clients' Service. An image of 0.0.6 or earlier has only /health.
          readinessProbe:
            httpGet: {path: /health/serving, port: operations, scheme: HTTPS}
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
          secret: {secretName: seats, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
