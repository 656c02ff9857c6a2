apiVersion: batch/v1
kind: CronJob
metadata: { name: starling-backup }
spec:
  schedule: '17 3 * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # A backup waits for NATS to return, however long that takes. This keeps it from blocking the next one.
      activeDeadlineSeconds: 43200
      template:
        metadata:
          labels: { app.kubernetes.io/component: backup }
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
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
              command:
                - sh
                - -ec
                - |
                  cd /backups
                  starling backup --require-running --force "`date +%F`.tar.gz"
                  ls ????-??-??.tar.gz | head -n "-$KEEP_BACKUPS" | xargs -r rm
              env: [{ name: KEEP_BACKUPS, value: '7' }]
              envFrom:
                - configMapRef: { name: starling }
                - secretRef: { name: starling }
              resources:
                requests: { cpu: 100m, memory: 256Mi }
                limits: { memory: 1Gi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: tmp, mountPath: /tmp }
                - { name: backups, mountPath: /backups }
          volumes:
            - { name: tmp, emptyDir: {} }
            - { name: backups, persistentVolumeClaim: { claimName: starling-backups } }
