{{/* The names of the installed roles, separated by spaces. Fails if the values contradict each other. */}}
{{- define "tongguan.roles" -}}
{{- $needs := dict "inspection" (list "registry") "clearance" (list "registry" "inspection" "maintenance" "destinations") -}}
{{- $installed := list -}}
{{- $problems := list -}}
{{- range $role := list "registry" "inspection" "maintenance" "destinations" "clearance" "gateway" -}}
  {{- if (index $.Values.roles $role).enabled -}}
    {{- $installed = append $installed $role -}}
    {{- range $peer := get $needs $role | default list -}}
      {{- if not (index $.Values.roles $peer).enabled -}}
        {{- $problems = append $problems (printf "%s needs %s: set roles.%s.enabled=true or roles.%s.enabled=false" $role $peer $peer $role) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- if not $installed -}}
  {{- $problems = append $problems "no role is enabled: set roles.<name>.enabled=true for at least one" -}}
{{- end -}}
{{- if and .Values.secrets.create (eq .Values.database.mode "external") -}}
  {{- $problems = append $problems "secrets.create cannot create logins in your PostgreSQL: run `tongguan secrets`, or choose another database.mode" -}}
{{- end -}}
{{- if and .Values.public.enabled (not .Values.roles.gateway.enabled) -}}
  {{- $problems = append $problems "public.enabled needs roles.gateway.enabled=true" -}}
{{- end -}}
{{- if $problems -}}
  {{- fail (printf "\n%s" (join "\n" $problems)) -}}
{{- end -}}
{{- join " " $installed -}}
{{- end -}}

{{/* Name, namespace and labels of an object. Takes (list $ name). */}}
{{- define "tongguan.metadata" -}}
name: {{ index . 1 }}
namespace: {{ (first .).Release.Namespace }}
labels:
  app.kubernetes.io/part-of: tongguan
{{- end -}}

{{- define "tongguan.podLabels" -}}
app.kubernetes.io/part-of: tongguan
app.kubernetes.io/component: {{ . }}
{{- end -}}

{{- define "tongguan.tag" -}}
{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end -}}

{{/* Takes (list $ tag); an empty tag means that of the image. */}}
{{- define "tongguan.image" -}}
{{- $root := first . -}}
image: {{ printf "%s:%s" $root.Values.image.repository (index . 1 | default (include "tongguan.tag" $root)) | quote }}
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
{{- end -}}

{{/* What all pods of the program share. */}}
{{- define "tongguan.podDefaults" -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- end -}}

{{/* Where jobs may run: on the nodes of the roles. */}}
{{- define "tongguan.placement" -}}
{{- with .nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end -}}

{{- define "tongguan.containerSecurity" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end -}}

{{- define "tongguan.jobResources" -}}
resources:
  requests: {cpu: 100m, memory: 64Mi}
  limits: {memory: 512Mi}
{{- end -}}

{{/* The variable with the URL of a role's database. */}}
{{- define "tongguan.databaseUrl" -}}
- name: TONGGUAN_{{ upper . }}__DATABASE__URL
  valueFrom: {secretKeyRef: {name: tongguan-db-{{ . }}, key: url}}
{{- end -}}

{{/* libpq's variables for TLS. The parameters in a database's URL take precedence. */}}
{{- define "tongguan.databaseTls" -}}
- {name: PGSSLMODE, value: {{ ternary "disable" "verify-full" (eq .Values.database.mode "single") }}}
{{- if include "tongguan.databaseAuthority" . }}
- {name: PGSSLROOTCERT, value: /database/ca.crt}
{{- end }}
{{- end -}}

{{/* The secret with the authority of the database's certificate; empty if there is none. */}}
{{- define "tongguan.databaseAuthority" -}}
{{- if eq .Values.database.mode "cloudNativePG" -}}
tongguan-ca
{{- else if eq .Values.database.mode "external" -}}
{{ .Values.database.external.authoritySecret }}
{{- end -}}
{{- end -}}

{{- define "tongguan.databaseMount" -}}
{{- if include "tongguan.databaseAuthority" . -}}
- {name: database, mountPath: /database, readOnly: true}
{{- end -}}
{{- end -}}

{{- define "tongguan.databaseVolume" -}}
{{- with include "tongguan.databaseAuthority" . -}}
- name: database
  secret: {secretName: {{ . }}, items: [{key: ca.crt, path: ca.crt}]}
{{- end -}}
{{- end -}}

{{/* Not empty if the pod tongguan-restore runs. */}}
{{- define "tongguan.hasRestorePod" -}}
{{- if and .Values.backup.restore (or .Values.backup.enabled .Values.backup.external) }}true{{ end -}}
{{- end -}}

{{/* Not empty if evidence is stored on a volume. */}}
{{- define "tongguan.hasEvidenceVolume" -}}
{{- if and .Values.roles.inspection.enabled (not .Values.evidence.bucket.name) }}true{{ end -}}
{{- end -}}

{{/* Keeps a pod on the node that has mounted the volume of evidence. */}}
{{- define "tongguan.besideEvidence" -}}
{{- if and (include "tongguan.hasEvidenceVolume" .) (eq .Values.evidence.volume.accessMode "ReadWriteOnce") -}}
affinity:
  podAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {app.kubernetes.io/component: inspection}
{{- end -}}
{{- end -}}

{{/* A volume that outlasts the release. Takes (list $ name volume). */}}
{{- define "tongguan.claim" -}}
{{- $volume := index . 2 -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "tongguan.metadata" . | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [{{ $volume.accessMode }}]
  {{- with $volume.storageClass }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources:
    requests: {storage: {{ $volume.size | quote }}}
{{- end -}}

{{/* Seconds for which a stopping replica still takes calls. */}}
{{- define "tongguan.unreadySeconds" -}}
{{ add .Values.dnsCacheSeconds 10 }}
{{- end -}}
