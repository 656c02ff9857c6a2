# Values for version 2.14.2 of the NATS project's Helm chart "nats". They correspond to docker/nats.conf.
config:
  cluster:
    enabled: true
    replicas: 3
    merge:
      # The chart has no way to read the password of its routes from a Secret, so the whole URLs come from variables.
      authorization: { user: routes, password: << $NATS_PASSWORD >> }
      routes: [<< $ROUTE_0 >>, << $ROUTE_1 >>, << $ROUTE_2 >>]
  jetstream:
    enabled: true
    fileStore:
      # The limit is below the size of the volume, so that the log fails with an error before the disk is full.
      maxSize: 20Gi
      pvc: { size: 25Gi }
    merge:
      # Without this, a power failure can lose acknowledged events and leave the replicas inconsistent.
      sync_interval: always
  merge:
    # Detect an unreachable server after about 5 seconds, instead of up to 90.
    ping_interval: 2s
    ping_max: 2
    write_deadline: 2s
    authorization: { user: starling, password: << $NATS_PASSWORD >> }

container:
  # Erasing a replicated log requires NATS 2.15, which is newer than the chart's default.
  image: { tag: 2.15.1-alpine }
  # The chart sorts these by name, and a variable can refer only to earlier ones.
  env:
    BARE_PASSWORD:
      valueFrom: { secretKeyRef: { name: starling-nats, key: password } }
    GOMEMLIMIT: 800MiB
    # The values are in double quotes because NATS would parse a password that begins with a digit as a number.
    NATS_PASSWORD: '"$(BARE_PASSWORD)"'
    ROUTE_0: '"nats://routes:$(BARE_PASSWORD)@nats-0.nats-headless:6222"'
    ROUTE_1: '"nats://routes:$(BARE_PASSWORD)@nats-1.nats-headless:6222"'
    ROUTE_2: '"nats://routes:$(BARE_PASSWORD)@nats-2.nats-headless:6222"'
  resources:
    requests: { cpu: 500m, memory: 1Gi }
    limits: { memory: 1Gi }
  merge:
    securityContext: &restricted
      allowPrivilegeEscalation: false
      capabilities: { drop: [ALL] }

# The chart sets no security context, and a namespace with the restricted Pod Security Standard would refuse its pods.
reloader:
  merge: { securityContext: *restricted }
natsBox: { enabled: false }

# The URLs above depend on this name.
fullnameOverride: nats

podTemplate:
  merge:
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
  topologySpreadConstraints:
    kubernetes.io/hostname: { maxSkew: 1, whenUnsatisfiable: DoNotSchedule }
