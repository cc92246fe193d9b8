# Made by deploy/kubernetes/render.sh from the Helm chart. Do not edit.
---
# Nothing is let in unless another policy says so.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-default
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  egress:
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
    - to:
        - podSelector: {matchLabels: {app.kubernetes.io/part-of: tongguan}}
      ports:
        - {port: 7070}
    - to:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: observability}}
      ports:
        - {port: 4317}
        - {port: 4318}
    # The national record system, witnesses, webhooks, the keys of identity providers.
    - ports:
        - {port: 443}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-registry
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: registry}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: grpc}
      from:
        - podSelector: {matchLabels: {app.kubernetes.io/part-of: tongguan}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-inspection
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: inspection}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: grpc}
      from:
        - podSelector: {matchLabels: {app.kubernetes.io/part-of: tongguan}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-maintenance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: maintenance}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: grpc}
      from:
        - podSelector: {matchLabels: {app.kubernetes.io/part-of: tongguan}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-destinations
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: destinations}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: grpc}
      from:
        - podSelector: {matchLabels: {app.kubernetes.io/part-of: tongguan}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-clearance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: clearance}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: grpc}
      from:
        - podSelector: {matchLabels: {app.kubernetes.io/part-of: tongguan}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-gateway
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/component: gateway}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - {port: grpc}
      from:
        - namespaceSelector: {}
  # NATS.
  egress:
    - ports:
        - {port: 4222}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-to-database
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector: {matchLabels: {app.kubernetes.io/part-of: tongguan}}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: {matchLabels: {cnpg.io/cluster: tongguan}}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tongguan-database
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  podSelector: {matchLabels: {cnpg.io/cluster: tongguan}}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app.kubernetes.io/part-of: tongguan}}
      ports:
        - {port: 5432}
    # Replication, and the checks of the instances and of their operator.
    - from:
        - podSelector: {matchLabels: {cnpg.io/cluster: tongguan}}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: cnpg-system}}
          podSelector: {matchLabels: {app.kubernetes.io/name: cloudnative-pg}}
      ports:
        - {port: 5432}
        - {port: 8000}
    - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: observability}}
      ports:
        - {port: 9187}
  egress:
    - to:
        - podSelector: {matchLabels: {cnpg.io/cluster: tongguan}}
      ports:
        - {port: 5432}
        - {port: 8000}
    # Each instance reports to the Kubernetes API. Policies see the port on which the API itself listens: this one or 443.
    - ports:
        - {port: 6443}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tongguan-registry
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/component: registry}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tongguan-inspection
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/component: inspection}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tongguan-maintenance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/component: maintenance}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tongguan-destinations
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/component: destinations}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tongguan-clearance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/component: clearance}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tongguan-gateway
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/component: gateway}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tongguan-registry
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tongguan-inspection
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tongguan-maintenance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tongguan-destinations
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tongguan-clearance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tongguan-gateway
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: tongguan-registry
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  clusterIP: None
  selector: {app.kubernetes.io/component: registry}
  ports:
    - name: grpc
      port: 7070
      targetPort: grpc
      appProtocol: https
---
apiVersion: v1
kind: Service
metadata:
  name: tongguan-inspection
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  clusterIP: None
  selector: {app.kubernetes.io/component: inspection}
  ports:
    - name: grpc
      port: 7070
      targetPort: grpc
      appProtocol: https
---
apiVersion: v1
kind: Service
metadata:
  name: tongguan-maintenance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  clusterIP: None
  selector: {app.kubernetes.io/component: maintenance}
  ports:
    - name: grpc
      port: 7070
      targetPort: grpc
      appProtocol: https
---
apiVersion: v1
kind: Service
metadata:
  name: tongguan-destinations
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  clusterIP: None
  selector: {app.kubernetes.io/component: destinations}
  ports:
    - name: grpc
      port: 7070
      targetPort: grpc
      appProtocol: https
---
apiVersion: v1
kind: Service
metadata:
  name: tongguan-clearance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  clusterIP: None
  selector: {app.kubernetes.io/component: clearance}
  ports:
    - name: grpc
      port: 7070
      targetPort: grpc
      appProtocol: https
---
apiVersion: v1
kind: Service
metadata:
  name: tongguan-gateway
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  clusterIP: None
  selector: {app.kubernetes.io/component: gateway}
  ports:
    - name: grpc
      port: 7070
      targetPort: grpc
      appProtocol: https
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tongguan-registry
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/component: registry}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: tongguan
        app.kubernetes.io/component: registry
      annotations:
        checksum/settings: "f5a589995bc45b604b40d4368f85dcb5bf8e8c6c66b8b85bf93ead9f1d7dc795"
    spec:
      serviceAccountName: tongguan-registry
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 80
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app.kubernetes.io/component: registry}
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/component: registry}
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: tongguan
          image: "registry.example/tongguan:0.7.0"
          imagePullPolicy: IfNotPresent
          args: [serve, registry]
          envFrom:
            - configMapRef: {name: tongguan-settings}
          env:
            - name: TONGGUAN_TELEMETRY__INSTANCE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: TONGGUAN_REGISTRY__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-registry, key: url}}
            - {name: PGSSLMODE, value: verify-full}
            - {name: PGSSLROOTCERT, value: /database/ca.crt}
            - {name: TONGGUAN_ACCESS__IDENTITY, value: /keys/identity.json}
            - name: TONGGUAN_REGISTRY__SERVICE__VAULT_KEY
              valueFrom: {secretKeyRef: {name: tongguan-registry-vault, key: key}}
            - name: TONGGUAN_REGISTRY__SERVICE__VAULT_OLD_KEY
              valueFrom: {secretKeyRef: {name: tongguan-registry-vault, key: old, optional: true}}
          ports:
            - {name: grpc, containerPort: 7070}
            - {name: admin, containerPort: 7071}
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
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            initialDelaySeconds: 10
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 8
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"250m","memory":"256Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: database, mountPath: /database, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-identity-registry, defaultMode: 288}
        - name: tls
          secret: {secretName: tongguan-tls-registry, defaultMode: 288}
        - name: database
          secret: {secretName: tongguan-ca, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tongguan-inspection
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/component: inspection}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: tongguan
        app.kubernetes.io/component: inspection
      annotations:
        checksum/settings: "f5a589995bc45b604b40d4368f85dcb5bf8e8c6c66b8b85bf93ead9f1d7dc795"
    spec:
      serviceAccountName: tongguan-inspection
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 80
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app.kubernetes.io/component: inspection}
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/component: inspection}
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: tongguan
          image: "registry.example/tongguan:0.7.0"
          imagePullPolicy: IfNotPresent
          args: [serve, inspection]
          envFrom:
            - configMapRef: {name: tongguan-settings}
          env:
            - name: TONGGUAN_TELEMETRY__INSTANCE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: TONGGUAN_INSPECTION__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-inspection, key: url}}
            - {name: PGSSLMODE, value: verify-full}
            - {name: PGSSLROOTCERT, value: /database/ca.crt}
            - {name: TONGGUAN_ACCESS__IDENTITY, value: /keys/identity.json}
            - name: TONGGUAN_INSPECTION__SERVICE__EVIDENCE_BUCKET__ACCESS_KEY_ID
              valueFrom: {secretKeyRef: {name: tongguan-evidence, key: access_key_id, optional: true}}
            - name: TONGGUAN_INSPECTION__SERVICE__EVIDENCE_BUCKET__SECRET_KEY
              valueFrom: {secretKeyRef: {name: tongguan-evidence, key: secret_key, optional: true}}
          ports:
            - {name: grpc, containerPort: 7070}
            - {name: admin, containerPort: 7071}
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
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            initialDelaySeconds: 10
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 8
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"250m","memory":"256Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: database, mountPath: /database, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-identity-inspection, defaultMode: 288}
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
        - name: tls
          secret: {secretName: tongguan-tls-inspection, defaultMode: 288}
        - name: database
          secret: {secretName: tongguan-ca, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tongguan-maintenance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/component: maintenance}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: tongguan
        app.kubernetes.io/component: maintenance
      annotations:
        checksum/settings: "f5a589995bc45b604b40d4368f85dcb5bf8e8c6c66b8b85bf93ead9f1d7dc795"
    spec:
      serviceAccountName: tongguan-maintenance
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 80
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app.kubernetes.io/component: maintenance}
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/component: maintenance}
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: tongguan
          image: "registry.example/tongguan:0.7.0"
          imagePullPolicy: IfNotPresent
          args: [serve, maintenance]
          envFrom:
            - configMapRef: {name: tongguan-settings}
          env:
            - name: TONGGUAN_TELEMETRY__INSTANCE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: TONGGUAN_MAINTENANCE__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-maintenance, key: url}}
            - {name: PGSSLMODE, value: verify-full}
            - {name: PGSSLROOTCERT, value: /database/ca.crt}
            - {name: TONGGUAN_ACCESS__IDENTITY, value: /keys/identity.json}
            - name: TONGGUAN_MAINTENANCE__SERVICE__RAW_KEY
              valueFrom: {secretKeyRef: {name: tongguan-maintenance-raw, key: key}}
            - name: TONGGUAN_MAINTENANCE__SERVICE__RAW_OLD_KEY
              valueFrom: {secretKeyRef: {name: tongguan-maintenance-raw, key: old, optional: true}}
          ports:
            - {name: grpc, containerPort: 7070}
            - {name: admin, containerPort: 7071}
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
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            initialDelaySeconds: 10
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 8
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"250m","memory":"256Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: database, mountPath: /database, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-identity-maintenance, defaultMode: 288}
        - name: tls
          secret: {secretName: tongguan-tls-maintenance, defaultMode: 288}
        - name: database
          secret: {secretName: tongguan-ca, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tongguan-destinations
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/component: destinations}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: tongguan
        app.kubernetes.io/component: destinations
      annotations:
        checksum/settings: "f5a589995bc45b604b40d4368f85dcb5bf8e8c6c66b8b85bf93ead9f1d7dc795"
    spec:
      serviceAccountName: tongguan-destinations
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 80
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app.kubernetes.io/component: destinations}
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/component: destinations}
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: tongguan
          image: "registry.example/tongguan:0.7.0"
          imagePullPolicy: IfNotPresent
          args: [serve, destinations]
          envFrom:
            - configMapRef: {name: tongguan-settings}
          env:
            - name: TONGGUAN_TELEMETRY__INSTANCE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: TONGGUAN_DESTINATIONS__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-destinations, key: url}}
            - {name: PGSSLMODE, value: verify-full}
            - {name: PGSSLROOTCERT, value: /database/ca.crt}
            - {name: TONGGUAN_ACCESS__IDENTITY, value: /keys/identity.json}
          ports:
            - {name: grpc, containerPort: 7070}
            - {name: admin, containerPort: 7071}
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
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            initialDelaySeconds: 10
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 8
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"250m","memory":"256Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: database, mountPath: /database, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-identity-destinations, defaultMode: 288}
        - name: tls
          secret: {secretName: tongguan-tls-destinations, defaultMode: 288}
        - name: database
          secret: {secretName: tongguan-ca, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tongguan-clearance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/component: clearance}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: tongguan
        app.kubernetes.io/component: clearance
      annotations:
        checksum/settings: "f5a589995bc45b604b40d4368f85dcb5bf8e8c6c66b8b85bf93ead9f1d7dc795"
    spec:
      serviceAccountName: tongguan-clearance
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 80
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app.kubernetes.io/component: clearance}
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/component: clearance}
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: tongguan
          image: "registry.example/tongguan:0.7.0"
          imagePullPolicy: IfNotPresent
          args: [serve, clearance]
          envFrom:
            - configMapRef: {name: tongguan-settings}
          env:
            - name: TONGGUAN_TELEMETRY__INSTANCE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: TONGGUAN_CLEARANCE__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-clearance, key: url}}
            - {name: PGSSLMODE, value: verify-full}
            - {name: PGSSLROOTCERT, value: /database/ca.crt}
            - {name: TONGGUAN_ACCESS__IDENTITY, value: /keys/identity.json}
          ports:
            - {name: grpc, containerPort: 7070}
            - {name: admin, containerPort: 7071}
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
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            initialDelaySeconds: 10
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 8
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"250m","memory":"256Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: clearance-keys, mountPath: /clearance-keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: database, mountPath: /database, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-identity-clearance, defaultMode: 288}
        - name: clearance-keys
          secret: {secretName: tongguan-clearance-keys, defaultMode: 288}
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
        - name: tls
          secret: {secretName: tongguan-tls-clearance, defaultMode: 288}
        - name: database
          secret: {secretName: tongguan-ca, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tongguan-gateway
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/component: gateway}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: tongguan
        app.kubernetes.io/component: gateway
      annotations:
        checksum/settings: "f5a589995bc45b604b40d4368f85dcb5bf8e8c6c66b8b85bf93ead9f1d7dc795"
    spec:
      serviceAccountName: tongguan-gateway
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 80
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app.kubernetes.io/component: gateway}
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/component: gateway}
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: tongguan
          image: "registry.example/tongguan:0.7.0"
          imagePullPolicy: IfNotPresent
          args: [serve, gateway, console]
          envFrom:
            - configMapRef: {name: tongguan-settings}
          env:
            - name: TONGGUAN_TELEMETRY__INSTANCE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: TONGGUAN_GATEWAY__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-gateway, key: url}}
            - {name: PGSSLMODE, value: verify-full}
            - {name: PGSSLROOTCERT, value: /database/ca.crt}
            - name: TONGGUAN_GATEWAY__SERVICE__WEBHOOK_KEY
              valueFrom: {secretKeyRef: {name: tongguan-gateway-webhooks, key: key}}
            - name: TONGGUAN_GATEWAY__SERVICE__WEBHOOK_OLD_KEY
              valueFrom: {secretKeyRef: {name: tongguan-gateway-webhooks, key: old, optional: true}}
            - name: TONGGUAN_CONSOLE__SESSION_KEY
              valueFrom: {secretKeyRef: {name: tongguan-console, key: key, optional: true}}
            - {name: TONGGUAN_SERVER__TLS__CLIENT_AUTHORITIES, value: ""}
          ports:
            - {name: grpc, containerPort: 7070}
            - {name: admin, containerPort: 7071}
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
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            initialDelaySeconds: 10
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 8
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"250m","memory":"256Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: database, mountPath: /database, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-keys, defaultMode: 288}
        - name: tmp
          emptyDir: {sizeLimit: 6Gi}
        - name: tls
          secret: {secretName: tongguan-tls-gateway, defaultMode: 288}
        - name: database
          secret: {secretName: tongguan-ca, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: tongguan-registry
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tongguan-registry}
  minReplicas: 3
  maxReplicas: 5
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 70}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: tongguan-inspection
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tongguan-inspection}
  minReplicas: 3
  maxReplicas: 5
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 70}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: tongguan-maintenance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tongguan-maintenance}
  minReplicas: 3
  maxReplicas: 5
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 70}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: tongguan-destinations
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tongguan-destinations}
  minReplicas: 3
  maxReplicas: 5
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 70}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: tongguan-clearance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tongguan-clearance}
  minReplicas: 3
  maxReplicas: 5
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 70}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: tongguan-gateway
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tongguan-gateway}
  minReplicas: 3
  maxReplicas: 5
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 70}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: tongguan-migrate
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  backoffLimit: 20
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: tongguan
        app.kubernetes.io/component: migrate
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: tongguan
          image: "registry.example/tongguan:0.7.0"
          imagePullPolicy: IfNotPresent
          args: [migrate, registry, inspection, maintenance, destinations, clearance, gateway]
          env:
            - name: TONGGUAN_REGISTRY__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-registry, key: url}}
            - name: TONGGUAN_INSPECTION__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-inspection, key: url}}
            - name: TONGGUAN_MAINTENANCE__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-maintenance, key: url}}
            - name: TONGGUAN_DESTINATIONS__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-destinations, key: url}}
            - name: TONGGUAN_CLEARANCE__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-clearance, key: url}}
            - name: TONGGUAN_GATEWAY__DATABASE__URL
              valueFrom: {secretKeyRef: {name: tongguan-db-gateway, key: url}}
            - {name: PGSSLMODE, value: verify-full}
            - {name: PGSSLROOTCERT, value: /database/ca.crt}
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: database, mountPath: /database, readOnly: true}
      volumes:
        - name: database
          secret: {secretName: tongguan-ca, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: tongguan-authority
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  isCA: true
  commonName: tongguan peers
  secretName: tongguan-authority
  duration: 43800h
  # It is renewed with the same key, so that certificates from before and after trust each other.
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  issuerRef: {name: tongguan-root}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: tongguan-registry
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  secretName: tongguan-tls-registry
  duration: 168h
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [server auth, client auth]
  dnsNames: [tongguan-registry, tongguan-registry.tongguan.svc]
  issuerRef: {name: tongguan-peers}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: tongguan-inspection
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  secretName: tongguan-tls-inspection
  duration: 168h
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [server auth, client auth]
  dnsNames: [tongguan-inspection, tongguan-inspection.tongguan.svc]
  issuerRef: {name: tongguan-peers}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: tongguan-maintenance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  secretName: tongguan-tls-maintenance
  duration: 168h
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [server auth, client auth]
  dnsNames: [tongguan-maintenance, tongguan-maintenance.tongguan.svc]
  issuerRef: {name: tongguan-peers}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: tongguan-destinations
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  secretName: tongguan-tls-destinations
  duration: 168h
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [server auth, client auth]
  dnsNames: [tongguan-destinations, tongguan-destinations.tongguan.svc]
  issuerRef: {name: tongguan-peers}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: tongguan-clearance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  secretName: tongguan-tls-clearance
  duration: 168h
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [server auth, client auth]
  dnsNames: [tongguan-clearance, tongguan-clearance.tongguan.svc]
  issuerRef: {name: tongguan-peers}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: tongguan-gateway
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  secretName: tongguan-tls-gateway
  duration: 168h
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [server auth, client auth]
  dnsNames: [tongguan-gateway, tongguan-gateway.tongguan.svc]
  issuerRef: {name: tongguan-peers}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: tongguan
  namespace: tongguan
  annotations:
    helm.sh/resource-policy: keep
spec:
  instances: 3
  imageName: "ghcr.io/cloudnative-pg/postgresql:18-system-trixie"
  primaryUpdateStrategy: unsupervised
  # A patched standby takes over, so that no write waits for the primary's restart.
  primaryUpdateMethod: switchover
  # A stopping server refuses new connections, and waits this many seconds for the open ones. The services' pools never close those.
  smartShutdownTimeout: 5
  postgresql:
    synchronous:
      method: any
      number: 1
      # Without a standby, commits wait.
      dataDurability: required
      # A standby is promoted only if it surely has every acknowledged commit.
      failoverQuorum: true
    parameters:
      max_connections: "700"
  managed:
    roles:
      - {name: registry, login: true, passwordSecret: {name: tongguan-login-registry}}
      - {name: inspection, login: true, passwordSecret: {name: tongguan-login-inspection}}
      - {name: maintenance, login: true, passwordSecret: {name: tongguan-login-maintenance}}
      - {name: destinations, login: true, passwordSecret: {name: tongguan-login-destinations}}
      - {name: clearance, login: true, passwordSecret: {name: tongguan-login-clearance}}
      - {name: gateway, login: true, passwordSecret: {name: tongguan-login-gateway}}
  storage:
    size: "100Gi"
  walStorage:
    size: "20Gi"
  backup:
    volumeSnapshot:
      className: "snapshots"
      # One standby stops for the snapshot while the other acknowledges commits. Such a copy opens without archived logs.
      online: false
      # Deleting a Backup deletes its snapshots.
      snapshotOwnerReference: backup
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  resources: {"limits":{"memory":"4Gi"},"requests":{"cpu":"1","memory":"2Gi"}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  name: tongguan-registry
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  name: registry
  owner: registry
  cluster: {name: tongguan}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  name: tongguan-inspection
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  name: inspection
  owner: inspection
  cluster: {name: tongguan}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  name: tongguan-maintenance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  name: maintenance
  owner: maintenance
  cluster: {name: tongguan}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  name: tongguan-destinations
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  name: destinations
  owner: destinations
  cluster: {name: tongguan}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  name: tongguan-clearance
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  name: clearance
  owner: clearance
  cluster: {name: tongguan}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  name: tongguan-gateway
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  name: gateway
  owner: gateway
  cluster: {name: tongguan}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: tongguan-root
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: tongguan-peers
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  ca: {secretName: tongguan-authority}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: tongguan
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
spec:
  cluster: {name: tongguan}
  method: volumeSnapshot
  schedule: "0 0 18 * * *"
  # Deleting the schedule or the cluster deletes no backup.
  backupOwnerReference: none
---
# Pods that are not restricted are not admitted here.
apiVersion: v1
kind: Namespace
metadata:
  name: tongguan
  labels:
    pod-security.kubernetes.io/enforce: restricted
