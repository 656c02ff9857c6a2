export const federationLimits = {
  // ---- Federation
  /** Size of an activity or a fetched document. */
  federationDocumentBytesMax: 1024 * 1024,
  /** Nesting depth of an activity or a fetched document. */
  federationDocumentDepthMax: 32,
  /** Length of a remote URI. */
  federationUriLengthMax: 2_000,
  /** Time for a request to another server, including redirects. */
  federationTimeoutMs: 10_000,
  /** Redirects that a fetch follows. */
  federationRedirectsMax: 3,
  /** Difference between a signature's date and this server's clock. */
  federationClockSkewMsMax: 3_600_000,
  /** Activities per minute from one server, for each gateway process. Further ones get status 429, and the sender retries them. */
  inboxPerMinuteMax: 6_000,
  /** Refused activities and key fetches per minute that one IP address can cause, for each gateway process. */
  inboxUnverifiedPerMinuteMax: 600,
  /** An activity counts as one more refused activity for each multiple of this size, unless it is verified content within its server's budget. */
  inboxUnverifiedBytes: 16 * 1024,
  /** Deletions of unknown accounts per minute from one IP address, for each gateway process. They do not hold up other activities. */
  inboxUnknownDeletionsPerMinuteMax: 6_000,
  /** The least that an activity or a fetch counts toward a server's daily budget. */
  budgetActivityBytesMin: 2 * 1024,
  /** A server can file one report a day for each multiple of this in `--federation-budget`. */
  budgetMegabytesPerReport: 8,
  /** Seconds per day for downloading and decoding a server's media, for each megabyte of `--federation-budget`. */
  budgetMediaSecondsPerMegabyte: 30,
  /** The least that a download counts toward that time. */
  budgetDownloadMsMin: 250,
  /** The longest `Retry-After` for a server that has used up a budget. Some servers hold back all their activities for that time. */
  budgetRetryAfterMsMax: 15 * 60_000,
  /** Public keys that one gateway process fetches at the same time. One IP address can use an eighth of them. */
  inboxKeyFetchesMax: 64,
  /** New accounts per minute from one server, for each gateway process. */
  remoteAccountsPerMinuteMax: 300,
  /** Length of a remote user's display name. Longer remote text is always shortened, never refused. */
  remoteNameLengthMax: 200,
  /** Combining marks in a row in remote text. No language needs more, and longer runs are slow to normalize. */
  remoteCombiningMarksMax: 32,
  /** Length of a remote user's bio. */
  remoteBioLengthMax: 5_000,
  /** Fields in a remote profile. */
  remoteProfileFieldsMax: 16,
  /** Custom emoji in a remote profile or post. */
  remoteEmojisMax: 50,
  /** Length of a remote post or direct message. */
  remotePostLengthMax: 20_000,
  /** Attachments in a remote post. */
  remoteAttachmentsMax: 20,
  /** Remote images that one gateway process downloads at the same time. One server can use a quarter of them. */
  remoteMediaDownloadsMax: 12,
  /** Remote images that can wait for their download in one gateway process. One server can use a quarter of them. */
  remoteMediaWaitingMax: 512,
  /** Time to download a remote image. */
  remoteMediaTimeoutMs: 20_000,
  /** Pixels per byte of a remote image, beyond those of a stored image. Anyone can cause its decoding, so this is lower than for uploads. */
  remotePixelsPerByteMax: 200,
  /** Size of a remote video or audio file. It can take up at most half of the cache. By default, Mastodon allows 99 MiB and GoToSocial 40 MiB. */
  remoteClipBytesMax: 128 * 1024 * 1024,
  /** Remote video and audio files that one gateway process downloads at the same time. One server can use a quarter of them. */
  remoteClipDownloadsMax: 8,
  /** Time to download a remote video or audio file. */
  remoteClipTimeoutMs: 300_000,
  /** Part of a remote video that is downloaded for its poster. A second part is downloaded if the video's index is at its end. */
  remoteClipPartBytes: 512 * 1024,
  /** Time for ffmpeg to decode the first frame of a remote video. */
  remoteFrameMs: 10_000,
  /** Remote posts per minute that get a link preview. One server can use a quarter of them. */
  remotePreviewsPerMinuteMax: 120,
  /** Random delay before the link in a remote post is fetched. Every server that received the post fetches the same page. */
  remotePreviewDelayMsMax: 60_000,
  /** Mentions in a remote post. */
  remoteMentionsMax: 50,
  /** Options in a remote poll. A larger poll is shown as a link. */
  remotePollOptionsMax: 30,
  /** Time for which a delivery is retried. A server that fails for this long gets no more posts until it contacts this one. */
  federationRetryMs: 7 * 24 * 3_600_000,
  /** Time for which a deletion, an edit or another change of state waits for a server. The end of a follow waits without a limit. */
  federationRetractionMs: 365 * 24 * 3_600_000,
  /** Servers that are remembered for one user only because they fetched a post. */
  federationReachMax: 10_000,
  /** Fetches of followers, and corrections of follows, that one server can cause in a minute. */
  followerSyncsPerMinuteMax: 120,
  /** The latest posts of a remote account that are checked after this site may have missed deletions. */
  remoteRecheckPostsMax: 100,
  /** Servers to which one node delivers at the same time. An eighth of them can be failing ones. */
  federationHostsAtOnceMax: 256,
  /** Concurrent deliveries to one server. */
  federationDeliveriesPerHostMax: 8,
  /** Background fetches that can wait for one server. */
  federationTasksPerHostMax: 10_000,
  /** Accounts on other servers that one user can name as aliases. */
  aliasesMax: 10,
  /** Time before the followers of a remote account are moved again. A further move waits, because each one uses up their rate limits. */
  moveCooldownMs: 24 * 3_600_000,
  /** Domain rules. */
  domainRulesMax: 50_000,
  /** Time for which a finished purge of a domain is listed. */
  purgeShownMs: 7 * 24 * 3_600_000,
  /** Domains that one user can block. */
  blockedDomainsMax: 2_000,
  /** Length of a domain rule's comment. A longer one is shortened. */
  domainCommentLengthMax: 300,
  /** Accounts in a user's imported follow, block and mute lists at one time. */
  listImportAccountsMax: 10_000,
  /** Failed accounts that the report of such an import names. */
  listImportFailuresShownMax: 500,
  /** Time for which such an import runs and keeps its report. */
  listImportKeptMs: 14 * 24 * 3_600_000,
  /** Time for which other servers are told about a suspension. Mastodon deletes an account after 30 days of it. */
  suspensionAnnouncedMsMax: 28 * 24 * 3_600_000,
  /** Time between two suspensions of a member for the second to be announced for the full time again. */
  suspensionBreakMsMin: 7 * 24 * 3_600_000,
  /** Earlier posts of a thread that are fetched for one reply. */
  remoteAncestorsMax: 20,
  /** Posts of a remote user that are fetched at a time, and posts of a thread that are checked for deletions when it is opened. */
  remoteBackfillMax: 20,
  /** Replies that are fetched when a member opens a remote thread. */
  backfillRepliesMax: 500,
  /** Posts of a remote profile that a member can reach by scrolling. */
  backfillProfilePostsMax: 1_000,
  /** Posts and pages that one backfill requests. */
  backfillRequestsMax: 2_000,
  /** Posts that one backfill requests at the same time. */
  backfillRequestsAtOnceMax: 4,
  /** The longest time for which fetches wait after another server has responded with status 429. */
  fetchRetryAfterMsMax: 3_600_000,
  /** Times that one backfill gets status 429 and waits, before it continues without the servers that limit it. */
  backfillThrottlesMax: 8,
  /** Time before a remote thread or profile is fetched again when a member opens it. */
  backfillIntervalMs: 300_000,
  /** What each request for a thread adds to that time. */
  backfillIntervalPerRequestMs: 2_000,
  /** Backfills that a member starts per minute, for each gateway process. Further threads and profiles show what is here already. */
  backfillsPerMinuteMax: 60,
  /** Time after which the profile of a remote user is fetched again when a repost of theirs arrives. */
  remoteProfileRefreshMs: 24 * 3_600_000,
  /** Unknown accounts that are fetched for the mentions of one remote post. */
  remoteStrangersPerPostMax: 10,
  /** Such accounts per minute for the posts of one server, for each gateway process. */
  remoteStrangersPerMinuteMax: 300,
  /** Time for which a remote post waits for those accounts. */
  remoteStrangersWaitMs: 4_000,
  /** Lookups on other servers per user and minute, for each gateway process. */
  lookupsPerMinuteMax: 60,
} as const;
