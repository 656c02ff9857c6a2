# The nodes of a cluster. NATS, PostgreSQL and the media store are not included. See docs/running/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [gateway.yaml, actors.yaml, projections.yaml, backup.yaml]
components: [../common]

# Set this to the image that you have built from docker/Dockerfile and pushed to your registry.
images: [{ name: starling, newName: starling, newTag: local }]

# `kubectl apply` returns to these numbers, so repeat here what you change with `kubectl scale`.
replicas:
  - { name: starling-gateway, count: 2 }
  - { name: starling-actors, count: 3 }
  - { name: starling-projections, count: 2 }

# Add your settings here. Those that contain a password belong in the Secret "starling".
configMapGenerator:
  - name: starling
    literals:
      # The nodes store nothing there, but commands such as `starling status` find the node in this directory.
      - STARLING_DATA=/tmp/starling
      - STARLING_LOG=jetstream
      - STARLING_LOG_REPLICAS=3
      # This must match sync_interval in nats-values.yaml.
      - STARLING_NATS_SYNC_INTERVAL=always
      # - STARLING_PUBLIC_URL=https://example.org
      # - STARLING_TRUST_PROXY=10.0.0.0/8
