/** The limits that users and operators meet, with units and reasons. docs/reference/limits.md is made of them. Tuning constants are in the files that use them. */
export const limits = {
  // ---- what users write
  /** Characters of a handle: fits every client and a subject of NATS. */
  handleLengthMax: 30,
  /** Graphemes of a post: what a reader counts as characters. A link counts as at most 23. */
  postGraphemesMax: 500,
  /** Bytes of a post as UTF-8, with its links in full: 500 graphemes of many combining marks must not become a megabyte. */
  postBytesMax: 8 * 1024,
  /** Bytes of a post imported from a personal archive, which has no limit in graphemes: the longest tweets have 25,000 characters of up to four bytes. */
  historyPostBytesMax: 128 * 1024,
  /** Words that a user may mute. */
  mutedWordsMax: 200,
  /** Characters of a muted word, and of the title or a keyword of a filter. */
  mutedWordLengthMax: 100,
  /** Filters of a user, and the keywords of all of them together: every post that the user reads is compared with each keyword. */
  filtersMax: 400,
  filterKeywordsMax: 400,
  /** Hashtags that a user may follow. */
  followedTagsMax: 100,
  /** Private notes that a user can keep about other users. */
  privateNotesMax: 10_000,
  /** Graphemes of a private note, and its bytes as UTF-8: the length is Mastodon's, and one grapheme can have any number of bytes. */
  privateNoteGraphemesMax: 2_000,
  privateNoteBytesMax: 32 * 1024,
  /** Lists of a user. */
  listsMax: 50,
  /** People in a list. */
  listMembersMax: 500,
  /** Characters of the title of a list. */
  listTitleLengthMax: 100,
  /** Edits of one post. */
  editsMax: 50,
  /** Options of a poll. */
  pollOptionsMax: 4,
  /** Graphemes of one option. */
  pollOptionGraphemesMax: 50,
  /** Graphemes of a message. Its bytes are limited as those of a post. */
  messageGraphemesMax: 2_000,
  /** People in a conversation of messages, with who began it. */
  conversationPeopleMax: 8,
  /** Posts that a user may pin. */
  pinsMax: 5,
  /** People who are told of an answer because they are in the talk, besides those whom it answers or mentions. */
  addresseesMax: 20,
  /** Newest replies of a thread that are searched to find out whether the viewer takes part. This bounds the cost for very long threads. */
  participationRepliesMax: 500,
  /** Graphemes of a display name. */
  nameGraphemesMax: 50,
  /** Bytes of a display name as UTF-8: 50 graphemes of many combining marks must not become a page. */
  nameBytesMax: 1_024,
  /** Graphemes of a bio, and its bytes as UTF-8: as for a post. */
  bioGraphemesMax: 500,
  bioBytesMax: 8 * 1024,
  /** Graphemes of the reason of a report, and its bytes as UTF-8: as for a post. */
  reportReasonGraphemesMax: 500,
  reportReasonBytesMax: 8 * 1024,
  /** Graphemes of a moderator's words, a note or an appeal, and their bytes as UTF-8. */
  moderationWordsGraphemesMax: 1_000,
  moderationWordsBytesMax: 16 * 1024,
  /** Reports that one decision closes: its event names each. */
  reportsPerDecisionMax: 1_000,
  /** Hours of a limit or suspension that has an end. */
  measureHoursMax: 366 * 24,
  /** Characters of a password, from and to: the least that argon2id can make safe, the most that one hash should have to read. */
  passwordLengthMin: 8,
  passwordLengthMax: 256,
  /** Characters of a search: a sentence fits, and each of its words is looked up. */
  searchLengthMax: 200,
  /** Characters of a command id that a client chooses. */
  commandIdLengthMax: 100,

  /** Trackers of one user that run: each costs a little with every message. */
  trackersPerUserMax: 100,

  // ---- mail
  /** Mails of one kind that can be asked for in an hour, for one account. */
  mailsPerAccountMax: 3,
  /** The same from one network, and confirmations to one mailbox: a school shares both. */
  mailsPerClientMax: 100,
  /** How long a mail without a secret link is tried. */
  mailKeptMs: 2 * 24 * 3_600_000,
  /** How long links are good. Mails and commands say it in words. */
  resetLinkMs: 3_600_000,
  operatorLinkMs: 24 * 3_600_000,
  confirmLinkMs: 24 * 3_600_000,
  undoLinkMs: 7 * 24 * 3_600_000,
  /** How long an email address must have been confirmed to get an undo link: brief access to an account must not leave a key to it. */
  undoAddressAgeMs: 24 * 3_600_000,

  // ---- pictures
  /** Pictures of a post. */
  mediaPerPostMax: 4,
  /** Graphemes of a description, and its bytes as UTF-8. */
  mediaDescriptionGraphemesMax: 1_500,
  mediaDescriptionBytesMax: 8 * 1024,
  /** Bytes of a file that is sent. */
  mediaBytesMax: 16 * 1024 * 1024,
  /** Its pixels; fewer for AVIF and progressive files, which are in memory as a whole. */
  mediaPixelsMax: 70_000_000,
  mediaProgressivePixelsMax: 34_000_000,
  mediaAvifPixelsMax: 25_000_000,
  /** Frames of an animation, and the pixels of all of them. */
  mediaFramesMax: 500,
  mediaFramePixelsMax: 48_000_000,
  /** Pixels that are kept: an area, so that tall screenshots stay readable. */
  mediaPixelsKept: 3_840 * 2_160,
  /** Pictures that wait for the decoder of a gateway, and how long it may take for one. */
  mediaWaitingMax: 32,
  mediaDecodeMs: 90_000,
  /** How long S3 may be silent, before or during a response. */
  mediaStoreMs: 15_000,
  /** How long a failed S3 request is retried while a user waits, and in a job such as a backup. */
  mediaStoreRetryMs: 3_000,
  mediaStoreJobRetryMs: 120_000,
  /** Bytes that pictures leave free on their disk: the log may be there too. */
  mediaFreeBytesMin: 256 * 1024 * 1024,
  /** Bytes that a backup leaves free on the disk of the data directory: the log and PostgreSQL must be able to grow. */
  backupFreeBytesMin: 256 * 1024 * 1024,
  /** How long a slow phone may take to send a picture. */
  uploadTimeoutMs: 10 * 60_000,
  /** Uploads under way at one node, and those of one user. */
  uploadsAtOnceMax: 256,
  uploadsAtOncePerUserMax: 8,
  /** Unused uploads of one user, and how long each is kept. */
  uploadsUnusedMax: 100,
  uploadLeaseMs: 24 * 3_600_000,
  /** Pictures of unknown posts that one sweep deletes, or 1 % of all: more look like lost posts. */
  sweepDoubtfulMax: 100,

  // ---- event log
  /** Events of one commit: the index must fit the ten bits it has inside a place (see `events/position.ts`). */
  eventsPerCommitMax: 1024,
  /** Encoded bytes of one commit: a message of NATS holds 1 MiB with its headers. */
  commitBytesMax: 512 * 1024,
  /** Appends that wait for the disk: beyond it the log says so instead of growing. */
  appendsWaitingMax: 65_536,
  /** Bytes of a message besides the commit: subject and fence. */
  jetStreamHeaderBytes: 1_024,

  // ---- actors
  /** Commands that wait for one actor: beyond it the answer is OVERLOADED, since waiting longer than a time-out helps nobody. */
  mailboxSizeMax: 256,
  /** Commands that an actor remembers whatever their age. */
  rememberedCommandsMin: 256,
  /** How long an actor remembers a command at the least: a client may retry after a night without network. */
  rememberedCommandsMs: 24 * 3_600_000,
  /** Commands that an actor remembers at the most, 16 MB and an index: eleven a second for a whole day, which no person does. */
  rememberedCommandsMax: 1_000_000,
  /** Commands that wait or run on one node: bounds the memory of all mailboxes together. */
  commandsPerNodeMax: 65_536,
  /** Actors in memory: about 2 KB each at rest. */
  activeActorsMax: 50_000,

  // ---- cluster
  /** Silence after which a node is held dead: three heartbeats may be lost, and a dead node is still replaced within two seconds. */
  memberSilentMs: 1_500,
  /** Nodes of one cluster: with more, some would have no shard. */
  membersMax: 256,

  // ---- transport and commands
  /** How long a command may take, with all its retries: many clients give up after ten seconds, and shall hear before that what is known. */
  commandDeadlineMs: 9_000,
  /** Commands of one user in one message: an import sends many at once, which share its cost and one sync; they fit into a mailbox. */
  commandsTogetherMax: 64,

  // ---- projections

  /** Connections of one process to PostgreSQL, unless `--database-connections` says otherwise, and the fewest that may be set: a replay needs four beside those of requests. */
  databaseConnections: 16,
  databaseConnectionsMin: 10,

  // ---- gateway
  /** Entries of a page, and how many when the client does not say. */
  pageSizeMax: 100,
  pageSizeDefault: 20,
  /** How long a query with `atLeast` waits for the read models. */
  caughtUpTimeoutMs: 5_000,
  /** Depth of a GraphQL document: `homeTimeline { edges { node { author { posts { edges { node { text` fits. */
  queryDepthMax: 12,
  /** Fields times the size of the pages they stand in; a connection counts as many fields, since each page of it is a statement to the database. */
  queryComplexityMax: 20_000,
  connectionComplexity: 50,
  /** A look at the whole schema, 50 KB as tools ask for it: some of them fit into a request, not thirty. */
  introspectionComplexity: 5_000,
  /** Fields of a document that get another name: they multiply what one document asks for. */
  queryAliasesMax: 30,
  /** Tokens of a document: six times those of a full introspection. Validation compares the fields of a selection in pairs, so that its time grows with the square. */
  queryTokensMax: 1_000,
  /** What the comparison of fields in pairs may cost. GraphQL itself sets it: the same field fits into an object 700 times. */
  queryComparisonMax: 500_000,
  /** Bytes of a document. */
  queryBytesMax: 32 * 1024,
  /** Bytes of an HTTP body, and of a WebSocket message: a post of 500 graphemes and a large document fit. */
  bodyBytesMax: 128 * 1024,
  /** Values in a form, in a JSON body for the Mastodon API, or in the variables of a GraphQL operation. Each takes time to parse; the largest filter has about 1,600. */
  requestFieldsMax: 2_500,
  /** Fields of one input object in those variables, including nested objects: more than any input type has. */
  inputObjectFieldsMax: 100,
  /** Operations of one batched request. */
  batchSizeMax: 10,
  /** How long requests that run may take to finish when the gateway closes. */
  drainMs: 10_000,
  /** How long a request may wait for an overloaded gateway to begin with it. Many clients have given up by then, and the others learn when to come back. */
  requestWaitMs: 1_000,
  /** Connections of one node, WebSockets among them: beyond it new ones are closed at once, before they cost more memory. */
  connectionsMax: 30_000,
  /** How long an HTTP client may take to send the headers of a request, and all of it, and how long a keep-alive connection may rest. */
  headersTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  keepAliveTimeoutMs: 72_000,
  /** How long nothing may move on an HTTP connection: whoever does not read an answer would keep it in memory for ever. Longer than a request should ever take. */
  connectionSilentMs: 120_000,
  /** How long a session lasts. */
  sessionMs: 30 * 24 * 3_600_000,
  /** Passwords hashed at the same time by one gateway (each takes 19 MiB and a core), and how many may wait for that. */
  passwordHashesConcurrent: 2,
  passwordHashesWaitingMax: 128,
  /** How long after a log-in or another proof a session may change the ways in, or delete the account. */
  proofMs: 10 * 60_000,
  /** Passkeys of one account. */
  passkeysMax: 20,
  /** How long a link that logs another device in is good. */
  logInLinkMs: 5 * 60_000,
  /** How long a log-in by passkey or provider may take. */
  challengeMs: 15 * 60_000,
  /** Unfinished logins from one IP address, counted separately for passkeys and the provider. Each view of the login page is one. */
  challengesPerAddressMax: 2_000,
  /** Logins that one anonymous operation can begin: one per method, so that aliases cannot use up the limit of a shared IP address. */
  challengesPerOperationMax: 2,
  /** Unused login links, app authorization codes and other challenges that a signed-in user can have. */
  challengesPerUserMax: 200,
  /** How recently the identity provider must have authenticated a user who reauthenticates through it (`max_age`). */
  providerAuthenticationAgeMs: 5 * 60_000,
  /** How long an app has to fetch its token, once it is allowed. */
  appCodeMs: 10 * 60_000,
  /** Apps, and tokens without a user, that one address may make within the window of log-ins. */
  appsPerAddressMax: 100,
  /** An app that no user has authorized, or a token without a user, is idle after this time. So many of each are kept anyway, because clients cache them. */
  appIdleMs: 7 * 24 * 3_600_000,
  idleAppsMax: 1_000,
  /** Characters of an app's name, and of all its addresses. */
  appNameLengthMax: 60,
  appAddressesLengthMax: 2_000,
  /** A window of time, and failed log-ins in it from one address at one handle, at one handle, and from one address: it takes many to lock somebody out. */
  logInWindowMs: 15 * 60_000,
  logInAttemptsPerHandleMax: 10,
  logInAttemptsPerHandleAnywhereMax: 100,
  logInAttemptsPerAddressMax: 100,
  /** Reports of one user within the same window: who finds a dozen accounts that spam can say so, and nobody buries the operators. */
  reportsPerUserMax: 30,
  /** The newest commits that the first start reads to tell whether the data predates rate limits. Reading a whole large log would delay the start. */
  upgradeScanCommits: 20_000,
  /** Accounts opened from one address within the same window: a school behind one address fits, a flood does not. */
  registrationsPerAddressMax: 1_000,
  /** Accounts that one invitation opens, and days that it lasts: a link that leaks does bounded harm. */
  invitationUsesMax: 2_000,
  invitationDaysMax: 365,
  /** Pending applications from one IP address: two school classes fit, and larger groups can use an invitation. */
  applicationsPerAddressMax: 60,
  /** How long an application holds its handle, and how long its refusal is remembered. */
  applicationMs: 7 * 24 * 3_600_000,
  refusalMs: 90 * 24 * 3_600_000,
  /** Characters of the site's name, of its short texts and of its page on privacy, and its rules: all fit one request. */
  siteNameLengthMax: 60,
  siteTextLengthMax: 500,
  sitePrivacyLengthMax: 20_000,
  siteRulesMax: 30,
  /** Exports that one node sends at the same time, each to another user. */
  exportsAtOnceMax: 32,
  /** Entries that a resuming subscription may have missed: beyond it, CURSOR_TOO_OLD. */
  resumeEntriesMax: 1_000,
  /** Bytes that may wait for one WebSocket before its client is too slow. */
  subscriberBufferBytesMax: 1024 * 1024,
  /** Entries that may wait for a subscriber that does not read, and for one whose fields are being read: beyond them it is too slow. */
  subscriberBufferEntriesMax: 1_000,
  subscriberExecutionsWaitingMax: 10_000,
  /** Window of the live throughput. */
  throughputEveryMsMin: 100,
  throughputEveryMsMax: 60_000,
  /** Subscriptions of one WebSocket, and connections of one node. */
  subscriptionsPerSocketMax: 50,
  socketsMax: 20_000,
  /** GraphQL WebSockets of one user on one node: a load test with one token fits, but one user cannot take all connections. */
  socketsPerUserMax: 5_000,
  /** Streaming connections of one user's Mastodon apps on one node, for WebSockets and for server-sent events each. An app opens at most one per column. */
  appStreamsPerUserMax: 100,
  /** Fragments of one message of a WebSocket, and pieces in which one of them comes: each takes some 250 bytes until the message is whole, however short it is. */
  messagePartsMax: 1_024,
  /** Bytes of a message that subscribes: it stays in memory for as long as the subscription, and fifty of them for each WebSocket. */
  subscribeBytesMax: 16 * 1024,
  /** Tokens of a document that subscribes, which stays in memory in the form that is executed: some 260 bytes for each of them. */
  subscribeTokensMax: 250,
  /** A WebSocket that has not introduced itself, or does not answer a ping, within this time is closed. */
  connectionInitMs: 5_000,
  socketPingMs: 15_000,

  // ---- external systems
  /** How long a dependency's failure counts as a problem unless it recurs: longer than the pauses between attempts to send mail. */
  dependencyProblemMs: 15 * 60_000,
  /** How long it then remains a warning, so that an operator who looks once a day sees it. */
  dependencyWarningMs: 24 * 3_600_000,
  /** Failures that `status` lists, and characters of each reason: users choose their push services, which can send any text. */
  dependencyFailuresShownMax: 20,
  dependencyReasonLengthMax: 400,
  /** The pause after a failed delivery. It doubles with each failure, up to a maximum that is short for mail because users wait for links. */
  deliveryBackoffMsMin: 1_000,
  mailBackoffMsMax: 5 * 60_000,
  pushBackoffMsMax: 3_600_000,
  /** The longest `Retry-After` that is respected, so that one wrong header cannot disable a destination permanently. */
  deliveryRetryAfterMsMax: 24 * 3_600_000,
  /** How long a destination's failures are remembered after the latest one: some users are rarely notified. */
  deliveryFailuresKeptMs: 30 * 24 * 3_600_000,
  /** Users for whom a push service must fail, with no success in between, before it raises an alert: single devices fail all the time. */
  pushOutageUsersMin: 3,
  /** Consecutive failures after which a rejected push subscription is deleted. During an outage of its service, it is kept for a week. */
  pushFailuresMax: 5,
  pushFailingMsMax: 7 * 24 * 3_600_000,

  // ---- the process
  /** Commits that a read model may be behind while the node is still ready: a moment at full load. */
  readyLagCommitsMax: 5_000,
  /** How long a read model that lacks events may stand still while the node is still ready: in that time the node that fills it is started again. */
  readyStillMs: 30_000,

  // ---- command line
  /** Commands of an import on their way at once: its default, and the most that help; an actor holds `mailboxSizeMax`. */
  importInFlightDefault: 64,
  importInFlightMax: 1_024,
  /** Users and posts of one import: what the memory of one process holds, and a Map of JavaScript, which ends at 16 million; more goes in several files. */
  importUsersMax: 5_000_000,
  importPostsMax: 10_000_000,
  /** Posts of a file that has the newest first: they are held in memory, to be read from the end. */
  importNewestFirstMax: 1_000_000,
  /** Bytes of a line of an import file: beyond it the file is not what it should be. */
  importLineBytesMax: 1024 * 1024,
  /** Bytes of one post or person in a JSON file: beyond it the file is no list of them, and would fill the memory. */
  importRecordBytesMax: 4 * 1024 * 1024,
  /** Bytes of an imported ZIP, packed or unpacked. Videos make archives large, and are never read. */
  importZipBytesMax: 64 * 1024 ** 3,
  /** Files in an imported ZIP, and the bytes of their names and metadata: this list is kept in memory. */
  importZipFilesMax: 250_000,
  importZipDirectoryBytesMax: 64 * 1024 * 1024,
  /** How many times a ZIP, or a file in it, may expand. ZIP bombs reach 1,000. */
  importZipRatioMax: 200,
  /** Unpacked bytes up to which any ratio is harmless. */
  importZipRatioFromBytes: 16 * 1024 * 1024,
  /** Estimated bytes of memory for the posts and messages of the archives in one import, which have to be sorted. */
  importArchiveMemoryBytesMax: 1024 ** 3,
  /** The share of the JavaScript heap that they may take, if that is less: the node needs the rest for serving. */
  importArchiveHeapShareMax: 0.25,
  /** Users whose home timelines `verify` compares by default, and the entries of each. Some users have tens of thousands. */
  verifyUsersDefault: 500,
  verifyEntriesPerUserMax: 1_000,
  /** Records in one file of pushes, which `verify` holds in memory. */
  verifyRecordsMax: 5_000_000,
  /** How long a node may take to stop before it is forced to. */
  stopTimeoutMs: 20_000,
  /** Nodes of each kind in `starling cluster`: one machine has no more cores. */
  clusterNodesMax: 16,
} as const;
