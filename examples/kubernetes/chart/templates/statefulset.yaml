{{- define "raft.statefulSet" -}}
{{- $name := include "raft.name" . -}}
{{- $isKv := eq .Values.program "raft-kv" -}}
{{- $operations := include "raft.operationsPort" . -}}
{{- $members := dict "matchLabels" (dict "app" $name) -}}
{{- $needsTmp := (.Values.securityContext).readOnlyRootFilesystem -}}
{{- range .Values.volumeMounts }}{{ if eq (clean .mountPath) "/tmp" }}{{ $needsTmp = false }}{{ end }}{{ end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "raft.metadata" (dict "chart" . "name" $name) | nindent 2 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.replicas }}
  # Start in parallel: the first member alone has no quorum and would never become ready.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      {{- $labels := merge (dict "app" $name) (.Values.podLabels | default dict) }}
      {{- include "raft.metadata" (dict "chart" . "labels" $labels "annotations" .Values.podAnnotations) | nindent 6 }}
    spec:
      # The wait of the preStop hook, plus the time from SIGTERM to SIGKILL.
      terminationGracePeriodSeconds: {{ add .Values.stop.waitSeconds .Values.stop.seconds }}
      automountServiceAccountToken: {{ (.Values.serviceAccount).automount | default false }}
      {{- include "raft.pod" . | nindent 6 }}
      topologySpreadConstraints:
        {{- $zones := dict "maxSkew" 1 "topologyKey" "topology.kubernetes.io/zone" "whenUnsatisfiable" "ScheduleAnyway" }}
        {{- range .Values.topologySpreadConstraints | default (list $zones) }}
        {{- list (set (deepCopy .) "labelSelector" (.labelSelector | default $members)) | toYaml | nindent 8 }}
        {{- end }}
      affinity:
        {{- with omit (.Values.affinity | default dict) "podAntiAffinity" }}{{ toYaml . | nindent 8 }}{{ end }}
        podAntiAffinity:
          {{- with (.Values.affinity).podAntiAffinity }}{{ toYaml . | nindent 10 }}{{ else }}
          # Unlike a second spread constraint, this also applies to nodes without a zone.
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: {{ $name }}}
          {{- end }}
      {{- with .Values.initContainers }}
      initContainers:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: {{ $name }}
          {{- include "raft.container" . | nindent 10 }}
          {{- if .Values.maintenance }}
          command: [sh, -c, "trap exit TERM; while :; do sleep 1; done"]
          {{- else }}
          {{- with .Values.command }}
          command:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- if or $isKv .Values.args }}
          args:
            {{- if $isKv }}{{ include "raft.kvArguments" . | nindent 12 }}{{ end }}
            {{- with .Values.args }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- end }}
          # An update ignores the disruption budget. This delays SIGTERM while the group needs the member for its quorum.
          lifecycle:
            preStop:
              httpGet: {path: "/health/stop?wait={{ .Values.stop.waitSeconds }}", port: {{ $operations }}, scheme: HTTPS}
          # A large data directory can take long to open.
          startupProbe:
            httpGet: {path: /health/live, port: {{ $operations }}, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 120
            terminationGracePeriodSeconds: {{ .Values.stop.seconds }}
          # Fails only if a restart is required; a member without a leader is still live.
          livenessProbe:
            httpGet: {path: /health/live, port: {{ $operations }}, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            # A process that hangs does not answer the hook either.
            terminationGracePeriodSeconds: {{ .Values.stop.seconds }}
          {{- end }}
          # It selects the pods of the clients' Service.
          readinessProbe:
            {{- if and .Values.readinessPath (not $isKv) }}
            httpGet: {path: {{ .Values.readinessPath }}, port: http, scheme: HTTP}
            {{- else }}
            httpGet: {path: /health/serving, port: {{ $operations }}, scheme: HTTPS}
            {{- end }}
            periodSeconds: 2
            timeoutSeconds: 3
          env:
            {{- include "raft.variables" . | nindent 12 }}
          {{- with .Values.envFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: raft, containerPort: 7101}
            {{- if eq .Values.program "clustered-vertx" }}
            - {name: event-bus, containerPort: 7102}
            {{- end }}
            {{- if not $isKv }}
            - {name: http, containerPort: 8080}
            {{- end }}
            - {name: {{ $operations }}, containerPort: 8101}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            # Without subPath, so that a changed Secret reaches running pods.
            - {name: secrets, mountPath: /secrets, readOnly: true}
            {{- if $needsTmp }}
            - {name: raft-tmp, mountPath: /tmp}
            {{- end }}
            {{- with .Values.volumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        {{- with .Values.sidecars }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        - name: secrets
          {{- if .Values.certManager.issuerRef }}
          projected:
            defaultMode: 0440
            sources:
              - secret: {name: {{ $name }}, items: [{key: credentials, path: credentials}]}
              - secret: {name: {{ $name }}-member, items: [{key: ca.crt, path: ca.crt}]}
              {{- range list "member" "client" "https" }}
              - secret:
                  name: {{ $name }}-{{ . }}
                  items: [{key: tls.crt, path: {{ . }}.crt}, {key: tls.key, path: {{ . }}.key}]
              {{- end }}
          {{- else }}
          secret: {secretName: {{ $name }}, defaultMode: 0440}
          {{- end }}
        {{- if $needsTmp }}
        - {name: raft-tmp, emptyDir: {}}
        {{- end }}
        {{- with .Values.volumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
{{- end }}
{{- include "raft.statefulSet" . }}
