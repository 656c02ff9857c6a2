# The job only runs a command in the server's pod. If it mounted the data volume itself, SELinux could lock the server out of it, and a
# sandbox such as gVisor would hide the server's socket.
apiVersion: batch/v1
kind: CronJob
metadata: { name: starling-backup }
spec:
  schedule: '17 3 * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 43200
      template:
        metadata:
          labels: { app.kubernetes.io/component: backup }
        spec:
          restartPolicy: Never
          serviceAccountName: starling-backup
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            runAsGroup: 1000
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: kubectl
              image: registry.k8s.io/kubectl
              command: [kubectl]
              args:
                - exec
                - --cache-dir=/tmp
                - deployment/starling
                - --container=starling
                - --
                - sh
                - -ec
                - |
                  KEEP_BACKUPS=7
                  cd /backups
                  starling backup --require-running --force "`date +%F`.tar.gz"
                  ls ????-??-??.tar.gz | head -n "-$KEEP_BACKUPS" | xargs -r rm
              resources:
                requests: { cpu: 10m, memory: 64Mi }
                limits: { memory: 256Mi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts: [{ name: tmp, mountPath: /tmp }]
          volumes: [{ name: tmp, emptyDir: {} }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: starling-backup }
---
# The name of the server's pod changes, so this covers every pod of the namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: starling-backup }
rules:
  - { apiGroups: [apps], resources: [deployments], verbs: [get] }
  - { apiGroups: [''], resources: [pods], verbs: [get, list, watch] }
  - { apiGroups: [''], resources: [pods/exec], verbs: [get, create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: starling-backup }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: starling-backup }
subjects: [{ kind: ServiceAccount, name: starling-backup }]
