# The sharded key-value server: kubectl apply -k examples/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [raft-kv-sharded.yaml]
