{{- if .Values.public.enabled }}
{{- $host := quote .Values.public.host }}
{{- with .Values.public.issuer }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "tongguan.metadata" (list $ "tongguan-public") | nindent 2 }}
spec:
  secretName: tongguan-public
  dnsNames: [{{ $host }}]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  issuerRef: {kind: ClusterIssuer, name: {{ quote . }}}
{{- end }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  {{- include "tongguan.metadata" (list $ "tongguan") | nindent 2 }}
spec:
  gatewayClassName: {{ quote .Values.public.gatewayClass }}
  listeners:
    - name: tls
      port: 443
      protocol: TLS
      hostname: {{ $host }}
      tls: {mode: Passthrough}
---
apiVersion: gateway.networking.k8s.io/v1
kind: TLSRoute
metadata:
  {{- include "tongguan.metadata" (list $ "tongguan") | nindent 2 }}
spec:
  parentRefs: [{name: tongguan}]
  hostnames: [{{ $host }}]
  rules:
    - backendRefs: [{name: tongguan-gateway, port: 7070}]
{{- if .Values.networkPolicy.enabled }}
---
# Istio and others run the load balancer in this namespace. Only its controller knows the ports that it needs.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "tongguan.metadata" (list $ "tongguan-load-balancer") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {gateway.networking.k8s.io/gateway-name: tongguan}
  policyTypes: [Ingress, Egress]
  ingress: [{}]
  egress: [{}]
{{- end }}
{{- end }}
