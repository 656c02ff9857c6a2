# There is no disruption budget, because it would keep the only pod's machine from ever being drained.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: starling
  labels: { starling-node: 'true' }
spec:
  # Only one process can use the data directory, so the old pod must stop before the new one starts.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/component: gateway }
  template:
    metadata:
      labels: { app.kubernetes.io/component: gateway }
    spec:
      containers:
        - name: starling
          args: [start]
          envFrom:
            - configMapRef: { name: starling }
            - secretRef: { name: starling }
          ports: [{ name: http, containerPort: 8080 }]
          # This is enough for a small site without video. Starling's defaults follow the limit.
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 512Mi }
          volumeMounts:
            - { name: data, mountPath: /data }
            # The nightly job runs the backup in this container.
            - { name: backups, mountPath: /backups }
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: starling-data } }
        - { name: backups, persistentVolumeClaim: { claimName: starling-backups } }
