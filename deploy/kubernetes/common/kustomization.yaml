# What a single server and a cluster have in common. See docs/running/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [service.yaml, backup-volume.yaml, tools.yaml]
labels:
  - pairs: { app.kubernetes.io/name: starling }
    includeSelectors: true
patches:
  - path: every-deployment.yaml
    target: { kind: Deployment }
  - path: every-node.yaml
    target: { kind: Deployment, labelSelector: starling-node }
