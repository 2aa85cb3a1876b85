# The release's name is that of the StatefulSet, its headless Service and its Secret. ../values has complete examples.

# raft-kv, raft-app (a RaftApp, also in Spring Boot) or clustered-vertx.
program: raft-kv
# It must have sh, java and /opt/raftctl.jar, and run as user 10001.
image: raft-kv:1
imagePullSecrets: []
# The JVM must be the first process, because a shell would not forward SIGTERM.
command: [java, -Xms512m, -Xmx512m, -XX:+AlwaysPreTouch, -XX:+ExitOnOutOfMemoryError, -jar, /opt/raft-kv.jar]
# Further arguments and variables, in the form of a container's.
args: []
env: []
# An application's readiness check on port 8080. If it is empty, the pod is ready when its member is.
readinessPath: ""

# The number of pods. Changing it does not change the membership.
replicas: 3

# These never change after the installation.
initialMembers: 3
# For raft-kv; 0 keeps all keys in one group.
shards: 0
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
  # The longest time from SIGTERM to the exit. The grace period is the sum of both.
  seconds: 30

# A CA issuer of cert-manager for this release alone, such as {name: kv-ca}. If it is empty, the Secret has the
# certificates. Otherwise the Secret needs only the file "credentials".
certManager:
  issuerRef: {}
  # The names that clients use, besides NAME-http and localhost.
  dnsNames: []

# The pods mount their volumes, but run no member. Scale to zero before you change this.
maintenance: false

resources:
  requests: {cpu: 250m, memory: 1280Mi}
  limits: {memory: 1280Mi}
nodeSelector: {}
tolerations: []
podAnnotations: {}
