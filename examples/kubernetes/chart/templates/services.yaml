{{- $name := .Release.Name -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  clusterIP: None
  # Members have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: {{ $name }}}
  ports:
    - {name: raft, port: 7101}
---
# For clients: pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-http
spec:
  selector: {app: {{ $name }}}
  ports:
    {{- if eq .Values.program "raft-kv" }}
    - {name: https, port: 443, targetPort: http}
    {{- else }}
    - {name: http, port: 80, targetPort: http}
    {{- end }}
