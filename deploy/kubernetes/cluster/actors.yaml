apiVersion: apps/v1
kind: Deployment
metadata:
  name: starling-actors
  labels: { starling-node: 'true' }
spec:
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels: { app.kubernetes.io/component: actors }
  template:
    metadata:
      labels: { app.kubernetes.io/component: actors }
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/component: actors }
      containers:
        - name: starling
          args: [actors]
          envFrom: [{ configMapRef: { name: starling } }]
          env:
            # An actor node needs no other secret.
            - name: NATS_URL
              valueFrom: { secretKeyRef: { name: starling, key: NATS_URL } }
            - { name: STARLING_METRICS_PORT, value: '9090' }
          ports: [{ name: http, containerPort: 9090 }]
          # A CPU limit could delay heartbeats, and the other nodes would then take this one for dead.
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 1Gi }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: starling-actors }
spec:
  maxUnavailable: 1
  # An outage of NATS or PostgreSQL makes every pod unready, and must not keep a machine from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/component: actors }
