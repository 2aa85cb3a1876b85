{{- /*
Lets an upgrade with bootstrap=true repeat a first start that has failed. It deletes no claim.

A rolling update replaces one pod and waits until it is ready, which takes a group, and so the other pods. If no pod is
ready, this hook therefore takes the place of the StatefulSet and disappears, and the upgrade creates all pods again.
*/}}
{{- if and .Release.IsUpgrade .Values.bootstrap }}
{{- $existing := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "raft.name" .) }}
{{- if and $existing (not ($existing.status).readyReplicas) }}
{{- $set := include "raft.statefulSet" . | fromYaml }}
{{- $_ := set $set.spec "replicas" 0 }}
{{- $hook := dict "helm.sh/hook" "pre-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded,hook-failed" }}
---
{{ toYaml (merge (dict "metadata" (dict "annotations" $hook)) $set) }}
{{- end }}
{{- end }}
