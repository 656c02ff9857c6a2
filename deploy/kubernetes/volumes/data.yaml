# The data of a single server. Use block storage. A network file system can lose or damage the data.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: starling-data }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 10Gi } }
