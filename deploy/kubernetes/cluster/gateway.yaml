apiVersion: apps/v1
kind: Deployment
metadata:
  name: starling-gateway
  labels: { starling-node: 'true' }
spec:
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels: { app.kubernetes.io/component: gateway }
  template:
    metadata:
      labels: { app.kubernetes.io/component: gateway }
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/component: gateway }
      containers:
        - name: starling
          args: [start, --roles, gateway]
          envFrom:
            - configMapRef: { name: starling }
            - secretRef: { name: starling }
          # A stopping gateway keeps serving until the Ingress has noticed that it is gone.
          env: [{ name: STARLING_STOP_DELAY, value: '10' }]
          ports: [{ name: http, containerPort: 8080 }]
          resources:
            requests: { cpu: 500m, memory: 1Gi }
            limits: { memory: 2Gi }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: starling-gateway }
spec:
  maxUnavailable: 1
  # An outage of NATS or PostgreSQL makes every pod unready, and must not keep a machine from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/component: gateway }
