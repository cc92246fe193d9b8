{{- range $role := splitList " " (include "tongguan.roles" .) }}
{{- $options := mergeOverwrite (deepCopy $.Values.defaults) (index $.Values.roles $role) }}
{{- $name := printf "tongguan-%s" $role }}
{{- $serviceType := ternary $.Values.gatewayServiceType "Headless" (eq $role "gateway") }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "tongguan.metadata" (list $ $name) | nindent 2 }}
  {{- with $options.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
automountServiceAccountToken: false
{{- /* A restore removes the deployment. An autoscaler owns the number of replicas, and never raises it from 0. */}}
{{- if not $.Values.backup.restore }}
---
{{ include "tongguan.deployment" (list $ $role $options) }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "tongguan.metadata" (list $ $name) | nindent 2 }}
spec:
  {{- if eq $serviceType "Headless" }}
  clusterIP: None
  {{- else }}
  type: {{ $serviceType }}
  {{- end }}
  selector: {app.kubernetes.io/component: {{ $role }}}
  ports:
    - name: grpc
      port: 7070
      targetPort: grpc
      appProtocol: {{ if include "tongguan.servesTls" (list $ $role) }}https{{ else }}kubernetes.io/h2c{{ end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "tongguan.metadata" (list $ $name) | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/component: {{ $role }}}
{{- if and $options.autoscaling.enabled (not $.Values.backup.restore) }}
{{- if gt (int $options.autoscaling.minReplicas) (int $options.autoscaling.maxReplicas) }}
{{- fail (printf "autoscaling of %s: minReplicas is above maxReplicas" $role) }}
{{- end }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "tongguan.metadata" (list $ $name) | nindent 2 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $name }}}
  minReplicas: {{ $options.autoscaling.minReplicas }}
  maxReplicas: {{ $options.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: {{ $options.autoscaling.cpuPercent }}}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}
{{- end }}
{{- end }}
{{- if include "tongguan.hasEvidenceVolume" . }}
---
{{ include "tongguan.claim" (list $ "tongguan-evidence-inspection" .Values.evidence.volume) }}
{{- end }}
