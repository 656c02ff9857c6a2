// Generated from src/config/settings.ts by `npm run generate`. Do not edit.

/** The options of `startStarling`. You can pass an array wherever a setting is comma-separated. */
export interface StarlingSettings {
  /** Data directory (default ./data). */
  readonly data?: string | URL | undefined;
  /** HTTP port to listen on (default 0, which picks a free port). */
  readonly port?: number | undefined;
  /** Address to listen on; 0.0.0.0 means all interfaces (default 127.0.0.1). */
  readonly host?: string | undefined;
  /** Minimum level of the JSON log on standard error: debug, info, warn, error, silent (default warn). */
  readonly logLevel?: string | undefined;
  /** Name of this node in status output and on the operations dashboard (default: the host name). */
  readonly name?: string | undefined;
  /** Comma-separated handles of operators, in addition to those from "starling setup" and "starling operator add". Operators can moderate, appoint moderators, change site settings and view the operations dashboard. Create these accounts with "starling user create". A handle gives no role if its account has an external id, or if several accounts have had it. Use * for a public dashboard (default: none; --demo always uses *). */
  readonly operators?: string | readonly string[] | undefined;
  /** Comma-separated secret keys with which your product's server manages users, acts for them and reads events (default: none). */
  readonly serverKeys?: string | readonly string[] | undefined;
  /** Turn off the public website, the Mastodon API, self-registration and anonymous reads; staff can still log in to moderate. It stays on until you set the variable to false. */
  readonly backendOnly?: boolean | undefined;
  /** Name under which the dashboard and the statistics list this run, which lasts from startup to shutdown (default "run"). */
  readonly label?: string | undefined;
  /** Name that separates this system from others on the same NATS or EventStoreDB servers (default: the id of an embedded log, otherwise "starling"). */
  readonly space?: string | undefined;
  /** Comma-separated roles of this node: gateway,actors,projections (default: all). */
  readonly roles?: string | readonly string[] | undefined;
  /** Number of CPU cores to use. With 3 or more, projections and gateways run in child processes (default 1). */
  readonly cores?: number | undefined;
  /** Event log engine: lmdb, jetstream, eventstoredb (default lmdb). */
  readonly log?: 'lmdb' | 'jetstream' | 'eventstoredb' | undefined;
  /** Number of replicas of a JetStream event log, each on its own NATS server: 1, 3 or 5 (default for a new log: 3 on a NATS cluster, otherwise 1). */
  readonly replicas?: number | undefined;
  /** IP addresses and networks of reverse proxies whose X-Forwarded-For header is trusted, such as 127.0.0.1,10.0.0.0/8. Without it, all clients behind a proxy share one login rate limit (default: none). */
  readonly trustProxy?: string | readonly string[] | undefined;
  /** OpenID Connect identity provider: https://CLIENT:SECRET@ISSUER?name=NAME. Add &join=always to let its users sign up even when registration is closed. */
  readonly oidc?: string | undefined;
  /** Comma-separated Web Push services to allow on your private network, such as http://push.internal:8082 (default: only public services are allowed). */
  readonly pushServices?: string | readonly string[] | undefined;
  /** Comma-separated origins on your private network whose pages may get link previews, such as http://wiki.internal:8090 (default: only public sites). */
  readonly previewOrigins?: string | readonly string[] | undefined;
  /** Exchange posts with Mastodon and other ActivityPub servers; requires a publicUrl that will never change. */
  readonly federation?: boolean | undefined;
  /** Comma-separated ActivityPub servers to allow on your private network or over plain HTTP, such as http://127.0.0.1:4001 (default: only public HTTPS servers). */
  readonly federationOrigins?: string | readonly string[] | undefined;
  /** How much content that nobody here follows one server can send in a day; its budgets for reports and media grow in proportion (default: 256). */
  readonly federationBudget?: number | undefined;
  /** How long to keep posts and profiles from other servers that no local user has interacted with (default: 90). */
  readonly remoteContentDays?: number | undefined;
  /** Disk space for cached media from other servers (default: 1024). */
  readonly remoteMediaCache?: number | undefined;
  /** The features that may contact public hosts that users choose: push, previews, federation, or none. It does not affect pushServices, previewOrigins and federationOrigins (default: all three; with --demo, only push). */
  readonly internetAccess?: string | readonly string[] | undefined;
  /** Comma-separated origins that may call the API from a browser (CORS), such as https://app.example.org, or * for any origin. */
  readonly origins?: string | readonly string[] | undefined;
  /** URL at which users reach the site, such as https://example.org; set it when you use a reverse proxy. */
  readonly publicUrl?: string | undefined;
  /** SMTP server for outgoing email: smtp://USER:PASSWORD@HOST:587?from=ADDRESS; requires publicUrl (default: email is disabled). */
  readonly mail?: string | undefined;
  /** Key that encrypts stored secrets: 64 hexadecimal digits, the same on every gateway (default: site.key in the data directory; none in a cluster). */
  readonly siteKey?: string | undefined;
  /** URL to which gateways post the event feed (see docs/building/webhooks.md; default: no webhook). */
  readonly webhookUrl?: string | undefined;
  /** Secret that signs webhook requests: whsec_ followed by 24 to 64 random bytes in base64. To rotate it, list several, separated by commas. */
  readonly webhookSecret?: string | readonly string[] | undefined;
  /** Comma-separated event types that the webhook receives, such as post.created,post.deleted, or all (default: the previous value, or all). */
  readonly webhookTypes?: string | readonly string[] | undefined;
  /** Idle timeout of HTTP connections; make it longer than your load balancer's, such as 620 for Google Cloud (default 72). */
  readonly keepAlive?: number | undefined;
  /** How long a stopping gateway keeps serving while /readyz returns 503; use twice your load balancer's health check interval (default 0). */
  readonly stopDelay?: number | undefined;
  /** External streams that trackers can follow, as comma-separated NAME=ADDRESS entries. An address is a Bluesky Jetstream server (wss://…), a Mastodon server (https://TOKEN@HOST) or an NDJSON file. */
  readonly sources?: string | readonly string[] | undefined;
  /** How many days trackers store messages from external streams (default 30). */
  readonly keepDays?: number | undefined;
  /** Hourly rate limits per account: on, off, or comma-separated NAME=LIMIT/NEW_ACCOUNT_LIMIT entries (see docs/building/rate-limits.md). If neither this nor publicUrl is set, clients on this machine are exempt (default posts=300/60,mentions=600/120,unanswered=30/10,follows=400/100,messages=1200/300,uploads=1200/120,profile=300/150,commands=3600/1200,new-days=3). */
  readonly rates?: string | readonly string[] | undefined;
  /** Comma-separated handles of accounts that are suggested to new users. A handle that several accounts have had is ignored. */
  readonly suggest?: string | readonly string[] | undefined;
  /** Memory for this node's in-memory timelines. Older entries are read from PostgreSQL, and 0 disables this cache. A million users with 50 follows each need 300 MB plus their posts (default: an eighth of the available memory but at most a third of each gateway's heap limit, of which posts use up to 128 MB per core). */
  readonly timelineMemory?: number | undefined;
  /** Where images are stored: a directory, or an S3 bucket as https://KEY:SECRET@HOST/BUCKET?region=REGION (default: media in the data directory; none in a cluster). */
  readonly media?: string | undefined;
  /** Keep a continuous backup in a directory, or in an S3 bucket as https://KEY:SECRET@HOST/BUCKET?region=REGION. Put a URL in the variable, because other users of the machine can see flags. Use none to end the backup (default: the previous location, if any). */
  readonly backupTo?: string | undefined;
  /** How long the continuous backup keeps older full backups, and with them erased content (default 7). */
  readonly backupDays?: number | undefined;
  /** The ffmpeg program, with ffprobe next to it, or "off" to reject video and audio uploads (default: ffmpeg on PATH, or off with less than 700 MiB of memory). */
  readonly ffmpeg?: string | undefined;
  /** Base URL for image links, such as a CDN in front of the gateway (default: the public URL). */
  readonly mediaUrl?: string | undefined;
  /** JavaScript module that adds tables, GraphQL fields, feeds and a rule for posts; experimental (default: none). */
  readonly extension?: string | URL | undefined;
  /** Space for each user's images, videos and audio files (default: no limit). */
  readonly storageQuota?: number | undefined;
  /** Maximum number of orphaned images (whose posts are missing from the database) that one cleanup deletes (default 100). */
  readonly sweepMax?: number | undefined;
  /** Separate port for /metrics, /healthz and /readyz; also works on nodes without the gateway role (default: none). */
  readonly metricsPort?: number | undefined;
  /** External PostgreSQL database: postgresql://USER:PASSWORD@HOST:PORT/DATABASE (default: the embedded PostgreSQL). */
  readonly database?: string | undefined;
  /** Maximum number of connections from this node to PostgreSQL, at least 10. Several gateway processes need 12 plus 6 per gateway (default 16, or down to 10 with less than 2 GB of memory; with the embedded PostgreSQL, as many as cores needs). */
  readonly databaseConnections?: number | undefined;
  /** Comma-separated URLs of the NATS servers that connect the nodes and store a jetstream event log. */
  readonly nats?: string | readonly string[] | undefined;
  /** The sync_interval of your NATS servers, such as always or 10s. An erasure waits for its copy of the log to reach their disks (default 2m, as in NATS). */
  readonly natsSyncInterval?: string | undefined;
  /** File with the NKey seed for authenticating to NATS. */
  readonly natsNkey?: string | URL | undefined;
  /** CA certificate file for verifying the NATS servers (TLS). */
  readonly natsCa?: string | URL | undefined;
  /** Client certificate file for NATS (mutual TLS). */
  readonly natsCert?: string | URL | undefined;
  /** Private key file for natsCert. */
  readonly natsKey?: string | URL | undefined;
  /** EventStoreDB connection string, such as esdb://HOST:2113?tls=false. */
  readonly eventStoreDb?: string | undefined;
}
