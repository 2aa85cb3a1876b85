{{- /*
Creates the group. "raftctl bootstrap" cannot tell a first start from the loss of all volumes, so nothing may repeat it:

- An upgrade, an installation over kept claims and "helm template" do not render the Job.
- A rollback to revision 1 creates the Job again, but a hook has withdrawn its permission by then.
- Kubernetes does not replace the Job's pod, and a copy of the Job does nothing after its deadline.

The Job is not a hook itself: "helm install --wait" runs such hooks only when the pods are ready, which needs the group.
*/}}
{{- if include "raft.isFirstInstallation" . }}
{{- $name := .Release.Name }}
{{- if ne (int .Values.replicas) (int .Values.initialMembers) }}
  {{- fail (printf "replicas is %v and initialMembers is %v: make them equal for the installation" .Values.replicas .Values.initialMembers) }}
{{- end }}
{{- range $hook, $permitted := dict "pre-install" "true" "pre-rollback" "false" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-bootstrap
  annotations: {helm.sh/hook: {{ $hook }}}
data: {permitted: {{ quote $permitted }}}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-bootstrap
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      {{- include "raft.pod" . | nindent 6 }}
      containers:
        - name: bootstrap
          {{- include "raft.container" . | nindent 10 }}
          command:
            - sh
            - -c
            - |
              trap 'exit 1' TERM
              [ "$PERMITTED" = true ] || { echo 'This is not the installation, so no group is created.'; exit 0; }
              while [ "$(date +%s)" -lt {{ now | dateModify "30m" | unixEpoch }} ]; do
                # The certificate has the short name, which public DNS would be asked for until this record exists.
                getent hosts {{ $name }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}. >/dev/null
                [ $? != 2 ] && java -Xmx64m -XX:TieredStopAtLevel=1 -jar /opt/raftctl.jar bootstrap \
                  --url https://{{ $name }}:8101/raft/ --cacert /secrets/ca.crt --token-file /secrets/admin && exit 0
                sleep 2
              done
              echo 'No group was created within 30 minutes of the installation. Run "raftctl bootstrap" yourself.'
              exit 1
          env:
            - name: PERMITTED
              valueFrom:
                configMapKeyRef: {name: {{ $name }}-bootstrap, key: permitted, optional: true}
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
      volumes:
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              - secret: {name: {{ $name }}-admin, items: [{key: admin, path: admin}]}
              - secret:
                  name: {{ $name }}{{ if .Values.certManager.issuerRef }}-https{{ end }}
                  items: [{key: ca.crt, path: ca.crt}]
{{- else if .Release.IsUpgrade }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-bootstrap
  annotations: {helm.sh/hook: pre-upgrade}
data: {permitted: "false"}
{{- end }}
