{{/* What follows a pod's name in its address. The name is absolute, so that no resolver asks public DNS for it. */}}
{{- define "raft.suffix" -}}
.{{ .Release.Name }}.$(POD_NAMESPACE).svc.{{ .Values.clusterDomain }}.:7101
{{- end }}

{{/* The name of port 8101, on which raft-kv also serves its clients. */}}
{{- define "raft.operationsPort" -}}
{{ eq .Values.program "raft-kv" | ternary "http" "operations" }}
{{- end }}

{{/* Not empty if this run of Helm is the first installation: it sees the cluster, and finds no claim of the release. */}}
{{- define "raft.isFirstInstallation" -}}
{{- if and .Release.IsInstall (not .Values.maintenance) -}}
  {{- $claims := lookup "v1" "PersistentVolumeClaim" .Release.Namespace "" -}}
  {{- $isFirst := hasKey $claims "items" -}}
  {{- range $claims.items -}}
    {{- if regexMatch (printf "^data-%s-[0-9]+$" $.Release.Name) .metadata.name }}{{ $isFirst = false }}{{ end -}}
  {{- end -}}
  {{- if $isFirst }}true{{ end -}}
{{- end -}}
{{- end }}

{{/* The settings that the pods of the members and of the Job share. */}}
{{- define "raft.pod" -}}
# Service environment variables could be mistaken for options.
enableServiceLinks: false
automountServiceAccountToken: false
# With the container's securityContext, this meets the Pod Security Standard "restricted".
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
{{- range $key, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "raft.container" -}}
image: {{ .Values.image }}
securityContext:
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{/* The path of a member's certificate and key, without the extension. */}}
{{- define "raft.certificate" -}}
/secrets/{{ if .Values.certManager.issuerRef }}member{{ else }}$(POD_NAME){{ end }}
{{- end }}

{{- define "raft.kvArguments" -}}
- --id=$(POD_NAME)
- --members={{ range $i := until (int .Values.initialMembers) }}{{ if $i }},{{ end }}{{ $.Release.Name }}-{{ $i }}{{ end }}
- --cluster-id={{ .Values.clusterId }}
- --bootstrap=never
- --address-pattern={id}{{ include "raft.suffix" . }}
- --bind=0.0.0.0
- --http=0.0.0.0:8101
- --data=/data/raft
- --stop-delay-ms=5s
- --tls-cert={{ include "raft.certificate" . }}.crt
- --tls-key={{ include "raft.certificate" . }}.key
- --tls-ca=/secrets/ca.crt
- --http-tls-cert=/secrets/https.crt
- --http-tls-key=/secrets/https.key
- --credentials=/secrets/credentials
{{- with .Values.shards }}
- --shards={{ . }}
{{- end }}
{{- end }}

{{- define "raft.applicationVariables" -}}
{{- $prefix := eq .Values.program "raft-app" | ternary "RAFT" "VERTX_RAFT" -}}
{{- $members := list -}}
{{- range until (int .Values.initialMembers) -}}
  {{- $id := printf "%s-%d" $.Release.Name . -}}
  {{- $members = append $members (printf "%s=%s%s" $id $id (include "raft.suffix" $)) -}}
{{- end -}}
- {name: {{ $prefix }}_CLUSTER_ID, value: {{ quote .Values.clusterId }}}
- {name: {{ $prefix }}_BOOTSTRAP, value: never}
- {name: {{ $prefix }}_NODE_ID, value: $(POD_NAME)}
- name: {{ $prefix }}_MEMBERS
  value: {{ join "," $members }}
- {name: {{ $prefix }}_ADDRESS, value: "$(POD_NAME){{ include "raft.suffix" . }}"}
- {name: {{ $prefix }}_DATA, value: /data/raft}
- {name: {{ $prefix }}_TRANSPORT_BIND_HOST, value: 0.0.0.0}
- {name: {{ $prefix }}_TRANSPORT_KEY_CERT_OPTIONS_CERT_PATH, value: {{ include "raft.certificate" . }}.crt}
- {name: {{ $prefix }}_TRANSPORT_KEY_CERT_OPTIONS_KEY_PATH, value: {{ include "raft.certificate" . }}.key}
- {name: {{ $prefix }}_TRANSPORT_TRUST_OPTIONS_CERT_PATHS, value: /secrets/ca.crt}
# The operations port: health checks, metrics, the console and raftctl.
- {name: {{ $prefix }}_CONSOLE_HOST, value: 0.0.0.0}
- {name: {{ $prefix }}_CONSOLE_PORT, value: "8101"}
- {name: {{ $prefix }}_CONSOLE_TLS_CERT, value: /secrets/https.crt}
- {name: {{ $prefix }}_CONSOLE_TLS_KEY, value: /secrets/https.key}
- {name: {{ $prefix }}_CONSOLE_CREDENTIALS, value: /secrets/credentials}
- {name: {{ $prefix }}_CONSOLE_ACTIONS, value: "true"}
{{- if eq .Values.program "clustered-vertx" }}
- {name: VERTX_RAFT_MODE, value: production}
- {name: VERTX_RAFT_CLUSTER_NAME, value: {{ .Release.Name }}}
# A pod waits for a quorum while the others are scheduled, instead of exiting after a minute.
- {name: VERTX_RAFT_JOIN_TIMEOUT_MS, value: "600000"}
# The node's session, which may use any voter.
- {name: VERTX_RAFT_CLIENT_KEY_CERT_OPTIONS_CERT_PATH, value: /secrets/client.crt}
- {name: VERTX_RAFT_CLIENT_KEY_CERT_OPTIONS_KEY_PATH, value: /secrets/client.key}
- {name: VERTX_RAFT_CLIENT_TRUST_OPTIONS_CERT_PATHS, value: /secrets/ca.crt}
# For the entry class. An address, because the pod's DNS name may not exist yet, or still lead to its predecessor.
- name: EVENT_BUS_HOST
  valueFrom:
    fieldRef: {fieldPath: status.podIP}
- {name: EVENT_BUS_PORT, value: "7102"}
{{- end }}
{{- end }}
