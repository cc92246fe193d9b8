# Made by deploy/kubernetes/render.sh from the Helm chart. Do not edit.
---
# Istio and others run the load balancer in this namespace. Only its controller knows the ports that it needs.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-load-balancer
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector:
    matchLabels: {gateway.networking.k8s.io/gateway-name: tongguan}
  policyTypes: [Ingress, Egress]
  ingress: [{}]
  egress: [{}]
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: tongguan-public
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  secretName: tongguan-public
  dnsNames: ["tongguan.example"]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  issuerRef: {kind: ClusterIssuer, name: "letsencrypt"}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: tongguan
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  gatewayClassName: "example"
  listeners:
    - name: tls
      port: 443
      protocol: TLS
      hostname: "tongguan.example"
      tls: {mode: Passthrough}
---
apiVersion: gateway.networking.k8s.io/v1
kind: TLSRoute
metadata:
  name: tongguan
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  parentRefs: [{name: tongguan}]
  hostnames: ["tongguan.example"]
  rules:
    - backendRefs: [{name: tongguan-gateway, port: 7070}]
