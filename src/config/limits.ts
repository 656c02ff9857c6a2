/**
 * The limits that users and operators can run into. Tuning constants are in the files that use them.
 *
 * docs/reference/limits.md is generated from this file: the first sentence of each comment names the limit, and the rest are its notes.
 */
export const limits = {
  // ---- User content
  /** Characters in a handle. This fits every client and a NATS subject. */
  handleLengthMax: 30,
  /** Graphemes in a post. A link counts as at most 23. */
  postGraphemesMax: 500,
  /**
   * Size of a post in UTF-8, with its links in full. A grapheme can contain any number of combining marks, so texts also have a byte
   * limit.
   */
  postBytesMax: 8 * 1024,
  /**
   * Size of a post imported from a personal archive. No grapheme limit applies, because the longest tweets have 25,000 characters of up to
   * four bytes.
   */
  historyPostBytesMax: 128 * 1024,
  /** Muted words per user. */
  mutedWordsMax: 200,
  /** Characters in a muted word, filter title or filter keyword. */
  mutedWordLengthMax: 100,
  /** Filters per user. */
  filtersMax: 400,
  /** Keywords in all of a user's filters. Every post that the user reads is compared with each keyword. */
  filterKeywordsMax: 400,
  /** Followed hashtags per user. */
  followedTagsMax: 100,
  /** Private notes per user. */
  privateNotesMax: 10_000,
  /** Graphemes in a private note. This matches Mastodon. */
  privateNoteGraphemesMax: 2_000,
  /** Size of a private note in UTF-8. */
  privateNoteBytesMax: 32 * 1024,
  /** Lists per user. */
  listsMax: 50,
  /** Members per list. */
  listMembersMax: 500,
  /** Characters in a list title. */
  listTitleLengthMax: 100,
  /** Edits per post. */
  editsMax: 50,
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
  /** Options per poll. */
  pollOptionsMax: 4,
  /** Graphemes in a poll option. */
  pollOptionGraphemesMax: 50,
  /** Graphemes in a direct message. The byte limit is the same as for a post. */
  messageGraphemesMax: 2_000,
  /** Participants in a conversation, including the user who started it. */
  conversationPeopleMax: 8,
  /** Pinned posts per user. */
  pinsMax: 5,
  /** Thread participants who are notified about a reply. The parent post's author and mentioned users do not count. */
  addresseesMax: 20,
  /**
   * Recent replies that are searched to determine whether the viewer takes part in a thread. This bounds the cost for very long threads.
   */
  participationRepliesMax: 500,
  /** Graphemes in a display name. */
  nameGraphemesMax: 50,
  /** Size of a display name in UTF-8. */
  nameBytesMax: 1_024,
  /** Graphemes in a bio. */
  bioGraphemesMax: 500,
  /** Size of a bio in UTF-8. */
  bioBytesMax: 8 * 1024,
  /** Graphemes in the reason for a report. */
  reportReasonGraphemesMax: 500,
  /** Size of the reason for a report in UTF-8. */
  reportReasonBytesMax: 8 * 1024,
  /** Graphemes in a moderator's explanation, a staff note or an appeal. */
  moderationWordsGraphemesMax: 1_000,
  /** Size of a moderator's explanation, a staff note or an appeal in UTF-8. */
  moderationWordsBytesMax: 16 * 1024,
  /** Reports that one moderation decision closes. The decision's event lists each of them. */
  reportsPerDecisionMax: 1_000,
  /** Hours that a temporary limit or suspension can last. */
  measureHoursMax: 366 * 24,
  /** Minimum characters in a password. Argon2id cannot make a shorter one safe. */
  passwordLengthMin: 8,
  /** Maximum characters in a password. This bounds the cost of hashing. */
  passwordLengthMax: 256,
  /** Characters in a search query. Each word needs a lookup. */
  searchLengthMax: 200,
  /** Characters in a `commandId`. */
  commandIdLengthMax: 100,
  /** Characters in a request's `extensions.commandId`, from which the ids of its mutations are derived. */
  requestCommandIdLengthMax: 90,
  /** Running trackers per user. Each one adds work for every incoming message. */
  trackersPerUserMax: 100,

  // ---- Email
  /** Emails of one kind per account per hour. */
  mailsPerAccountMax: 3,
  /** Email requests per IP network, and confirmation emails per recipient, per hour. A school may share both a network and a mailbox. */
  mailsPerClientMax: 100,
  /** How long delivery is retried for an email without a secret link. */
  mailKeptMs: 2 * 24 * 3_600_000,
  /** Lifetime of an emailed password reset link. The text of the email also states it. */
  resetLinkMs: 3_600_000,
  /** Lifetime of a password reset link that an operator creates. The command's output also states it. */
  operatorLinkMs: 24 * 3_600_000,
  /** Lifetime of an email confirmation link. The text of the email also states it. */
  confirmLinkMs: 24 * 3_600_000,
  /** Lifetime of the link that undoes a change of email address. The text of the email also states it. */
  undoLinkMs: 7 * 24 * 3_600_000,
  /**
   * How long an email address must have been confirmed to receive an undo link. Someone with brief access to an account must not gain a
   * way back in.
   */
  undoAddressAgeMs: 24 * 3_600_000,

  // ---- Images
  /** Images per post. */
  mediaPerPostMax: 4,
  /** Graphemes in alt text. */
  mediaDescriptionGraphemesMax: 1_500,
  /** Size of alt text in UTF-8. */
  mediaDescriptionBytesMax: 8 * 1024,
  /** Size of an uploaded file. */
  mediaBytesMax: 16 * 1024 * 1024,
  /** Pixels in an uploaded image. */
  mediaPixelsMax: 70_000_000,
  /** Pixels in a progressive image. The decoder holds the whole image in memory. */
  mediaProgressivePixelsMax: 34_000_000,
  /** Pixels in an AVIF image. The decoder holds the whole image in memory. */
  mediaAvifPixelsMax: 25_000_000,
  /** Frames in an animation. */
  mediaFramesMax: 500,
  /** Pixels in all frames of an animation. */
  mediaFramePixelsMax: 48_000_000,
  /** Pixels in a stored image. Larger images are scaled down by area, so that tall screenshots stay readable. */
  mediaPixelsKept: 3_840 * 2_160,
  /** Images queued for decoding per gateway. */
  mediaWaitingMax: 32,
  /** Timeout for decoding one image. */
  mediaDecodeMs: 90_000,
  /** Inactivity timeout for an S3 request. */
  mediaStoreMs: 15_000,
  /** How long a failed S3 request is retried while a user waits. */
  mediaStoreRetryMs: 3_000,
  /** How long a failed S3 request is retried in a job, such as a backup. */
  mediaStoreJobRetryMs: 120_000,
  /** Disk space that uploads must leave free. The event log may be on the same disk. */
  mediaFreeBytesMin: 256 * 1024 * 1024,
  /** Disk space that a backup must leave free for the data directory. The event log and PostgreSQL must be able to grow. */
  backupFreeBytesMin: 256 * 1024 * 1024,
  /** Timeout for an upload. This allows for slow mobile connections. */
  uploadTimeoutMs: 10 * 60_000,
  /** Concurrent uploads per node. */
  uploadsAtOnceMax: 256,
  /** Concurrent uploads per user. */
  uploadsAtOncePerUserMax: 8,
  /** Unused uploads per user. */
  uploadsUnusedMax: 100,
  /** Lifetime of an unused upload. */
  uploadLeaseMs: 24 * 3_600_000,
  /**
   * Images that belong to unknown posts and that one cleanup run may delete, or 1% of all images. A larger number suggests that posts were
   * lost. `--sweep-max` changes this limit.
   */
  sweepDoubtfulMax: 100,

  // ---- Event log
  /** Events per commit. The event's index must fit in ten bits (see `events/position.ts`). */
  eventsPerCommitMax: 1024,
  /** Size of an encoded commit. A NATS message holds 1 MiB, including headers. */
  commitBytesMax: 512 * 1024,
  /** Appends queued for the disk. Further appends are rejected, so that the queue cannot exhaust memory. */
  appendsWaitingMax: 65_536,
  /** Space reserved in a JetStream message for the subject and the fencing header. */
  jetStreamHeaderBytes: 1_024,

  // ---- Actors
  /** Commands in an actor's mailbox. Further commands fail with OVERLOADED, because they would time out anyway. */
  mailboxSizeMax: 256,
  /** Recent command ids that an actor always remembers for idempotency, whatever their age. */
  rememberedCommandsMin: 256,
  /** How long an actor remembers a command id. A client may retry after a night offline. */
  rememberedCommandsMs: 24 * 3_600_000,
  /** Maximum command ids that an actor remembers. They take 16 MB plus an index, and cover eleven commands per second for a whole day. */
  rememberedCommandsMax: 1_000_000,
  /** Queued and running commands per node. This bounds the total memory of the mailboxes. */
  commandsPerNodeMax: 65_536,
  /** Actors in memory per node. An idle actor takes about 2 KB. */
  activeActorsMax: 50_000,

  // ---- Cluster and commands
  /**
   * Time without a heartbeat after which a node is considered dead. This tolerates three lost heartbeats, and still allows failover within
   * two seconds.
   */
  memberSilentMs: 1_500,
  /** Nodes per cluster. Additional nodes would get no shard. */
  membersMax: 256,
  /** Timeout for a command, including retries. Many clients give up after ten seconds, and should get a response before then. */
  commandDeadlineMs: 9_000,
  /** Commands for one user in one batch. An import's batches share one message and one disk sync, and must fit in a mailbox. */
  commandsTogetherMax: 64,

  // ---- PostgreSQL
  /** Default number of PostgreSQL connections per process. `--database-connections` changes it. */
  databaseConnections: 16,
  /** Minimum value of `--database-connections`. A replay needs four connections in addition to those for requests. */
  databaseConnectionsMin: 10,

  // ---- API requests
  /** Maximum page size. */
  pageSizeMax: 100,
  /** Default page size. */
  pageSizeDefault: 20,
  /** How long a query with `atLeast` waits for the read models. */
  caughtUpTimeoutMs: 5_000,
  /** Depth of a GraphQL document. This allows a connection nested in another connection. */
  queryDepthMax: 12,
  /** Complexity of a GraphQL operation. Each field is multiplied by the sizes of the pages that contain it. */
  queryComplexityMax: 20_000,
  /** Complexity charged for a connection. Each page needs a database query. */
  connectionComplexity: 50,
  /** Complexity charged for a full introspection. The response is large, so only a few fit in one request. */
  introspectionComplexity: 5_000,
  /** Aliases in a GraphQL document. Aliases multiply the work that a document causes. */
  queryAliasesMax: 30,
  /**
   * Tokens in a GraphQL document. This is six times an introspection query. Validation compares fields in pairs, so it takes quadratic
   * time.
   */
  queryTokensMax: 1_000,
  /** Cost of the pairwise field comparisons during validation. This allows the same field about 700 times in one selection. */
  queryComparisonMax: 500_000,
  /** Size of a GraphQL document. */
  queryBytesMax: 32 * 1024,
  /** Size of an HTTP request body or a WebSocket message. This fits the longest post together with a large document. */
  bodyBytesMax: 128 * 1024,
  /**
   * Values in a form, in a JSON body for the Mastodon API, or in the variables of a GraphQL operation. Each takes time to parse; the
   * largest filter has about 1,600.
   */
  requestFieldsMax: 2_500,
  /** Fields in one GraphQL input object, including nested objects. No input type has this many. A `JSON` value can have more. */
  inputObjectFieldsMax: 100,
  /** Levels of objects and lists in a GraphQL variable. This keeps a `JSON` value from overflowing the stack of the code that reads it. */
  variableDepthMax: 64,
  /** Operations in a batched request. */
  batchSizeMax: 10,

  // ---- HTTP connections
  /** How long a stopping gateway waits for requests in flight. */
  drainMs: 10_000,
  /**
   * How long a request can be queued at an overloaded gateway. It is then rejected with a time to retry, because many clients will have
   * given up.
   */
  requestWaitMs: 1_000,
  /** Connections per node, including WebSockets. Further connections are closed immediately, before they use more memory. */
  connectionsMax: 30_000,
  /** Timeout for receiving the headers of a request. */
  headersTimeoutMs: 10_000,
  /** Timeout for receiving a whole request. */
  requestTimeoutMs: 30_000,
  /** Idle timeout of a keep-alive connection. `--keep-alive` changes it. */
  keepAliveTimeoutMs: 72_000,
  /**
   * Inactivity timeout of an HTTP connection. Without it, an unread response would stay in memory forever. No request should take this
   * long.
   */
  connectionSilentMs: 120_000,

  // ---- Authentication and apps
  /** Shortest server key, in characters. Wrong keys are not rate limited, so a key must be too long to guess. */
  serverKeyLengthMin: 32,
  /** Size of a user's id in a product that uses the server API. OpenID Connect has the same limit for subjects. */
  externalIdBytesMax: 255,
  /** Longest lifetime of a token from `createUserToken`. */
  userTokenMsMax: 24 * 3_600_000,
  /** Lifetime of a session. */
  sessionMs: 30 * 24 * 3_600_000,
  /** Concurrent password hashes per gateway. Each takes 19 MiB and one core. */
  passwordHashesConcurrent: 2,
  /** Queued password hashes per gateway. */
  passwordHashesWaitingMax: 128,
  /** Time after a login or reauthentication in which a session can change login methods or delete the account. */
  proofMs: 10 * 60_000,
  /** Passkeys per account. */
  passkeysMax: 20,
  /** Lifetime of a login link for another device. */
  logInLinkMs: 5 * 60_000,
  /** Time to complete a login with a passkey or the identity provider. */
  challengeMs: 15 * 60_000,
  /**
   * Unfinished logins per IP address. Passkeys and the identity provider are counted separately. Each view of the login page starts one.
   */
  challengesPerAddressMax: 2_000,
  /**
   * Logins that one anonymous GraphQL operation can start. This allows one per method, so that aliases cannot use up the limit of a shared
   * IP address.
   */
  challengesPerOperationMax: 2,
  /** Unused login links, OAuth authorization codes and other challenges per user. */
  challengesPerUserMax: 200,
  /** Maximum age of the login at the identity provider when a user reauthenticates through it (`max_age`). */
  providerAuthenticationAgeMs: 5 * 60_000,
  /** Lifetime of an OAuth authorization code. */
  appCodeMs: 10 * 60_000,
  /** App registrations and app-only tokens per IP address per rate limit window. */
  appsPerAddressMax: 100,
  /** Time after which an app that no user has authorized, or an app-only token, counts as idle. */
  appIdleMs: 7 * 24 * 3_600_000,
  /** Idle apps, and idle app-only tokens, that are retained. Clients cache them, so only the oldest are deleted. */
  idleAppsMax: 1_000,
  /** Characters in an app's name. */
  appNameLengthMax: 60,
  /** Characters in all of an app's URLs. */
  appAddressesLengthMax: 2_000,

  // ---- Abuse prevention and registration
  /** Length of the rate limit window for logins, sign-ups, app registrations and reports. */
  logInWindowMs: 15 * 60_000,
  /** Failed logins to one account from one IP address per window. */
  logInAttemptsPerHandleMax: 10,
  /** Failed logins to one account from all IP addresses per window. This is higher, so that it takes many addresses to lock a user out. */
  logInAttemptsPerHandleAnywhereMax: 100,
  /** Failed logins from one IP address per window. */
  logInAttemptsPerAddressMax: 100,
  /** Reports per user per window. A user can report a dozen spam accounts, but cannot flood the moderators. */
  reportsPerUserMax: 30,
  /**
   * Recent commits that the first start reads to detect data from before rate limits existed. Reading a whole large log would delay the
   * start.
   */
  upgradeScanCommits: 20_000,
  /** Sign-ups per IP address per window. This allows for a school behind one address. */
  registrationsPerAddressMax: 1_000,
  /** Uses per invitation. This bounds the harm of a leaked link. */
  invitationUsesMax: 2_000,
  /** Days that an invitation can be valid. */
  invitationDaysMax: 365,
  /** Pending applications per IP address. Two school classes fit, and larger groups can use an invitation. */
  applicationsPerAddressMax: 60,
  /** How long a pending application reserves its handle. */
  applicationMs: 7 * 24 * 3_600_000,
  /** How long a rejected application is remembered. */
  refusalMs: 90 * 24 * 3_600_000,

  // ---- Site information and exports
  /** Characters in the site's name. */
  siteNameLengthMax: 60,
  /** Characters in a short site text, such as a rule, or in an applicant's reason for joining. */
  siteTextLengthMax: 500,
  /** Characters in the privacy policy. All site texts must fit in one request. */
  sitePrivacyLengthMax: 20_000,
  /** Site rules. */
  siteRulesMax: 30,
  /** Concurrent data exports per node. Each user can run one at a time. */
  exportsAtOnceMax: 32,

  // ---- Subscriptions and WebSockets
  /** Missed entries that a resumed subscription can catch up on. With more, it fails with CURSOR_TOO_OLD. */
  resumeEntriesMax: 1_000,
  /** Unsent data per WebSocket. With more, the client counts as too slow. */
  subscriberBufferBytesMax: 1024 * 1024,
  /** Queued entries per subscription while the client is not reading. With more, it fails with CONSUMER_TOO_SLOW. */
  subscriberBufferEntriesMax: 1_000,
  /** Queued entries per subscription while the server resolves their fields. With more, it fails with CONSUMER_TOO_SLOW. */
  subscriberExecutionsWaitingMax: 10_000,
  /** Events per page of the event feed, unless the request sets `limit`. */
  feedPageSizeDefault: 100,
  /** Events per page of the event feed. */
  feedPageSizeMax: 1_000,
  /** Size of the events in a page of the event feed. */
  feedPageBytesMax: 1024 * 1024,
  /** Commits after which a request to the event feed stops scanning, even if no event has matched. */
  feedScanCommitsMax: 20_000,
  /** Longest `wait` of a request to the event feed. Many proxies close a connection that is silent for a minute. */
  feedWaitSecondsMax: 50,
  /** How long the event feed waits for the log to deliver existing commits. */
  feedReadTimeoutMs: 10_000,
  /** Open requests and subscriptions to the event feed, per gateway process. Each reads the log separately. */
  feedConsumersMax: 64,
  /** Users whose external ids the event feed caches. */
  feedCachedUsersMax: 50_000,
  /** Shortest interval of the `throughput` subscription. */
  throughputEveryMsMin: 100,
  /** Longest interval of the `throughput` subscription. */
  throughputEveryMsMax: 60_000,
  /** Subscriptions per WebSocket. */
  subscriptionsPerSocketMax: 50,
  /** WebSockets per node. */
  socketsMax: 20_000,
  /** GraphQL WebSockets per user per node. A load test with one token fits, but one user cannot take all connections. */
  socketsPerUserMax: 5_000,
  /**
   * Mastodon streaming connections per user per node. WebSockets and server-sent events are counted separately. An app opens at most one
   * per column.
   */
  appStreamsPerUserMax: 100,
  /**
   * Fragments per WebSocket message, and network chunks per fragment. Each takes about 250 bytes until the message is complete, however
   * short it is.
   */
  messagePartsMax: 1_024,
  /** Size of a subscribe message. It stays in memory for the lifetime of the subscription. */
  subscribeBytesMax: 16 * 1024,
  /** Tokens in a subscription document. The parsed document stays in memory, at about 260 bytes per token. */
  subscribeTokensMax: 250,
  /** Time for a new WebSocket to send `connection_init`. */
  connectionInitMs: 5_000,
  /** Time for a WebSocket to respond to a ping. */
  socketPingMs: 15_000,

  // ---- External services
  /** How long a dependency's last failure counts as a problem. This is longer than the backoff for email. */
  dependencyProblemMs: 15 * 60_000,
  /** How long a dependency's last failure remains a warning. An operator who checks once a day will see it. */
  dependencyWarningMs: 24 * 3_600_000,
  /** Dependency failures that `status` lists. Users choose their push services, so there can be many. */
  dependencyFailuresShownMax: 20,
  /** Characters shown of the reason for a failure. A push service can return any text. */
  dependencyReasonLengthMax: 400,
  /** Initial backoff after a failed delivery. It doubles with each failure. */
  deliveryBackoffMsMin: 1_000,
  /** Maximum backoff for email. It is short because users wait for their links. */
  mailBackoffMsMax: 5 * 60_000,
  /** Maximum backoff for Web Push. */
  pushBackoffMsMax: 3_600_000,
  /** Longest `Retry-After` that is respected. One wrong header must not disable a destination permanently. */
  deliveryRetryAfterMsMax: 24 * 3_600_000,
  /** How long a destination's failures are remembered after the latest one. Some users are rarely notified. */
  deliveryFailuresKeptMs: 30 * 24 * 3_600_000,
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
  /** Users for whom a push service must fail, with no success in between, before an alert is raised. Single devices fail all the time. */
  pushOutageUsersMin: 3,
  /** Consecutive rejections after which a Web Push subscription is deleted. */
  pushFailuresMax: 5,
  /** How long a failing Web Push subscription is retained during an outage of its service. */
  pushFailingMsMax: 7 * 24 * 3_600_000,

  // ---- Readiness
  /** Commits that a read model can lag behind before the node is no longer ready. At full load, this is only a moment. */
  readyLagCommitsMax: 5_000,
  /** How long a lagging read model can stall before the node is no longer ready. This leaves time to restart the projection node. */
  readyStillMs: 30_000,

  // ---- Command line
  /** Default number of concurrent commands in an import. */
  importInFlightDefault: 64,
  /** Maximum number of concurrent commands in an import. More would not be faster. */
  importInFlightMax: 1_024,
  /** Users per import. They must fit in one process's memory. Split a larger import into several files. */
  importUsersMax: 5_000_000,
  /** Posts per import. A JavaScript Map holds at most 16 million entries. */
  importPostsMax: 10_000_000,
  /** Posts in a file that is sorted newest first. They are held in memory to reverse the order. */
  importNewestFirstMax: 1_000_000,
  /** Size of a line in an import file. A longer line indicates the wrong format. */
  importLineBytesMax: 1024 * 1024,
  /** Size of one post or user in a JSON file. A larger record indicates the wrong format, and could exhaust memory. */
  importRecordBytesMax: 4 * 1024 * 1024,
  /** Size of an imported ZIP, compressed or uncompressed. Videos make archives large, but are never read. */
  importZipBytesMax: 64 * 1024 ** 3,
  /** Files in an imported ZIP. The file list is held in memory. */
  importZipFilesMax: 250_000,
  /** Size of the file names and metadata in an imported ZIP. */
  importZipDirectoryBytesMax: 64 * 1024 * 1024,
  /** Compression ratio of a ZIP or of a file in it. ZIP bombs reach 1,000. */
  importZipRatioMax: 200,
  /** Uncompressed size up to which any compression ratio is accepted. */
  importZipRatioFromBytes: 16 * 1024 * 1024,
  /** Estimated memory for sorting the posts and messages of the archives in one import. */
  importArchiveMemoryBytesMax: 1024 ** 3,
  /** Fraction of the JavaScript heap for sorting archives. The node needs the rest to serve requests. */
  importArchiveHeapShareMax: 0.25,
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
  /** Users whose home timelines `verify` checks by default. */
  verifyUsersDefault: 500,
  /** Entries that `verify` checks per home timeline. Some users have tens of thousands. */
  verifyEntriesPerUserMax: 1_000,
  /** Records in a `verify --pushes` file. They are held in memory. */
  verifyRecordsMax: 5_000_000,
  /** Spans that a gateway records for one request. Further spans are omitted. */
  tracingSpansPerRequestMax: 1_000,
  /** Spans that a process queues for the collector, unless `OTEL_BSP_MAX_QUEUE_SIZE` is set. Further spans are dropped. */
  tracingQueuedSpansDefault: 8_192,
  /** Spans in one request to the collector, unless `OTEL_BSP_MAX_EXPORT_BATCH_SIZE` is set. */
  tracingBatchSpansDefault: 512,
  /** Traced commits that a projection can fall behind and still add its span to their traces. */
  tracingCommitsMax: 10_000,
  /** How long a stopping process waits for the collector to accept its last spans. */
  tracingFlushMs: 2_000,
  /** Timeout for a graceful shutdown. */
  stopTimeoutMs: 20_000,
  /** Nodes per role in `starling cluster`. One machine does not have the cores for more. */
  clusterNodesMax: 16,
} as const;
