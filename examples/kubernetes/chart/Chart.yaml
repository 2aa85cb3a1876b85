apiVersion: v2
name: vertx-raft
description: A Raft group of raft-kv, a RaftApp or a clustered Vert.x application
version: 0.3.0
# Earlier kubelets do not call hooks over HTTPS.
kubeVersion: ">=1.26.0-0"
