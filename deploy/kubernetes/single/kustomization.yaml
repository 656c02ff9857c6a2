# A single server with the embedded log and PostgreSQL. See docs/running/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [server.yaml, backup.yaml]
components: [../common]

# Set this to the image that you have built from docker/Dockerfile and pushed to your registry.
images:
  - { name: starling, newName: starling, newTag: local }
  # The backup job uses this. Choose the version of your Kubernetes cluster.
  - { name: registry.k8s.io/kubectl, newTag: v1.34.0 }

# Add your settings here. Those that contain a password belong in the Secret "starling".
configMapGenerator:
  - name: starling
    literals:
      # The root of the volume belongs to the root user, and a restore needs a second directory beside this one.
      - STARLING_DATA=/data/starling
      # - STARLING_PUBLIC_URL=https://example.org
      # - STARLING_TRUST_PROXY=10.0.0.0/8

patches:
  # Start this pod only while the server is stopped, because they must not share the volume.
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: starling-tools }
      spec:
        template:
          spec:
            containers: [{ name: starling, volumeMounts: [{ name: data, mountPath: /data }] }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: starling-data } }]
