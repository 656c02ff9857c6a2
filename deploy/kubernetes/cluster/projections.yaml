apiVersion: apps/v1
kind: Deployment
metadata:
  name: starling-projections
  labels: { starling-node: 'true' }
spec:
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels: { app.kubernetes.io/component: projections }
  template:
    metadata:
      labels: { app.kubernetes.io/component: projections }
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/component: projections }
      containers:
        - name: starling
          args: [start, --roles, projections]
          envFrom:
            - configMapRef: { name: starling }
            - secretRef: { name: starling }
          env: [{ name: STARLING_METRICS_PORT, value: '9090' }]
          ports: [{ name: http, containerPort: 9090 }]
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 1Gi }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: starling-projections }
spec:
  maxUnavailable: 1
  # An outage of NATS or PostgreSQL makes every pod unready, and must not keep a machine from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/component: projections }
