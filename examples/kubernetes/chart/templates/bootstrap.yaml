{{- /*
Creates the group. "raftctl bootstrap" cannot tell a first start from the loss of all volumes, so the Job reads its
permission from a ConfigMap before each attempt. A rollback, or a deployment without bootstrap=true, withdraws it.

The Job is not a hook itself: "helm install --wait" runs such hooks only when the pods are ready, which needs the group.
*/}}
{{- $name := include "raft.name" . }}
{{- include "raft.permit" (dict "chart" . "hook" "pre-install,pre-upgrade" "permitted" (.Values.bootstrap | default false)) }}
{{- if .Values.bootstrap }}
{{- if include "raft.isConnected" . }}
{{- include "raft.permit" (dict "chart" . "hook" "pre-rollback" "permitted" false) }}
{{- end }}
{{- /* A Job is immutable and runs once, so each attempt has another name. */}}
{{- $attempt := list .Values .Chart.Version .Release.Revision | toJson | sha256sum | trunc 8 }}
{{- $labels := dict "app.kubernetes.io/component" "bootstrap" }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- $job := printf "%s-bootstrap-%s" (trunc 44 $name | trimSuffix "-") $attempt }}
  {{- include "raft.metadata" (dict "chart" . "name" $job "labels" $labels) | nindent 2 }}
spec:
  backoffLimit: 6
  template:
    metadata:
      {{- $podLabels := merge (dict) $labels ((.Values.job).podLabels | default dict) }}
      {{- include "raft.metadata" (dict "chart" . "labels" $podLabels "annotations" (.Values.job).podAnnotations) | nindent 6 }}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      {{- include "raft.pod" . | nindent 6 }}
      {{- with (.Values.affinity).nodeAffinity }}
      affinity: {nodeAffinity: {{ toJson . }}}
      {{- end }}
      containers:
        - name: bootstrap
          {{- include "raft.container" . | nindent 10 }}
          command:
            - sh
            - -c
            - |
              trap 'exit 1' TERM
              members={{ $name }}.$NAMESPACE.svc.{{ .Values.clusterDomain }}.
              while [ "$(cat /permit/permitted)" = true ]; do
                # The certificate has the short name, which public DNS would be asked for until this record exists.
                getent hosts "$members" >/dev/null
                if [ $? = 2 ]; then
                  echo "Waiting for $members to resolve. If the pods run, check clusterDomain."
                elif java -Xmx64m -XX:TieredStopAtLevel=1 -jar /opt/raftctl.jar bootstrap \
                  --url https://{{ $name }}:8101/raft/ --cacert /secrets/ca.crt --token-file /secrets/admin; then
                  exit 0
                else
                  echo 'Trying again: all initial members must be running.'
                fi
                sleep 2
              done
              echo 'The latest deployment or rollback does not ask for a bootstrap, so this Job ends without one.'
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
            - {name: permit, mountPath: /permit, readOnly: true}
      volumes:
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              - secret: {name: {{ $name }}-admin, items: [{key: admin, path: admin}]}
              - secret: {name: {{ include "raft.caSecret" . }}, items: [{key: ca.crt, path: ca.crt}]}
        - name: permit
          configMap: {name: {{ $name }}-bootstrap}
{{- end }}
