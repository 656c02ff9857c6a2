# A Starling cluster on one machine: three NATS servers with JetStream, PostgreSQL, gateways behind a load balancer, actor and projection nodes.
# See docs/running/docker.md for how to run, scale, monitor and back it up.
name: starling

x-common: &common
  restart: unless-stopped
  security_opt: ['no-new-privileges:true']
  logging: { driver: json-file, options: { max-size: 10m, max-file: '3' } }

# Starling nodes are stateless: the event log and snapshots are in NATS, read models in PostgreSQL, and images in a volume.
x-node: &node
  <<: *common
  image: starling:local
  pull_policy: never
  init: true
  read_only: true
  cap_drop: [ALL]
  # Docker would otherwise create an unnamed volume for the image's /data, which these nodes do not use.
  tmpfs: ['/data:ro', '/tmp:size=64m,mode=1777']
  # Longer than a node's own shutdown timeout of 20 s.
  stop_grace_period: 30s
  healthcheck: &status
    test: [CMD, starling, status, --health-check]
    interval: 10s
    timeout: 5s
    retries: 3
    # The first start of a new release can rebuild read models, which takes long on a large site.
    start_period: 1h

x-settings: &settings
  STARLING_DATA: /tmp/starling
  STARLING_SPACE: starling
  STARLING_LOG: jetstream
  STARLING_LOG_REPLICAS: '3'
  STARLING_NATS_SYNC_INTERVAL: ${NATS_SYNC_INTERVAL:-always}
  # A setting without a value is passed on from docker/.env if it is set there.
  STARLING_LOG_LEVEL:
  STARLING_LABEL:
  STARLING_METRICS_PORT:
  OTEL_SDK_DISABLED:
  OTEL_SERVICE_NAME:
  OTEL_RESOURCE_ATTRIBUTES:
  OTEL_TRACES_EXPORTER:
  OTEL_TRACES_SAMPLER:
  OTEL_TRACES_SAMPLER_ARG:
  OTEL_BSP_MAX_QUEUE_SIZE:
  OTEL_BSP_MAX_EXPORT_BATCH_SIZE:
  OTEL_EXPORTER_OTLP_ENDPOINT:
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT:
  OTEL_EXPORTER_OTLP_HEADERS:
  OTEL_EXPORTER_OTLP_TRACES_HEADERS:
  OTEL_EXPORTER_OTLP_PROTOCOL:
  OTEL_EXPORTER_OTLP_TRACES_PROTOCOL:
  NATS_URL: >-
    nats://starling:${NATS_PASSWORD:?copy docker/.env.example to docker/.env}@nats-1:4222,nats://starling:${NATS_PASSWORD}@nats-2:4222,nats://starling:${NATS_PASSWORD}@nats-3:4222
  NODE_OPTIONS: --max-old-space-size=640

x-database-settings: &database-settings
  <<: *settings
  DATABASE_URL: postgresql://starling:${POSTGRES_PASSWORD:?copy docker/.env.example to docker/.env}@postgres:5432/starling
  STARLING_DATABASE_CONNECTIONS:
  STARLING_SOURCES:
  STARLING_KEEP_DAYS:
  STARLING_EXTENSION:

x-nats: &nats
  <<: *common
  image: nats:2.15.1-alpine
  command: [--config, /etc/nats/nats.conf]
  read_only: true
  cap_drop: [ALL]
  networks: [back]
  stop_grace_period: 30s
  deploy: { resources: { limits: { memory: 1g, cpus: '1' } } }
  healthcheck:
    test: [CMD, wget, -q, -O, /dev/null, 'http://127.0.0.1:8222/healthz']
    interval: 5s
    timeout: 3s
    retries: 3
    start_period: 30s

# The values are in double quotes because NATS would parse an all-digit password as a number.
x-nats-settings: &nats-settings
  NATS_PASSWORD: '"${NATS_PASSWORD}"'
  SYNC_INTERVAL: '"${NATS_SYNC_INTERVAL:-always}"'
  ROUTE_1: '"nats://routes:${NATS_PASSWORD}@nats-1:6222"'
  ROUTE_2: '"nats://routes:${NATS_PASSWORD}@nats-2:6222"'
  ROUTE_3: '"nats://routes:${NATS_PASSWORD}@nats-3:6222"'
  GOMEMLIMIT: 800MiB

services:
  balancer:
    <<: *common
    image: haproxy:3.2.31-alpine
    read_only: true
    cap_drop: [ALL]
    ports: ['${PUBLISH:-127.0.0.1:8080}:8080']
    volumes: ['./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro']
    networks:
      front:
        # A fixed IP address lets the gateways trust X-Forwarded-For from this container only.
        ipv4_address: ${FRONT:-172.31.243}.2
    stop_grace_period: 30s
    deploy: { resources: { limits: { memory: 512m, cpus: '1' } } }
    depends_on: { gateway: { condition: service_started } }
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, 'http://127.0.0.1:8404/']
      interval: 5s
      timeout: 3s
      # It waits an hour for a gateway. Otherwise, `up --wait` would fail at once after the gateways had been stopped.
      retries: 720

  gateway:
    <<: *node
    # Only one service builds the image, because parallel builds of the same tag can fail.
    build: { context: .., dockerfile: docker/Dockerfile }
    command: [start, --roles, gateway]
    environment:
      <<: *database-settings
      STARLING_HOST: 0.0.0.0
      STARLING_PORT: '8080'
      STARLING_TRUST_PROXY: ${STARLING_TRUST_PROXY:-${TRUST_PROXY:-172.31.243.2}}
      STARLING_MEDIA: ${STARLING_MEDIA:-${MEDIA:-/pictures}}
      STARLING_PUBLIC_URL: ${STARLING_PUBLIC_URL:-${PUBLIC_URL:-}}
      STARLING_OPERATORS: ${STARLING_OPERATORS:-${OPERATORS:-}}
      STARLING_MAIL: ${STARLING_MAIL:-${SMTP:-}}
      STARLING_OIDC: ${STARLING_OIDC:-${OIDC:-}}
      STARLING_RATES: ${STARLING_RATES:-${RATES:-}}
      STARLING_SITE_KEY:
      STARLING_SERVER_KEYS:
      STARLING_BACKEND_ONLY:
      STARLING_WEBHOOK_URL:
      STARLING_WEBHOOK_SECRET:
      STARLING_WEBHOOK_TYPES:
      STARLING_ORIGINS:
      STARLING_MEDIA_URL:
      STARLING_FFMPEG:
      STARLING_PUSH_SERVICES:
      STARLING_PREVIEW_ORIGINS:
      STARLING_FEDERATION:
      STARLING_FEDERATION_BUDGET:
      STARLING_FEDERATION_ORIGINS:
      STARLING_REMOTE_CONTENT_DAYS:
      STARLING_REMOTE_MEDIA_CACHE:
      STARLING_INTERNET_ACCESS:
      STARLING_SUGGEST:
      STARLING_TIMELINE_MEMORY:
      STARLING_STORAGE_QUOTA:
      STARLING_SWEEP_MAX:
      STARLING_BACKUP_TO:
      STARLING_BACKUP_DAYS:
      STARLING_KEEP_ALIVE:
      STARLING_STOP_DELAY:
    volumes: ['media:/pictures', './extension:/extension:ro']
    # Uploads and backups pass through /tmp, and are too large for memory. Unlike a volume, the container's own files are deleted with it.
    read_only: false
    tmpfs: ['/data:ro']
    networks: [front, back]
    deploy: { replicas: 2, resources: { limits: { memory: 2g, cpus: '2' } } }
    healthcheck:
      <<: *status
      test:
        [
          CMD,
          node,
          -e,
          "fetch('http://127.0.0.1:8080/readyz').then((response) => process.exit(response.ok ? 0 : 1), () => process.exit(1))",
        ]
    depends_on: &all-stores
      nats-1: &healthy { condition: service_healthy }
      nats-2: *healthy
      nats-3: *healthy
      postgres: *healthy

  actors:
    <<: *node
    command: [actors]
    environment: *settings
    networks: [back]
    deploy: { replicas: 3, resources: { limits: { memory: 1g, cpus: '1' } } }
    depends_on:
      nats-1: *healthy
      nats-2: *healthy
      nats-3: *healthy

  # These nodes divide the projections among themselves, and take over from one that fails.
  projections:
    <<: *node
    command: [start, --roles, projections]
    environment: *database-settings
    volumes: ['./extension:/extension:ro']
    networks: [back]
    deploy: { replicas: 2, resources: { limits: { memory: 1g, cpus: '1' } } }
    depends_on: *all-stores

  nats-1:
    <<: *nats
    environment: { <<: *nats-settings, SERVER_NAME: nats-1 }
    volumes: ['nats-1:/data', './nats.conf:/etc/nats/nats.conf:ro']

  nats-2:
    <<: *nats
    environment: { <<: *nats-settings, SERVER_NAME: nats-2 }
    volumes: ['nats-2:/data', './nats.conf:/etc/nats/nats.conf:ro']

  nats-3:
    <<: *nats
    environment: { <<: *nats-settings, SERVER_NAME: nats-3 }
    volumes: ['nats-3:/data', './nats.conf:/etc/nats/nats.conf:ro']

  postgres:
    <<: *common
    image: postgres:18.7-bookworm
    # Enough for 16 gateways, four projection nodes and a few commands, with 16 connections each.
    command: [-c, max_connections=400, -c, shared_buffers=512MB]
    environment:
      POSTGRES_USER: starling
      POSTGRES_DB: starling
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
      POSTGRES_INITDB_ARGS: --encoding=UTF8 --locale=C.UTF-8
    volumes: ['postgres:/var/lib/postgresql']
    networks: [back]
    shm_size: 256m
    stop_grace_period: 60s
    deploy: { resources: { limits: { memory: 2g, cpus: '2' } } }
    healthcheck:
      # Check over TCP, because the server already listens on its Unix socket while the database is being initialized.
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, starling, -d, starling]
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 60s

networks:
  front:
    ipam:
      config:
        - subnet: ${FRONT:-172.31.243}.0/24
          # Assign dynamic IP addresses from the upper half only, so that the load balancer's stays free.
          ip_range: ${FRONT:-172.31.243}.128/25
  # This network allows no inbound or outbound traffic.
  back:
    internal: true

volumes:
  media:
  nats-1:
  nats-2:
  nats-3:
  postgres:
