import { logLevels } from '../platform/logger.ts';
import { defaultRatesText } from './rate-settings.ts';

/** What a node does. It can have any of them, or all. */
export const roles = ['gateway', 'actors', 'projections'] as const;
export type Role = (typeof roles)[number];

/** Where the events are: in the data directory (`lmdb`), or on servers that all nodes share. */
export const logEngines = ['lmdb', 'jetstream', 'eventstoredb'] as const;
export type LogEngine = (typeof logEngines)[number];

export interface Setting {
  readonly environment: string;
  /** A setting that may have a password has none: every user of the machine can see the flags of a process. */
  readonly flag?: string;
  readonly placeholder: string;
  readonly description: string;
}

/** Every setting. A flag wins over the environment. `--help` and docs/reference/settings.md list them. */
export const settings = {
  data: { environment: 'STARLING_DATA', flag: 'data', placeholder: 'DIR', description: 'data directory (default ./data)' },
  port: {
    environment: 'STARLING_PORT',
    flag: 'port',
    placeholder: 'PORT',
    description: 'port of the gateway; 0 takes any free one (default 8080)',
  },
  host: {
    environment: 'STARLING_HOST',
    flag: 'host',
    placeholder: 'HOST',
    description: 'address to listen on (default 127.0.0.1; 0.0.0.0 for all)',
  },
  logLevel: {
    environment: 'STARLING_LOG_LEVEL',
    flag: 'log-level',
    placeholder: 'LEVEL',
    description: `least level that is logged, as JSON lines: ${logLevels.join(', ')} (default warn on a terminal, otherwise info)`,
  },
  name: {
    environment: 'STARLING_NAME',
    flag: 'name',
    placeholder: 'NAME',
    description: 'what people call this node: letters, digits, dots and hyphens (default: the name of the machine)',
  },
  operators: {
    environment: 'STARLING_OPERATORS',
    flag: 'operators',
    placeholder: 'LIST',
    description:
      'handles of those who may see the machine room, with commas between, or * for everybody; only "starling user create" opens their accounts (default: nobody; with --demo everybody)',
  },
  label: {
    environment: 'STARLING_LABEL',
    flag: 'label',
    placeholder: 'TEXT',
    description: 'name of this run in the statistics (default "run")',
  },
  space: {
    environment: 'STARLING_SPACE',
    flag: 'space',
    placeholder: 'NAME',
    description:
      'keeps systems apart that share servers: letters, digits, _ and - (default: the id of an embedded log, otherwise "starling")',
  },
  roles: {
    environment: 'STARLING_ROLES',
    flag: 'roles',
    placeholder: 'LIST',
    description: `what this node does: ${roles.join(',')} (default: all)`,
  },
  cores: {
    environment: 'STARLING_CORES',
    flag: 'cores',
    placeholder: 'NUMBER',
    description:
      'cores to plan for: from 3 on, read models and gateways get processes of their own; not with NATS (default: those of the machine or container, at most one for each 500 MB of memory)',
  },
  log: {
    environment: 'STARLING_LOG',
    flag: 'log',
    placeholder: 'ENGINE',
    description: `event log: ${logEngines.join(', ')} (default lmdb)`,
  },
  replicas: {
    environment: 'STARLING_LOG_REPLICAS',
    flag: 'replicas',
    placeholder: 'NUMBER',
    description: 'copies of a JetStream log, each on a server of its own: 1, 3 or 5 (default 1)',
  },
  trustProxy: {
    environment: 'STARLING_TRUST_PROXY',
    flag: 'trust-proxy',
    placeholder: 'LIST',
    description:
      'reverse proxies whose X-Forwarded-For is believed: addresses and networks such as 127.0.0.1,10.0.0.0/8 (default: none, and limits on log-ins then count a proxy as one client)',
  },
  oidc: {
    environment: 'STARLING_OIDC',
    placeholder: 'URL',
    description:
      'an OpenID provider to log in by: https://CLIENT:SECRET@ISSUER?name=NAME. Add &join=always to admit its people even when registration is closed',
  },
  pushServices: {
    environment: 'STARLING_PUSH_SERVICES',
    flag: 'push-services',
    placeholder: 'URLS',
    description:
      'Web Push services of your own network: http://push.internal:8082, several with commas between (default: public ones alone)',
  },
  origins: {
    environment: 'STARLING_ORIGINS',
    flag: 'origins',
    placeholder: 'LIST',
    description: 'web pages of other origins that may use the gateway: https://app.example.org, several with commas between, or * for all',
  },
  publicUrl: {
    environment: 'STARLING_PUBLIC_URL',
    flag: 'public-url',
    placeholder: 'URL',
    description: 'where people reach the gateway, if a proxy stands before it: https://example.org',
  },
  mail: {
    environment: 'STARLING_MAIL',
    placeholder: 'URL',
    description: 'the server that sends mails: smtp://USER:PASSWORD@HOST:587?from=ADDRESS; needs --public-url (default: no mail)',
  },
  siteKey: {
    environment: 'STARLING_SITE_KEY',
    placeholder: 'KEY',
    description:
      'encrypts stored secrets: 64 hexadecimal digits, the same on every gateway (default: site.key in the data directory; none for gateways of a cluster)',
  },
  keepAlive: {
    environment: 'STARLING_KEEP_ALIVE',
    flag: 'keep-alive',
    placeholder: 'SECONDS',
    description:
      'how long an idle HTTP connection stays open: longer than the balancer keeps it, such as 620 for Google Cloud (default 72)',
  },
  stopDelay: {
    environment: 'STARLING_STOP_DELAY',
    flag: 'stop-delay',
    placeholder: 'SECONDS',
    description:
      'how long a gateway that stops goes on while /readyz already says 503, for balancers that look seldom: two of their intervals are enough (default 0)',
  },
  sources: {
    environment: 'STARLING_SOURCES',
    placeholder: 'NAME=ADDRESS,…',
    description:
      'streams that trackers may follow: servers of Bluesky Jetstream (wss://…) or Mastodon (https://TOKEN@HOST), or files of JSON lines',
  },
  keepDays: {
    environment: 'STARLING_KEEP_DAYS',
    flag: 'keep-days',
    placeholder: 'DAYS',
    description: 'after which messages from outside are deleted (default 30)',
  },
  rates: {
    environment: 'STARLING_RATES',
    flag: 'rates',
    placeholder: 'LIST',
    description: `what an account, and a new one, may do in an hour: on, off, or some of ${defaultRatesText} (default: these; without --public-url not for clients on this machine)`,
  },
  suggest: {
    environment: 'STARLING_SUGGEST',
    flag: 'suggest',
    placeholder: 'LIST',
    description: 'handles of people whom newcomers might follow',
  },
  timelineMemory: {
    environment: 'STARLING_TIMELINE_MEMORY',
    flag: 'timeline-memory',
    placeholder: 'MB',
    description:
      'memory of a node for timelines; older entries come from PostgreSQL, and with 0 all do. A million users who follow 50 others each take 300 before any post (default: an eighth of the machine or container, of which posts take 128 for each core)',
  },
  media: {
    environment: 'STARLING_MEDIA',
    placeholder: 'PLACE',
    description:
      'where pictures are kept: a folder, or S3 as https://KEY:SECRET@HOST/BUCKET?region=REGION (default: media in the data directory; none for gateways of a cluster)',
  },
  mediaUrl: {
    environment: 'STARLING_MEDIA_URL',
    flag: 'media-url',
    placeholder: 'URL',
    description: 'another address of the gateway for links to pictures, such as that of a CDN',
  },
  sweepMax: {
    environment: 'STARLING_SWEEP_MAX',
    flag: 'sweep-max',
    placeholder: 'NUMBER',
    description: 'pictures of unknown posts that may be deleted at once (default 100)',
  },
  metricsPort: {
    environment: 'STARLING_METRICS_PORT',
    flag: 'metrics-port',
    placeholder: 'PORT',
    description: 'port for /metrics, /healthz and /readyz alone, also of a node without a gateway (default: none)',
  },
  database: {
    environment: 'DATABASE_URL',
    placeholder: 'URL',
    description: 'an existing PostgreSQL instead of the embedded one: postgresql://USER:PASSWORD@HOST:PORT/DATABASE',
  },
  databaseConnections: {
    environment: 'STARLING_DATABASE_CONNECTIONS',
    flag: 'database-connections',
    placeholder: 'NUMBER',
    description:
      'the most connections of this node to PostgreSQL, from 10 on; several gateways need 12, and 6 each (default 16; with the embedded one as many as the cores need)',
  },
  nats: {
    environment: 'NATS_URL',
    placeholder: 'URL',
    description: 'NATS as the transport, and for the log jetstream; several servers with commas between',
  },
  natsNkey: { environment: 'NATS_NKEY_FILE', placeholder: 'FILE', description: 'holds the seed of an nkey for NATS' },
  natsCa: { environment: 'NATS_CA_FILE', placeholder: 'FILE', description: 'certificate of who vouches for NATS (TLS)' },
  natsCert: { environment: 'NATS_CERT_FILE', placeholder: 'FILE', description: 'certificate of this client for NATS (TLS)' },
  natsKey: { environment: 'NATS_KEY_FILE', placeholder: 'FILE', description: 'private key of that certificate' },
  eventStoreDb: { environment: 'EVENTSTOREDB_URL', placeholder: 'URL', description: 'EventStoreDB, as esdb://HOST:2113?tls=false' },
} as const satisfies Record<string, Setting>;
export type SettingName = keyof typeof settings;

/** Addresses of servers, and the keys for them. */
export const serverSettings = [
  'database',
  'nats',
  'natsNkey',
  'natsCa',
  'natsCert',
  'natsKey',
  'eventStoreDb',
] as const satisfies readonly SettingName[];
