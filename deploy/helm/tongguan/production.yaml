# Three to five replicas of each service in different zones, a database cluster, certificates that renew themselves, evidence in a bucket.
defaults:
  resources:
    requests: {cpu: 250m, memory: 256Mi}
    limits: {memory: 1Gi}
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 5}
  requireZones: true
database:
  mode: cloudNativePG
evidence:
  bucket: {name: tongguan-evidence}
tls:
  mode: certManager
