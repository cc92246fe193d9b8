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
        - {port: 5432}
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
kind: PersistentVolumeClaim
metadata:
  name: tongguan-evidence-inspection
  namespace: tongguan
  labels:
    app.kubernetes.io/part-of: tongguan
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: "50Gi"}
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
      appProtocol: kubernetes.io/h2c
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
      appProtocol: kubernetes.io/h2c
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
      appProtocol: kubernetes.io/h2c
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
      appProtocol: kubernetes.io/h2c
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
      appProtocol: kubernetes.io/h2c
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
      appProtocol: kubernetes.io/h2c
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
        checksum/settings: "b556c36538b47642fa2f9bd2e72c9891e0023f5ce9087758a35e0226a52ea3ec"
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
          whenUnsatisfiable: ScheduleAnyway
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
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"50m","memory":"64Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-identity-registry, defaultMode: 288}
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
        checksum/settings: "b556c36538b47642fa2f9bd2e72c9891e0023f5ce9087758a35e0226a52ea3ec"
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
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/component: inspection}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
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
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"50m","memory":"64Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: tongguan-evidence-inspection}
        - name: keys
          secret: {secretName: tongguan-identity-inspection, defaultMode: 288}
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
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
        checksum/settings: "b556c36538b47642fa2f9bd2e72c9891e0023f5ce9087758a35e0226a52ea3ec"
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
          whenUnsatisfiable: ScheduleAnyway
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
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"50m","memory":"64Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-identity-maintenance, defaultMode: 288}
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
        checksum/settings: "b556c36538b47642fa2f9bd2e72c9891e0023f5ce9087758a35e0226a52ea3ec"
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
          whenUnsatisfiable: ScheduleAnyway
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
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"50m","memory":"64Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-identity-destinations, defaultMode: 288}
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
        checksum/settings: "b556c36538b47642fa2f9bd2e72c9891e0023f5ce9087758a35e0226a52ea3ec"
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
          whenUnsatisfiable: ScheduleAnyway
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
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"50m","memory":"64Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: clearance-keys, mountPath: /clearance-keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-identity-clearance, defaultMode: 288}
        - name: clearance-keys
          secret: {secretName: tongguan-clearance-keys, defaultMode: 288}
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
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
        checksum/settings: "b556c36538b47642fa2f9bd2e72c9891e0023f5ce9087758a35e0226a52ea3ec"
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
          whenUnsatisfiable: ScheduleAnyway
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
            - name: TONGGUAN_GATEWAY__SERVICE__WEBHOOK_KEY
              valueFrom: {secretKeyRef: {name: tongguan-gateway-webhooks, key: key}}
            - name: TONGGUAN_GATEWAY__SERVICE__WEBHOOK_OLD_KEY
              valueFrom: {secretKeyRef: {name: tongguan-gateway-webhooks, key: old, optional: true}}
            - name: TONGGUAN_CONSOLE__SESSION_KEY
              valueFrom: {secretKeyRef: {name: tongguan-console, key: key, optional: true}}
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
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"50m","memory":"64Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: keys
          secret: {secretName: tongguan-keys, defaultMode: 288}
        - name: tmp
          emptyDir: {sizeLimit: 6Gi}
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
  minReplicas: 1
  maxReplicas: 2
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
  minReplicas: 1
  maxReplicas: 2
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
  minReplicas: 1
  maxReplicas: 2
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
  minReplicas: 1
  maxReplicas: 2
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
  minReplicas: 1
  maxReplicas: 2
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
  minReplicas: 1
  maxReplicas: 2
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
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
---
# Pods that are not restricted are not admitted here.
apiVersion: v1
kind: Namespace
metadata:
  name: tongguan
  labels:
    pod-security.kubernetes.io/enforce: restricted
