{{- /* Migrates the schemas while the old pods still serve. */}}
{{- if not .Values.backup.restore }}
{{- $rolesByTag := dict }}
{{- range splitList " " (include "tongguan.roles" .) }}
{{- $tag := (mergeOverwrite (deepCopy $.Values.defaults) (index $.Values.roles .)).imageTag | default "" }}
{{- $_ := set $rolesByTag $tag (append (get $rolesByTag $tag | default list) .) }}
{{- end }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "tongguan.metadata" (list $ "tongguan-migrate") | nindent 2 }}
  {{- if .Values.migration.hook }}
  annotations:
    helm.sh/hook: {{ if eq .Values.database.mode "external" }}pre-install,{{ end }}pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
  {{- end }}
spec:
  {{- /* Without a hook, the job may start minutes before its database. */}}
  backoffLimit: {{ ternary 2 20 .Values.migration.hook }}
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels:
        {{- include "tongguan.podLabels" "migrate" | nindent 8 }}
    spec:
      {{- /* The pods of a hook that failed stay, so that their logs can be read. */}}
      restartPolicy: {{ ternary "Never" "OnFailure" .Values.migration.hook }}
      automountServiceAccountToken: false
      {{- include "tongguan.podDefaults" . | nindent 6 }}
      {{- include "tongguan.placement" .Values.defaults | nindent 6 }}
      containers:
        {{- /* Each database is migrated by the program that will serve it. */}}
        {{- range $index, $tag := keys $rolesByTag | sortAlpha }}
        {{- $roles := get $rolesByTag $tag }}
        - name: tongguan{{ if $index }}-{{ first $roles }}{{ end }}
          {{- include "tongguan.image" (list $ $tag) | nindent 10 }}
          args: [migrate, {{ join ", " $roles }}]
          env:
            {{- range $roles }}
            {{- include "tongguan.databaseUrl" . | nindent 12 }}
            {{- end }}
            {{- include "tongguan.databaseTls" $ | nindent 12 }}
          {{- include "tongguan.jobResources" $ | nindent 10 }}
          {{- include "tongguan.containerSecurity" $ | nindent 10 }}
          {{- if include "tongguan.databaseAuthority" $ }}
          volumeMounts:
            {{- include "tongguan.databaseMount" $ | nindent 12 }}
          {{- end }}
        {{- end }}
      {{- if include "tongguan.databaseAuthority" . }}
      volumes:
        {{- include "tongguan.databaseVolume" . | nindent 8 }}
      {{- end }}
{{- end }}
