import { logLevels } from '../platform/logger.ts';
import { defaultRatesText } from './rate-settings.ts';

/** A node can have any combination of these roles. */
export const roles = ['gateway', 'actors', 'projections'] as const;
export type Role = (typeof roles)[number];

/** `lmdb` stores the events in the data directory. The other engines store them on servers that all nodes share. */
export const logEngines = ['lmdb', 'jetstream', 'eventstoredb'] as const;
export type LogEngine = (typeof logEngines)[number];

export interface Setting {
  readonly environment: string;
  /** Settings that may contain a password have no flag, because every user of the machine can see a process's arguments. */
  readonly flag?: string;
  /** The name of the value in `--help`. A switch has none: its flag takes no value, and its variable is `true` or `false`. */
  readonly placeholder?: string;
  readonly description: string;
}

/** All settings. A flag overrides the environment variable. `--help` and docs/reference/settings.md are generated from this table. */
export const settings = {
  data: { environment: 'STARLING_DATA', flag: 'data', placeholder: 'DIR', description: 'data directory (default ./data)' },
  port: {
    environment: 'STARLING_PORT',
    flag: 'port',
    placeholder: 'PORT',
    description: 'HTTP port to listen on; 0 picks a free port (default 8080)',
  },
  host: {
    environment: 'STARLING_HOST',
    flag: 'host',
    placeholder: 'HOST',
    description: 'address to listen on; 0.0.0.0 means all interfaces (default 127.0.0.1)',
  },
  logLevel: {
    environment: 'STARLING_LOG_LEVEL',
    flag: 'log-level',
    placeholder: 'LEVEL',
    description: `minimum level of the JSON log: ${logLevels.join(', ')} (default warn on a terminal, otherwise info)`,
  },
  name: {
    environment: 'STARLING_NAME',
    flag: 'name',
    placeholder: 'NAME',
    description: 'name of this node in status output and on the operations dashboard (default: the host name)',
  },
  operators: {
    environment: 'STARLING_OPERATORS',
    flag: 'operators',
    placeholder: 'LIST',
    description:
      'comma-separated handles of operators, in addition to those from "starling setup" and "starling operator add". Operators can moderate, appoint moderators, change site settings and view the operations dashboard. Create these accounts with "starling user create". A handle gives no role if its account has an external id, or if several accounts have had it. Use * for a public dashboard (default: none; --demo always uses *)',
  },
  serverKeys: {
    environment: 'STARLING_SERVER_KEYS',
    placeholder: 'LIST',
    description:
      "comma-separated secret keys with which your product's server manages users, acts for them and reads events (default: none)",
  },
  backendOnly: {
    environment: 'STARLING_BACKEND_ONLY',
    flag: 'backend-only',
    description:
      'turn off the public website, the Mastodon API, self-registration and anonymous reads; staff can still log in to moderate. It stays on until you set the variable to false',
  },
  label: {
    environment: 'STARLING_LABEL',
    flag: 'label',
    placeholder: 'TEXT',
    description: 'name under which the dashboard and the statistics list this run, which lasts from startup to shutdown (default "run")',
  },
  space: {
    environment: 'STARLING_SPACE',
    flag: 'space',
    placeholder: 'NAME',
    description:
      'name that separates this system from others on the same NATS or EventStoreDB servers (default: the id of an embedded log, otherwise "starling")',
  },
  roles: {
    environment: 'STARLING_ROLES',
    flag: 'roles',
    placeholder: 'LIST',
    description: `comma-separated roles of this node: ${roles.join(',')} (default: all)`,
  },
  cores: {
    environment: 'STARLING_CORES',
    flag: 'cores',
    placeholder: 'NUMBER',
    description:
      'number of CPU cores to use. With 3 or more, projections and gateways run in separate processes, which is not supported with NATS or EventStoreDB (default: all available cores, but at most one per 500 MB of memory)',
  },
  log: {
    environment: 'STARLING_LOG',
    flag: 'log',
    placeholder: 'ENGINE',
    description: `event log engine: ${logEngines.join(', ')} (default lmdb)`,
  },
  replicas: {
    environment: 'STARLING_LOG_REPLICAS',
    flag: 'replicas',
    placeholder: 'NUMBER',
    description:
      'number of replicas of a JetStream event log, each on its own NATS server: 1, 3 or 5 (default for a new log: 3 on a NATS cluster, otherwise 1)',
  },
  trustProxy: {
    environment: 'STARLING_TRUST_PROXY',
    flag: 'trust-proxy',
    placeholder: 'LIST',
    description:
      'IP addresses and networks of reverse proxies whose X-Forwarded-For header is trusted, such as 127.0.0.1,10.0.0.0/8. Without it, all clients behind a proxy share one login rate limit (default: none)',
  },
  oidc: {
    environment: 'STARLING_OIDC',
    placeholder: 'URL',
    description:
      'OpenID Connect identity provider: https://CLIENT:SECRET@ISSUER?name=NAME. Add &join=always to let its users sign up even when registration is closed',
  },
  pushServices: {
    environment: 'STARLING_PUSH_SERVICES',
    flag: 'push-services',
    placeholder: 'URLS',
    description:
      'comma-separated Web Push services to allow on your private network, such as http://push.internal:8082 (default: only public services are allowed)',
  },
  previewOrigins: {
    environment: 'STARLING_PREVIEW_ORIGINS',
    flag: 'preview-origins',
    placeholder: 'URLS',
    description:
      'comma-separated origins on your private network whose pages may get link previews, such as http://wiki.internal:8090 (default: only public sites)',
  },
  federation: {
    environment: 'STARLING_FEDERATION',
    flag: 'federation',
    description: 'exchange posts with Mastodon and other ActivityPub servers; requires a --public-url that will never change',
  },
  federationOrigins: {
    environment: 'STARLING_FEDERATION_ORIGINS',
    flag: 'federation-origins',
    placeholder: 'URLS',
    description:
      'comma-separated ActivityPub servers to allow on your private network or over plain HTTP, such as http://127.0.0.1:4001 (default: only public HTTPS servers)',
  },
  federationBudget: {
    environment: 'STARLING_FEDERATION_BUDGET',
    flag: 'federation-budget',
    placeholder: 'MB',
    description:
      'how much content that nobody here follows one server can send in a day; its budgets for reports and media grow in proportion (default: 256)',
  },
  remoteContentDays: {
    environment: 'STARLING_REMOTE_CONTENT_DAYS',
    flag: 'remote-content-days',
    placeholder: 'DAYS',
    description: 'how long to keep posts and profiles from other servers that no local user has interacted with (default: 90)',
  },
  remoteMediaCache: {
    environment: 'STARLING_REMOTE_MEDIA_CACHE',
    flag: 'remote-media-cache',
    placeholder: 'MB',
    description: 'disk space for cached media from other servers (default: 1024)',
  },
  internetAccess: {
    environment: 'STARLING_INTERNET_ACCESS',
    flag: 'internet-access',
    placeholder: 'LIST',
    description:
      'the features that may contact public hosts that users choose: push, previews, federation, or none. It does not affect --push-services, --preview-origins and --federation-origins (default: all three; with --demo, only push)',
  },
  origins: {
    environment: 'STARLING_ORIGINS',
    flag: 'origins',
    placeholder: 'LIST',
    description:
      'comma-separated origins that may call the API from a browser (CORS), such as https://app.example.org, or * for any origin',
  },
  publicUrl: {
    environment: 'STARLING_PUBLIC_URL',
    flag: 'public-url',
    placeholder: 'URL',
    description: 'URL at which users reach the site, such as https://example.org; set it when you use a reverse proxy',
  },
  mail: {
    environment: 'STARLING_MAIL',
    placeholder: 'URL',
    description:
      'SMTP server for outgoing email: smtp://USER:PASSWORD@HOST:587?from=ADDRESS; requires --public-url (default: email is disabled)',
  },
  siteKey: {
    environment: 'STARLING_SITE_KEY',
    placeholder: 'KEY',
    description:
      'key that encrypts stored secrets: 64 hexadecimal digits, the same on every gateway (default: site.key in the data directory; none in a cluster)',
  },
  webhookUrl: {
    environment: 'STARLING_WEBHOOK_URL',
    placeholder: 'URL',
    description: 'URL to which gateways post the event feed (see docs/building/webhooks.md; default: no webhook)',
  },
  webhookSecret: {
    environment: 'STARLING_WEBHOOK_SECRET',
    placeholder: 'SECRET',
    description:
      'secret that signs webhook requests: whsec_ followed by 24 to 64 random bytes in base64. To rotate it, list several, separated by commas',
  },
  webhookTypes: {
    environment: 'STARLING_WEBHOOK_TYPES',
    placeholder: 'LIST',
    description:
      'comma-separated event types that the webhook receives, such as post.created,post.deleted, or all (default: the previous value, or all)',
  },
  keepAlive: {
    environment: 'STARLING_KEEP_ALIVE',
    flag: 'keep-alive',
    placeholder: 'SECONDS',
    description: "idle timeout of HTTP connections; make it longer than your load balancer's, such as 620 for Google Cloud (default 72)",
  },
  stopDelay: {
    environment: 'STARLING_STOP_DELAY',
    flag: 'stop-delay',
    placeholder: 'SECONDS',
    description:
      "how long a stopping gateway keeps serving while /readyz returns 503; use twice your load balancer's health check interval (default 0)",
  },
  sources: {
    environment: 'STARLING_SOURCES',
    placeholder: 'NAME=ADDRESS,…',
    description:
      'external streams that trackers can follow, as comma-separated NAME=ADDRESS entries. An address is a Bluesky Jetstream server (wss://…), a Mastodon server (https://TOKEN@HOST) or an NDJSON file',
  },
  keepDays: {
    environment: 'STARLING_KEEP_DAYS',
    flag: 'keep-days',
    placeholder: 'DAYS',
    description: 'how many days trackers store messages from external streams (default 30)',
  },
  rates: {
    environment: 'STARLING_RATES',
    flag: 'rates',
    placeholder: 'LIST',
    description: `hourly rate limits per account: on, off, or comma-separated NAME=LIMIT/NEW_ACCOUNT_LIMIT entries (see docs/building/rate-limits.md). If neither this nor --public-url is set, clients on this machine are exempt (default ${defaultRatesText})`,
  },
  suggest: {
    environment: 'STARLING_SUGGEST',
    flag: 'suggest',
    placeholder: 'LIST',
    description: 'comma-separated handles of accounts that are suggested to new users. A handle that several accounts have had is ignored',
  },
  timelineMemory: {
    environment: 'STARLING_TIMELINE_MEMORY',
    flag: 'timeline-memory',
    placeholder: 'MB',
    description:
      "memory for this node's in-memory timelines. Older entries are read from PostgreSQL, and 0 disables this cache. A million users with 50 follows each need 300 MB plus their posts (default: an eighth of the available memory but at most a third of each gateway's heap limit, of which posts use up to 128 MB per core)",
  },
  media: {
    environment: 'STARLING_MEDIA',
    placeholder: 'PLACE',
    description:
      'where images are stored: a directory, or an S3 bucket as https://KEY:SECRET@HOST/BUCKET?region=REGION (default: media in the data directory; none in a cluster)',
  },
  backupTo: {
    environment: 'STARLING_BACKUP_TO',
    flag: 'backup-to',
    placeholder: 'LOCATION',
    description:
      'keep a continuous backup in a directory, or in an S3 bucket as https://KEY:SECRET@HOST/BUCKET?region=REGION. Put a URL in the variable, because other users of the machine can see flags. Use none to end the backup (default: the previous location, if any)',
  },
  backupDays: {
    environment: 'STARLING_BACKUP_DAYS',
    flag: 'backup-days',
    placeholder: 'DAYS',
    description: 'how long the continuous backup keeps older full backups, and with them erased content (default 7)',
  },
  ffmpeg: {
    environment: 'STARLING_FFMPEG',
    flag: 'ffmpeg',
    placeholder: 'PATH',
    description:
      'the ffmpeg program, with ffprobe next to it, or "off" to reject video and audio uploads (default: ffmpeg on PATH, or off with less than 700 MiB of memory)',
  },
  mediaUrl: {
    environment: 'STARLING_MEDIA_URL',
    flag: 'media-url',
    placeholder: 'URL',
    description: 'base URL for image links, such as a CDN in front of the gateway (default: the public URL)',
  },
  extension: {
    environment: 'STARLING_EXTENSION',
    flag: 'extension',
    placeholder: 'FILE',
    description: 'JavaScript module that adds tables, GraphQL fields, feeds and a rule for posts; experimental (default: none)',
  },
  storageQuota: {
    environment: 'STARLING_STORAGE_QUOTA',
    flag: 'storage-quota',
    placeholder: 'MB',
    description: "space for each user's images, videos and audio files (default: no limit)",
  },
  sweepMax: {
    environment: 'STARLING_SWEEP_MAX',
    flag: 'sweep-max',
    placeholder: 'NUMBER',
    description: 'maximum number of orphaned images (whose posts are missing from the database) that one cleanup deletes (default 100)',
  },
  metricsPort: {
    environment: 'STARLING_METRICS_PORT',
    flag: 'metrics-port',
    placeholder: 'PORT',
    description: 'separate port for /metrics, /healthz and /readyz; also works on nodes without the gateway role (default: none)',
  },
  database: {
    environment: 'DATABASE_URL',
    placeholder: 'URL',
    description: 'external PostgreSQL database: postgresql://USER:PASSWORD@HOST:PORT/DATABASE (default: the embedded PostgreSQL)',
  },
  databaseConnections: {
    environment: 'STARLING_DATABASE_CONNECTIONS',
    flag: 'database-connections',
    placeholder: 'NUMBER',
    description:
      'maximum number of connections from this node to PostgreSQL, at least 10. Several gateway processes need 12 plus 6 per gateway (default 16, or down to 10 with less than 2 GB of memory; with the embedded PostgreSQL, as many as --cores needs)',
  },
  nats: {
    environment: 'NATS_URL',
    placeholder: 'URL',
    description: 'comma-separated URLs of the NATS servers that connect the nodes and store a jetstream event log',
  },
  natsSyncInterval: {
    environment: 'STARLING_NATS_SYNC_INTERVAL',
    placeholder: 'INTERVAL',
    description:
      'the sync_interval of your NATS servers, such as always or 10s. An erasure waits for its copy of the log to reach their disks (default 2m, as in NATS)',
  },
  natsNkey: { environment: 'NATS_NKEY_FILE', placeholder: 'FILE', description: 'file with the NKey seed for authenticating to NATS' },
  natsCa: { environment: 'NATS_CA_FILE', placeholder: 'FILE', description: 'CA certificate file for verifying the NATS servers (TLS)' },
  natsCert: { environment: 'NATS_CERT_FILE', placeholder: 'FILE', description: 'client certificate file for NATS (mutual TLS)' },
  natsKey: { environment: 'NATS_KEY_FILE', placeholder: 'FILE', description: 'private key file for NATS_CERT_FILE' },
  eventStoreDb: {
    environment: 'EVENTSTOREDB_URL',
    placeholder: 'URL',
    description: 'EventStoreDB connection string, such as esdb://HOST:2113?tls=false',
  },
} as const satisfies Record<string, Setting>;
export type SettingName = keyof typeof settings;

/** The URLs and credentials of external servers. */
export const serverSettings = [
  'database',
  'nats',
  'natsNkey',
  'natsCa',
  'natsCert',
  'natsKey',
  'eventStoreDb',
] as const satisfies readonly SettingName[];
