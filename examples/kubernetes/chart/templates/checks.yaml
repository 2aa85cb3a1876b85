{{- /* Refuses values that contradict each other, and an update that would go wrong. It renders nothing. */ -}}
{{- $isKv := eq .Values.program "raft-kv" -}}
{{- if and .Values.shards (not $isKv) -}}
  {{- fail (printf "shards is %v, but only raft-kv has shards: set it to 0" .Values.shards) -}}
{{- end -}}
{{- if and (not $isKv) (has "/opt/raft-kv.jar" .Values.command) -}}
  {{- fail (printf "command starts raft-kv, but program is %s: set command, or [] for that of the image" .Values.program) -}}
{{- end -}}
{{- if and (not $isKv) (kindIs "map" .Values.image) -}}
  {{- if eq .Values.image.repository "raft-kv" -}}
    {{- fail (printf "image.repository is raft-kv, but program is %s: name the image of your application" .Values.program) -}}
  {{- end -}}
{{- end -}}
{{- if .Release.IsUpgrade -}}
  {{- $name := include "raft.name" . -}}
  {{- $existing := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- $seen := dict -}}
  {{- range dig "spec" "template" "spec" "containers" (list dict) $existing | first | dig "env" list -}}
    {{- if hasKey $seen .name -}}
      {{- fail (printf "the running StatefulSet has the variable %s twice, and an update would remove both: run \"kubectl delete statefulset %s --cascade=orphan\", which keeps the pods, and deploy again" .name $name) -}}
    {{- end -}}
    {{- $_ := set $seen .name true -}}
  {{- end -}}
{{- end -}}
{{- if and .Values.bootstrap .Values.maintenance -}}
  {{- fail "bootstrap is true, but with maintenance no member runs: set bootstrap to false" -}}
{{- end -}}
{{- if and .Values.bootstrap (ne (int .Values.replicas) (int .Values.initialMembers)) -}}
  {{- fail (printf "replicas is %v and initialMembers is %v: make them equal to create the group, or set bootstrap to false if it exists" .Values.replicas .Values.initialMembers) -}}
{{- end -}}
{{- range $key, $labels := dict "commonLabels" .Values.commonLabels "podLabels" .Values.podLabels "job.podLabels" (.Values.job).podLabels -}}
  {{- if and $labels (hasKey $labels "app") -}}
    {{- fail (printf "%s sets \"app\", by which the chart selects the members: use another label, or fullnameOverride" $key) -}}
  {{- end -}}
{{- end -}}
{{- range .Values.volumes -}}
  {{- if has .name (list "data" "secrets") -}}
    {{- fail (printf "volumes has one named %q, as the chart does: choose another name" .name) -}}
  {{- end -}}
{{- end -}}
