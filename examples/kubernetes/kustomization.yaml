# The sharded variant of raft-kv.yaml, for a first start: kubectl apply -k examples/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [raft-kv.yaml]
patches:
  - target: {kind: StatefulSet, name: kv}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: --shards=48}
      # Rebuilds the replicas of a pod that stays away on the other pods, once there are more than three.
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: RAFT_KV_MULTI_RAFT_REPLACE_AFTER_MS, value: 15m}}
