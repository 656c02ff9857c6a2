# Stores the event log in KurrentDB, the successor of EventStoreDB. Nodes still communicate over NATS.
# docker compose -f docker/compose.yaml -f docker/compose.eventstoredb.yaml up --build
# This is a single server, so the log is not replicated. A cluster needs certificates: see https://docs.kurrent.io.
x-log: &log
  environment:
    STARLING_LOG: eventstoredb
    # No TLS or password is used, because only these containers can reach the network.
    EVENTSTOREDB_URL: esdb://eventstoredb:2113?tls=false
  depends_on:
    eventstoredb: { condition: service_healthy }

services:
  gateway: *log
  actors: *log
  projections: *log

  eventstoredb:
    # This image is only for amd64. On ARM, use an experimental tag, such as 26.0.3-experimental-arm64-10.0-noble.
    image: &image kurrentplatform/kurrentdb:26.0
    restart: unless-stopped
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
    logging: { driver: json-file, options: { max-size: 10m, max-file: '3' } }
    environment:
      KURRENTDB_CLUSTER_SIZE: '1'
      KURRENTDB_INSECURE: 'true'
      KURRENTDB_RUN_PROJECTIONS: None
      KURRENTDB_TELEMETRY_OPTOUT: 'true'
    volumes: &volumes ['eventstoredb:/var/lib/kurrentdb', 'eventstoredb-logs:/var/log/kurrentdb']
    networks: [back]
    depends_on:
      eventstoredb-owner: { condition: service_completed_successfully }
    stop_grace_period: 60s
    deploy: { resources: { limits: { memory: 2g, cpus: '2' } } }
    healthcheck:
      test: [CMD, curl, --fail, --silent, 'http://127.0.0.1:2113/health/live']
      interval: 5s
      timeout: 3s
      retries: 5
      start_period: 60s

  # Images before version 26 ran as another user, whose files the server could not open.
  eventstoredb-owner:
    image: *image
    user: root
    entrypoint: [chown, -R, 'kurrent:kurrent', /var/lib/kurrentdb, /var/log/kurrentdb]
    read_only: true
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
    cap_add: [CHOWN, DAC_READ_SEARCH]
    volumes: *volumes
    network_mode: none
    healthcheck: { disable: true }

volumes:
  eventstoredb:
  eventstoredb-logs:
