# Every backup is a full copy, so the volume needs room for KEEP_BACKUPS + 2 times the size of the site.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: starling-backups }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 100Gi } }
