export const backendLimits = {
  // ---- Server API
  /** Shortest server key, in characters. Wrong keys are not rate limited, so a key must be too long to guess. */
  serverKeyLengthMin: 32,
  /** Size of a user's id in a product that uses the server API. OpenID Connect has the same limit for subjects. */
  externalIdBytesMax: 255,
  /** Longest lifetime of a token from `createUserToken`. */
  userTokenMsMax: 24 * 3_600_000,
  /** Size of a user's data, as JSON without whitespace. Gateways keep it in memory for every author. */
  userDataBytesMax: 1024,

  // ---- Migration
  /** Rows in one request to `POST /migrate`. */
  migrationRowsMax: 1_000,
  /** Size of one request to `POST /migrate`. This is the default limit of nginx. */
  migrationBytesMax: 1024 * 1024,
  /** How far in the future a row's date can be, because clocks differ. */
  migrationClockSkewMs: 5 * 60_000,

  // ---- Post data and records
  /** Edits per post, for an edit that changes its data. An author who uses up the ordinary limit cannot prevent a correction. */
  dataEditsMax: 99,
  /** Size of the data of a post or a record, as JSON without whitespace. */
  dataBytesMax: 4 * 1024,
  /** Levels of objects and arrays in the data of a post or a record. A GeoJSON collection of multipolygons has eight. */
  dataDepthMax: 16,
  /** Records per user. Each takes 32 bytes in the user's actor. */
  recordsMax: 100_000,
  /** Characters in the name of a record collection. */
  recordCollectionLengthMax: 64,
  /** Size of a record's key in UTF-8. */
  recordKeyBytesMax: 512,

  // ---- Event feed
  /** Events per page of the event feed, unless the request sets `limit`. */
  feedPageSizeDefault: 100,
  /** Events per page of the event feed. */
  feedPageSizeMax: 5_000,
  /** Notifications per page of the notification feed. */
  notificationFeedPageSizeMax: 1_000,
  /** Size of the events in a page of the event feed. */
  feedPageBytesMax: 1024 * 1024,
  /** Commits after which a request to the event feed stops scanning, even if no event has matched. */
  feedScanCommitsMax: 20_000,
  /** Longest `wait` of a request to the event feed, in seconds. Many proxies close a connection that is silent for a minute. */
  feedWaitSecondsMax: 50,
  /** How long the event feed waits for the log to deliver existing commits. */
  feedReadTimeoutMs: 10_000,
  /** Open requests and subscriptions to the event feed, per gateway process. Each reads the log separately. */
  feedConsumersMax: 64,
  /** Users whose external ids the event feed caches. */
  feedCachedUsersMax: 50_000,

  // ---- Webhooks
  /** Events per webhook request. */
  webhookEventsMax: 100,
  /** Size of the events in a webhook request. Express accepts bodies of 100 kB by default. */
  webhookBytesMax: 64 * 1024,
  /** How long a webhook receiver has to respond. */
  webhookTimeoutMs: 30_000,
  /** Longest backoff for the webhook. It is short, because all later events are waiting. */
  webhookBackoffMsMax: 60_000,
  /** Longest `Retry-After` of a webhook receiver that is respected, and the pause after `410 Gone`. */
  webhookRetryAfterMsMax: 3_600_000,
  /** How long the other gateways wait before they take over the webhook from one that has crashed. */
  webhookLeaseMs: 5_000,
  /** How often the webhook's checkpoint is copied to the event log. If PostgreSQL is lost, the deliveries since then are repeated. */
  webhookRecordIntervalMs: 10 * 60_000,
  /** Secrets in `STARLING_WEBHOOK_SECRET`. Each adds a signature to every request. */
  webhookSecretsMax: 10,

  // ---- Extensions
  /** Length of an extension's name. It is part of a PostgreSQL schema name, which has at most 63 bytes. */
  extensionNameLengthMax: 24,
  /** Length of the name of an extension's table or column. */
  extensionIdentifierLengthMax: 48,
  /** Tables of an extension. */
  extensionTablesMax: 64,
  /** Columns that an extension declares for one table. */
  extensionColumnsMax: 100,
  /** Indexes that an extension declares for one table. */
  extensionIndexesMax: 16,
  /** Text in the columns of one index, for one row of an extension's table. PostgreSQL limits an index entry to 2,704 bytes. */
  extensionIndexedBytesMax: 2_000,
  /** Size of one row of an extension's table, as JSON. */
  extensionRowBytesMax: 65_536,
  /** Nesting depth of a value in an extension's `jsonb` column. */
  extensionJsonDepthMax: 64,
  /** Rows that one query of an extension can return. */
  extensionQueryRowsMax: 10_000,
  /** Timeout for a query of an extension. A query that has waited this long for a connection is not started. */
  extensionQueryTimeoutMs: 3_000,
  /** Running and waiting queries of an extension, per gateway. */
  extensionQueriesPendingMax: 10_000,
  /** Share of a gateway's connections for requests that an extension's queries can occupy, rounded up. */
  extensionConnectionShareMax: 0.3,
  /** How far an extension's tables can lag behind the core tables before queries on them fail. */
  extensionLagMaxMs: 2_000,
  /** How long a cluster keeps the tables of an extension version that no node updates. */
  extensionUnusedTablesMs: 600_000,
  /** Timeout for importing an extension module. */
  extensionImportTimeoutMs: 20_000,
  /** Timeout for one call of an extension's resolver or `beforePost` rule. It includes the wait for the extension's tables. */
  extensionCallTimeoutMs: 10_000,
  /** Items in a list that an extension's resolver returns. */
  extensionListLengthMax: 10_000,
} as const;
