# An idle pod with the site's settings and backups. Scale it to 1 to restore a backup, or to copy one with `kubectl cp`.
apiVersion: apps/v1
kind: Deployment
metadata: { name: starling-tools }
spec:
  replicas: 0
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/component: tools }
  template:
    metadata:
      labels: { app.kubernetes.io/component: tools }
    spec:
      containers:
        - name: starling
          command: [sleep, infinity]
          envFrom:
            - configMapRef: { name: starling }
            - secretRef: { name: starling }
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 1Gi }
          volumeMounts: [{ name: backups, mountPath: /backups }]
      volumes: [{ name: backups, persistentVolumeClaim: { claimName: starling-backups } }]
