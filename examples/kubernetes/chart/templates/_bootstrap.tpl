{{/* Not empty if Helm sees the cluster, which "helm template" does not. */}}
{{- define "raft.isConnected" -}}
{{- if hasKey (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "") "items" }}true{{ end -}}
{{- end }}

{{/* The hook that tells the Job whether it may create the group. Takes a dict with "chart", "hook" and "permitted". */}}
{{- define "raft.permit" }}
{{- $name := printf "%s-bootstrap" (include "raft.name" .chart) }}
{{- $hook := dict "helm.sh/hook" .hook "helm.sh/hook-delete-policy" "before-hook-creation" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "raft.metadata" (dict "chart" .chart "name" $name "annotations" $hook) | nindent 2 }}
data: {permitted: {{ quote .permitted }}}
{{- end }}
