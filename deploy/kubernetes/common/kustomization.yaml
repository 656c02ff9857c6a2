# What a single server and a cluster have in common. See docs/running/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# No kustomization lists ../volumes, because `kubectl delete --kustomize` would then delete the data and the backups.
resources: [service.yaml, tools.yaml]
labels:
  - pairs: { app.kubernetes.io/name: starling }
    includeSelectors: true
patches:
  - path: every-deployment.yaml
    target: { kind: Deployment }
  - path: every-node.yaml
    target: { kind: Deployment, labelSelector: starling-node }
