{{- /* The container of a backup or a restore, without its command. */}}
{{- define "tongguan.backupContainer" -}}
name: tongguan
{{ include "tongguan.image" (list $ (.Values.backup.imageTag | default (printf "%s-backup" (include "tongguan.tag" .)))) }}
envFrom:
  - configMapRef: {name: tongguan-settings}
env:
  # All keys are in the data folder, under the names that `tongguan secrets --folder` knows.
  - {name: TONGGUAN_DATA__FOLDER, value: /work/data}
  - {name: TONGGUAN_ACCESS__ISSUER_KEY, value: /work/data/issuer.p8}
  - {name: TONGGUAN_CLEARANCE__SERVICE__KEYS, value: /work/data/clearance-keys}
  {{- range splitList " " (include "tongguan.roles" .) }}
  {{- include "tongguan.databaseUrl" . | nindent 2 }}
  {{- end }}
  {{- include "tongguan.databaseTls" . | nindent 2 }}
{{ include "tongguan.jobResources" . }}
{{ include "tongguan.containerSecurity" . }}
volumeMounts:
  - {name: work, mountPath: /work}
  {{- if .Values.backup.enabled }}
  - {name: backups, mountPath: /backups}
  {{- end }}
  {{- if include "tongguan.hasEvidenceVolume" . }}
  - {name: evidence, mountPath: /data}
  {{- end }}
  {{- include "tongguan.databaseMount" . | nindent 2 }}
{{- end }}

{{- define "tongguan.backupVolumes" -}}
- name: work
  emptyDir: {medium: Memory}
{{- if .Values.backup.enabled }}
- name: backups
  persistentVolumeClaim: {claimName: tongguan-backups}
{{- end }}
{{- if include "tongguan.hasEvidenceVolume" . }}
- name: evidence
  persistentVolumeClaim: {claimName: tongguan-evidence-inspection}
{{- end }}
{{ include "tongguan.databaseVolume" . }}
{{- end }}

{{- /* A pod that mounts the volume of backups where a backup would, and ends at once. */}}
{{- define "tongguan.volumeBinder" -}}
metadata:
  labels:
    {{- include "tongguan.podLabels" "backup" | nindent 4 }}
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  {{- include "tongguan.podDefaults" . | nindent 2 }}
  {{- include "tongguan.placement" .Values.defaults | nindent 2 }}
  {{- include "tongguan.besideEvidence" . | nindent 2 }}
  containers:
    - name: tongguan
      {{- include "tongguan.image" (list $ "") | nindent 6 }}
      args: [--version]
      {{- include "tongguan.jobResources" . | nindent 6 }}
      {{- include "tongguan.containerSecurity" . | nindent 6 }}
      volumeMounts:
        - {name: backups, mountPath: /backups}
  volumes:
    - name: backups
      persistentVolumeClaim: {claimName: tongguan-backups}
{{- end }}

{{- if .Values.backup.enabled }}
{{ include "tongguan.claim" (list $ "tongguan-backups" .Values.backup.volume) }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "tongguan.metadata" (list $ "tongguan-backup") | nindent 2 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  {{- /* A schedule of the user's own was written for the controller's zone. */}}
  {{- with .Values.backup.timeZone | default (ternary "Asia/Shanghai" "" (eq .Values.backup.schedule "0 2 * * *")) }}
  timeZone: {{ quote . }}
  {{- end }}
  suspend: {{ .Values.backup.restore }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            {{- include "tongguan.podLabels" "backup" | nindent 12 }}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          {{- include "tongguan.podDefaults" . | nindent 10 }}
          {{- include "tongguan.placement" .Values.defaults | nindent 10 }}
          {{- include "tongguan.besideEvidence" . | nindent 10 }}
          containers:
            - command:
                - sh
                - -ec
                - |
                  umask 077
                  mkdir -p /work/data/clearance-keys
                  cp /secrets/keys/* /work/data/
                  cp /secrets/clearance/* /work/data/clearance-keys/
                  exec tongguan backup "/backups/$(date -u +%Y-%m-%dT%H%M%S)"
                  {{- range splitList " " (include "tongguan.roles" .) }} --role {{ . }}{{ end }}
              {{- include "tongguan.backupContainer" . | trim | nindent 14 }}
                - {name: keys, mountPath: /secrets/keys, readOnly: true}
                - {name: clearance-keys, mountPath: /secrets/clearance, readOnly: true}
          volumes:
            {{- include "tongguan.backupVolumes" . | trim | nindent 12 }}
            - name: clearance-keys
              secret: {secretName: tongguan-clearance-keys, defaultMode: 288}
            - name: keys
              projected:
                defaultMode: 288
                sources:
                  - secret: {name: tongguan-keys, items: [{key: issuer.p8, path: issuer.p8}]}
                  - secret: {name: tongguan-registry-vault, items: [{key: key, path: registry-vault.key}]}
                  - secret: {name: tongguan-maintenance-raw, items: [{key: key, path: maintenance-raw.key}]}
                  - secret: {name: tongguan-gateway-webhooks, items: [{key: key, path: gateway-webhooks.key}]}
{{- end }}
{{- if include "tongguan.hasRestorePod" . }}
---
apiVersion: v1
kind: Pod
metadata:
  {{- include "tongguan.metadata" (list $ "tongguan-restore") | nindent 2 }}
spec:
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  {{- include "tongguan.podDefaults" . | nindent 2 }}
  {{- include "tongguan.placement" .Values.defaults | nindent 2 }}
  containers:
    - command: [sleep, infinity]
      {{- include "tongguan.backupContainer" . | trim | nindent 6 }}
  volumes:
    {{- include "tongguan.backupVolumes" . | trim | nindent 4 }}
{{- else if .Values.backup.enabled }}
{{- /* Most storage classes bind a volume for its first pod, and `helm --wait` waits for that. A job cannot change, so its name does. */}}
{{- $pod := include "tongguan.volumeBinder" . }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "tongguan.metadata" (list $ (printf "tongguan-bind-backups-%s" (sha256sum $pod | trunc 8))) | nindent 2 }}
spec:
  template:
    {{- $pod | nindent 4 }}
{{- end }}
