# ../values has complete examples. The volume claims and the Secrets depend on NAME, so never change it.

# NAME is that of the StatefulSet, its headless Service and its Secret, with at most 52 characters. It is the release's
# name, or RELEASE-vertx-raft in a subchart.
fullnameOverride: ""
# For the condition of a parent chart's dependency. This chart does not read it.
enabled: true

# true runs a Job that creates the group if there is none. Set it only for the first start, because it would also replace
# a lost group with an empty one.
bootstrap: false

# raft-kv, raft-app (a RaftApp, also in Spring Boot) or clustered-vertx.
program: raft-kv
# It must have sh, java and /opt/raftctl.jar. A whole reference, such as "image: raft-kv:1", works too.
image:
  repository: raft-kv
  # In quotes, or YAML reads 1.0 as 1.
  tag: "1"
  pullPolicy: ""
imagePullSecrets: []
# The JVM must be the first process, because a shell would not forward SIGTERM.
command: [java, -Xms512m, -Xmx512m, -XX:+AlwaysPreTouch, -XX:+ExitOnOutOfMemoryError, -jar, /opt/raft-kv.jar]
# Further arguments and variables, in the form of a container's. An entry of env replaces the chart's of that name.
args: []
env: []
envFrom: []
# An application's readiness check on port 8080. If it is empty, the pod is ready when its member is.
readinessPath: ""

# The number of pods. Changing it does not change the membership.
replicas: 3

# These never change after the installation, except for a growing size and a refill through a later pod, which have
# procedures.
initialMembers: 3
# For raft-kv; 0 keeps all keys in one group.
shards: 0
# Give each deployment its own, because metrics and alerts tell groups apart by it.
clusterId: vertx-raft
storage:
  # At least three times the state plus 1 GiB.
  size: 10Gi
  className: ""

# The DNS domain of the Kubernetes cluster.
clusterDomain: cluster.local

stop:
  # How long a deleted pod keeps running while its group needs it for the quorum.
  waitSeconds: 600
  # The time from SIGTERM to SIGKILL: more than the delay of the stop plus twice its timeout.
  seconds: 60

# A CA issuer of cert-manager for this release alone, such as {name: kv-ca}. If it is empty, the Secret has the
# certificates. Otherwise the Secret needs only the file "credentials".
certManager:
  issuerRef: {}
  # The names that clients use, besides NAME-http and localhost.
  dnsNames: []

# The pods mount their volumes, but run no member. Scale to zero before you change this.
maintenance: false

# The Service NAME-http, for clients.
service:
  type: ClusterIP
  annotations: {}

# A PodMonitor of the Prometheus Operator. It needs the Secret NAME-monitor, with that user's token in the key "monitor".
podMonitor:
  enabled: false
  # Those by which your Prometheus selects its monitors, such as {release: prometheus}.
  labels: {}
  interval: 30s

podDisruptionBudget:
  enabled: true
  # Less than half of the voters.
  maxUnavailable: 1

# Without create and a name, the pods use the namespace's default account.
serviceAccount:
  create: false
  name: ""
  annotations: {}
  automount: false

# These meet the Pod Security Standard "restricted". Set a key to null to remove it, as runAsUser and fsGroup on OpenShift.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
# With "readOnlyRootFilesystem: true", the chart mounts an empty directory at /tmp.
securityContext:
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}

resources:
  requests: {cpu: 250m, memory: 1280Mi}
  limits: {memory: 1280Mi}

# Additions to the members' pods, in the form of a pod's. The volumes "data" and "secrets" are the chart's.
volumes: []
volumeMounts: []
initContainers: []
sidecars: []

nodeSelector: {}
tolerations: []
priorityClassName: ""
# By default the members prefer different nodes. A podAntiAffinity replaces that rule.
affinity: {}
# By default the members prefer different zones. A constraint without a labelSelector selects the members.
topologySpreadConstraints: []

# For all objects and pods, except the volume claims. The label "app" is the chart's.
commonLabels: {}
commonAnnotations: {}
# For the members' pods.
podLabels: {}
podAnnotations: {}
# For the pod that creates the group. Keep injected sidecars away from it, or the Job never completes.
job:
  podLabels: {}
  podAnnotations: {}
