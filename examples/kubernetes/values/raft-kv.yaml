# The key-value server. ../chart/values.yaml explains all values.
image: raft-kv:1
replicas: 3
