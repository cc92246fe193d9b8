{{/* The deployment of one role: non-root, read-only, limited, and drained before it stops. Takes (list $ role options). */}}
{{- define "tongguan.deployment" -}}
{{- $root := first . -}}
{{- $values := $root.Values -}}
{{- $role := index . 1 -}}
{{- $options := index . 2 -}}
{{- $hasIdentity := ne $role "gateway" -}}
{{- $hasTls := ne $values.tls.mode "none" -}}
{{- $isPublic := and (eq $role "gateway") $values.public.enabled -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "tongguan.metadata" (list $root (printf "tongguan-%s" $role)) | nindent 2 }}
spec:
  {{- if not $options.autoscaling.enabled }}
  replicas: {{ $options.replicas }}
  {{- end }}
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/component: {{ $role }}}
  template:
    metadata:
      labels:
        {{- include "tongguan.podLabels" $role | nindent 8 }}
      annotations:
        checksum/settings: {{ include "tongguan.settings" $root | sha256sum | quote }}
        {{- with $options.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: tongguan-{{ $role }}
      automountServiceAccountToken: false
      {{- /* shutdown.unready, shutdown.grace, and ten seconds more. */}}
      terminationGracePeriodSeconds: {{ add (include "tongguan.unreadySeconds" $root) 40 }}
      {{- include "tongguan.podDefaults" $root | nindent 6 }}
      {{- include "tongguan.placement" $options | nindent 6 }}
      {{- if eq $role "inspection" }}
      {{- include "tongguan.besideEvidence" $root | nindent 6 }}
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: {{ ternary "DoNotSchedule" "ScheduleAnyway" $options.requireZones }}
          labelSelector:
            matchLabels: {app.kubernetes.io/component: {{ $role }}}
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/component: {{ $role }}}
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: tongguan
          {{- include "tongguan.image" (list $root $options.imageTag) | nindent 10 }}
          args: [serve, {{ $role }}{{ if eq $role "gateway" }}, console{{ end }}]
          envFrom:
            - configMapRef: {name: tongguan-settings}
          env:
            - name: TONGGUAN_TELEMETRY__INSTANCE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            {{- include "tongguan.databaseUrl" $role | nindent 12 }}
            {{- include "tongguan.databaseTls" $root | nindent 12 }}
            {{- if $hasIdentity }}
            - {name: TONGGUAN_ACCESS__IDENTITY, value: /keys/identity.json}
            {{- end }}
            {{- include "tongguan.roleVariables" (list $root $role) | trim | nindent 12 }}
            {{- with $options.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: grpc, containerPort: 7070}
            - {name: admin, containerPort: 7071}
          {{- /* A role that waits for its database is alive, because a restart cures no database. */}}
          startupProbe:
            httpGet: {path: /livez, port: admin}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /livez, port: admin}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          {{- /* All replicas share a database. If one slow moment of it made them unready, callers would find no replica at all. */}}
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            {{- /* The program is up within a second, but network policies drop its packets until they know its address. */}}
            initialDelaySeconds: 10
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 8
          resources: {{ toJson $options.resources }}
          {{- include "tongguan.containerSecurity" $root | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            {{- if eq $role "clearance" }}
            - {name: clearance-keys, mountPath: /clearance-keys, readOnly: true}
            {{- end }}
            {{- if has $role (list "inspection" "clearance" "gateway") }}
            - {name: tmp, mountPath: /tmp}
            {{- end }}
            {{- if $hasTls }}
            - {name: tls, mountPath: /tls, readOnly: true}
            {{- end }}
            {{- if $isPublic }}
            - {name: public, mountPath: /public, readOnly: true}
            {{- end }}
            {{- include "tongguan.databaseMount" $root | nindent 12 }}
      volumes:
        - name: data
          {{- if and (eq $role "inspection") (include "tongguan.hasEvidenceVolume" $root) }}
          persistentVolumeClaim: {claimName: tongguan-evidence-inspection}
          {{- else }}
          emptyDir: {sizeLimit: 1Gi}
          {{- end }}
        {{- /* The mode 288 is 0440. */}}
        - name: keys
          secret: {secretName: {{ ternary (printf "tongguan-identity-%s" $role) "tongguan-keys" $hasIdentity }}, defaultMode: 288}
        {{- if eq $role "clearance" }}
        - name: clearance-keys
          secret: {secretName: tongguan-clearance-keys, defaultMode: 288}
        {{- end }}
        {{- if has $role (list "inspection" "clearance" "gateway") }}
        - name: tmp
          emptyDir: {sizeLimit: {{ ternary "6Gi" "1Gi" (eq $role "gateway") }}}
        {{- end }}
        {{- if $hasTls }}
        - name: tls
          secret: {secretName: tongguan-tls-{{ $role }}, defaultMode: 288}
        {{- end }}
        {{- if $isPublic }}
        - name: public
          secret: {secretName: tongguan-public, defaultMode: 288}
        {{- end }}
        {{- include "tongguan.databaseVolume" $root | nindent 8 }}
{{- end -}}

{{/* The variables that only this role has. Takes (list $ role). */}}
{{- define "tongguan.roleVariables" -}}
{{- $values := (first .).Values -}}
{{- $role := index . 1 -}}
{{- if eq $role "registry" }}
{{ include "tongguan.sealingKey" (list "TONGGUAN_REGISTRY__SERVICE__VAULT" "tongguan-registry-vault") }}
{{- else if eq $role "maintenance" }}
{{ include "tongguan.sealingKey" (list "TONGGUAN_MAINTENANCE__SERVICE__RAW" "tongguan-maintenance-raw") }}
{{- else if and (eq $role "inspection") $values.evidence.bucket.name }}
- name: TONGGUAN_INSPECTION__SERVICE__EVIDENCE_BUCKET__ACCESS_KEY_ID
  valueFrom: {secretKeyRef: {name: tongguan-evidence, key: access_key_id, optional: true}}
- name: TONGGUAN_INSPECTION__SERVICE__EVIDENCE_BUCKET__SECRET_KEY
  valueFrom: {secretKeyRef: {name: tongguan-evidence, key: secret_key, optional: true}}
{{- else if eq $role "gateway" }}
{{ include "tongguan.sealingKey" (list "TONGGUAN_GATEWAY__SERVICE__WEBHOOK" "tongguan-gateway-webhooks") }}
- name: TONGGUAN_CONSOLE__SESSION_KEY
  valueFrom: {secretKeyRef: {name: tongguan-console, key: key, optional: true}}
{{- if ne $values.tls.mode "none" }}
{{- /* The gateway asks callers for tokens, not for certificates. */}}
- {name: TONGGUAN_SERVER__TLS__CLIENT_AUTHORITIES, value: ""}
{{- end }}
{{- if $values.public.enabled }}
- {name: TONGGUAN_SERVER__TLS__CERTIFICATE, value: /public/tls.crt}
- {name: TONGGUAN_SERVER__TLS__KEY, value: /public/tls.key}
{{- else if not $values.tls.gateway }}
- {name: TONGGUAN_SERVER__TLS__CERTIFICATE, value: ""}
- {name: TONGGUAN_SERVER__TLS__KEY, value: ""}
{{- end }}
{{- end }}
{{- end -}}

{{/* A key that encrypts stored data, and the key before it while it is rotated. Takes (list prefix secret). */}}
{{- define "tongguan.sealingKey" -}}
- name: {{ first . }}_KEY
  valueFrom: {secretKeyRef: {name: {{ last . }}, key: key}}
- name: {{ first . }}_OLD_KEY
  valueFrom: {secretKeyRef: {name: {{ last . }}, key: old, optional: true}}
{{- end -}}

{{/* Not empty if the role's public port speaks TLS. Takes (list $ role). */}}
{{- define "tongguan.servesTls" -}}
{{- $values := (first .).Values -}}
{{- $hasTls := ne $values.tls.mode "none" -}}
{{- if eq (last .) "gateway" -}}
  {{- $hasTls = or $values.public.enabled (and $hasTls $values.tls.gateway) -}}
{{- end -}}
{{- if $hasTls }}true{{ end -}}
{{- end -}}
