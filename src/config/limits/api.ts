export const apiLimits = {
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
  /** Cost of the pairwise field comparisons during validation. */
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
  /** Sign-ups per IP address per window. This allows for a school behind one address. */
  registrationsPerAddressMax: 1_000,
  /** Uses per invitation. This bounds the harm of a leaked link. */
  invitationUsesMax: 2_000,
  /** Accounts that can be created with a staff member's link to a channel, unless the link has a limit of its own. */
  linkSignUpsDefault: 100,
  /** How long a setup link is valid. It is short because the link appears in the server's output, which is often stored. */
  setupLinkMs: 3_600_000,
  /** Days that an invitation can be valid. */
  invitationDaysMax: 365,
  /** Uses per invitation from a member who is not staff. A household or a table of friends fits. */
  memberInvitationUsesMax: 10,
  /** Days that such an invitation can be valid. */
  memberInvitationDaysMax: 30,
  /** Unexpired invitations of one such member. */
  memberInvitationsMax: 10,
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
  /** The longest delay before a gateway whose read models lag notices a change of a site setting, such as members-only. */
  siteSettingsPollMs: 1_000,
  /** Days for which a media URL of a members-only site stays the same. It then works for as long again, because apps store their timelines. */
  memberMediaUrlDays: 7,
  /** Announcements that have not ended. Every member receives all of them at once. */
  announcementsMax: 10,
  /** UTF-16 code units in an announcement, which appears above the home timeline. */
  announcementLengthMax: 2_000,
  /** The newest posts that the member directory reads to find recently active members. */
  directoryPostsMax: 2_000,
  /** Entries of the member directory that a Mastodon app can skip with `offset`. The database has to read each of them. */
  directoryOffsetMax: 10_000,
  /** Concurrent data exports per node. Each user can run one at a time. */
  exportsAtOnceMax: 32,
  /** Size of an archive that a member uploads. Videos make Twitter/X archives several gigabytes large. */
  ownImportBytesMax: 32 * 1024 ** 3,
  /** Size of a follow list that a member uploads. */
  ownImportListBytesMax: 8 * 1024 ** 2,
  /** Timeout for uploading an archive. */
  ownImportUploadMs: 6 * 3_600_000,
  /** Data that the upload of an archive must average each minute. A slower upload is ended, which frees its disk space. */
  ownImportMinuteBytesMin: 1024 ** 2,
  /** Timeout for parsing a member's archive. */
  ownImportReadMs: 15 * 60_000,
  /** Timeout for importing a member's archive. Uploading it again continues the import. */
  ownImportRunMs: 6 * 3_600_000,
  /** JavaScript heap of the process that reads a member's archive. */
  ownImportHeapBytesMax: 1024 ** 3,
  /** Members' queued and running imports per site, beyond which no upload starts. Each gateway process works on one at a time. */
  ownImportsAtOnceMax: 8,
  /** Concurrent uploads of archives per site. Each member can have one upload or import. */
  ownImportUploadsAtOnceMax: 200,
  /** Imports that a member can start per day. */
  ownImportsPerDayMax: 20,
  /** Skipped accounts that the report of a member's import names. */
  ownImportNamedAccountsMax: 500,
  /** Posts that a member can import per day, as a multiple of their hourly rate limit for posts. */
  ownImportPostsFactor: 500,
  /** Text that counts as one post toward the daily import limit. A longer post counts several times. */
  ownImportPostBytes: 2 * 1024,
  /** Images that a member can import per day, as a multiple of their hourly rate limit for uploads. */
  ownImportImagesFactor: 24,

  // ---- Subscriptions and WebSockets
  /** Missed entries that a resumed subscription can catch up on. With more, it fails with CURSOR_TOO_OLD. */
  resumeEntriesMax: 1_000,
  /** Unsent data per WebSocket. With more, the client counts as too slow. */
  subscriberBufferBytesMax: 1024 * 1024,
  /** Queued entries per subscription while the client is not reading. With more, it fails with CONSUMER_TOO_SLOW. */
  subscriberBufferEntriesMax: 1_000,
  /** Queued entries per subscription while the server resolves their fields. With more, it fails with CONSUMER_TOO_SLOW. */
  subscriberExecutionsWaitingMax: 10_000,
  /** Shortest interval of the `throughput` subscription. */
  throughputEveryMsMin: 100,
  /** Longest interval of the `throughput` subscription. */
  throughputEveryMsMax: 60_000,
  /** Seconds of throughput that a gateway keeps in memory for the dashboard's charts. */
  throughputHistorySeconds: 300,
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
  subscribeTokensMax: 300,
  /** Time for which `postStates` collects changes after an event, so that many likes cause few events. */
  postStatesIntervalMs: 1_000,
  /** Events that a gateway sends each second for changes in `postStates`. Each needs queries, so further subscribers wait their turn. */
  postStateEventsPerSecondMax: 500,
  /** Time for a new WebSocket to send `connection_init`. */
  connectionInitMs: 5_000,
  /** Time for a WebSocket to respond to a ping. */
  socketPingMs: 15_000,
} as const;
