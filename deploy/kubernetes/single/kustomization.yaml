# A single server with the embedded log and PostgreSQL. See docs/running/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [server.yaml]
components: [../common]

# Set this to the image that you have built from docker/Dockerfile and pushed to your registry.
images: [{ name: starling, newName: starling, newTag: local }]

# Add your settings here. Those that contain a password belong in the Secret "starling".
configMapGenerator:
  - name: starling
    literals:
      # The root of the volume belongs to the root user, and a restore needs a second directory beside this one.
      - STARLING_DATA=/data/starling
      # - STARLING_PUBLIC_URL=https://example.org
      # - STARLING_TRUST_PROXY=10.0.0.0/8

patches:
  # The backup command reaches the server through a socket in the data directory, so both pods must be on the same machine.
  - patch: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: starling-backup }
      spec:
        jobTemplate:
          spec:
            template:
              spec:
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - topologyKey: kubernetes.io/hostname
                        labelSelector:
                          matchLabels: { app.kubernetes.io/name: starling, app.kubernetes.io/component: gateway }
                containers: [{ name: starling, volumeMounts: [{ name: data, mountPath: /data }] }]
                volumes: [{ name: data, persistentVolumeClaim: { claimName: starling-data } }]
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: starling-tools }
      spec:
        template:
          spec:
            containers: [{ name: starling, volumeMounts: [{ name: data, mountPath: /data }] }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: starling-data } }]
