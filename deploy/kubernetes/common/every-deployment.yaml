apiVersion: apps/v1
kind: Deployment
metadata: { name: any }
spec:
  template:
    spec:
      automountServiceAccountToken: false
      # Kubernetes would otherwise describe the Service in variables that look like settings, such as STARLING_PORT=tcp://10.0.0.1:80.
      enableServiceLinks: false
      # This gives the pod an init process, which reaps orphaned child processes.
      shareProcessNamespace: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: starling
          image: starling
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts: [{ name: tmp, mountPath: /tmp }]
      # Uploads and restores use /tmp, so it is on the disk rather than in memory.
      volumes: [{ name: tmp, emptyDir: {} }]
