export const operationsLimits = {
  // ---- Damage
  /** Damaged commits, tables or media files that are recorded, of each kind. A repair also finds those beyond the limit. */
  damagePerPartMax: 100,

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
  /** A restored post alerts no device if another post of its author was restored within this time before it. */
  restorationAlertGapMs: 10 * 60_000,
  /** The time between push notifications about the unread posts of a thread or channel, and the longest that a post waits for one. */
  reminderIntervalMs: 3_600_000,
  /** Longest `Retry-After` that is respected. One wrong header must not disable a destination permanently. */
  deliveryRetryAfterMsMax: 24 * 3_600_000,
  /** How long a destination's failures are remembered after the latest one. Some users are rarely notified. */
  deliveryFailuresKeptMs: 30 * 24 * 3_600_000,
  /** Users for whom a push service must fail, with no success in between, before an alert is raised. Single devices fail all the time. */
  pushOutageUsersMin: 3,
  /** Consecutive rejections after which a Web Push subscription is deleted. */
  pushFailuresMax: 5,
  /** How long a failing Web Push subscription is retained during an outage of its service. */
  pushFailingMsMax: 7 * 24 * 3_600_000,

  // ---- Erasure
  /** Interval between erasures on a new system. Each one rewrites the whole log. */
  erasureIntervalMsDefault: 7 * 24 * 3_600_000,
  /** Shortest interval between scheduled erasures. */
  erasureIntervalMsMin: 3_600_000,
  /** How long deleted content is kept by default, so that it can still be reported and retried commands are recognized. */
  erasureGraceMsDefault: 24 * 3_600_000,
  /** Longest interval or grace period. */
  erasurePeriodMsMax: 3_650 * 24 * 3_600_000,
  /** Initial backoff after a failed erasure. It doubles with each failure. */
  erasureBackoffMsMin: 15 * 60_000,
  /** Maximum backoff after a failed erasure. */
  erasureBackoffMsMax: 24 * 3_600_000,
  /** How long a scheduled erasure can be late before `status` warns. A run on a busy site can take hours. */
  erasureOverdueMs: 24 * 3_600_000,
  /** How far in the future an erasure or a deletion can be dated before it counts as recorded by a wrong clock. */
  erasureClockSkewMsMax: 3_600_000,
  /** How long an erasure waits for another PostgreSQL session's transaction or lock. It then fails and names that session. */
  erasureDatabaseWaitMs: 120_000,
  /** How long an erasure locks a state table. Tables that take longer to rewrite are copied in the background. */
  erasureTableLockMs: 1_000,

  // ---- Moves and point-in-time recovery
  /** How long `move` and `recover` wait for a NATS server of a stopped `starling cluster`, which may have a large log to check. */
  localNatsStartMs: 120_000,
  /** Most recent imports that `recover --dry-run` lists. */
  recoveryImportsShownMax: 20,
  /** Pause after which imported commits are listed as a separate import. */
  recoveryImportGapMs: 30_000,
  /** How long after a restore the managers of private channels are asked to check their members. */
  restoreNoticeMs: 30 * 86_400_000,

  // ---- Readiness
  /** Commits that a read model can lag behind before the node is no longer ready. At full load, this is only a moment. */
  readyLagCommitsMax: 5_000,
  /** How long a lagging read model can stall before the node is no longer ready. This leaves time to restart the projection node. */
  readyStillMs: 30_000,
  /** An empty read model is built with the bulk loader if the event log has at least this many commits. */
  bulkLoadCommitsMin: 10_000,
  /** How often a snapshot or the bulk loader is tried during outages, before a read model is built in a slower way. */
  initialLoadAttemptsMax: 3,

  // ---- Continuous backup
  /** How often new commits are copied. Each time is one write request, for which S3 providers charge. */
  backupCommitsIntervalMs: 2_000,
  /** Uncompressed size at which a file of commits ends. It is held in memory. */
  backupSegmentBytesMax: 4 * 1024 * 1024,
  /** Files of commits below this size are merged every hour. A smaller file can waste a whole cluster of a disk. */
  backupMergeBelowBytes: 256 * 1024,
  /** Files of commits that are merged in one go. Full backups and expiry wait for that. */
  backupMergeFilesMax: 5_000,
  /** Shortest time between two copies of the state tables. */
  backupStateIntervalMs: 60_000,
  /** Compressed size of the state tables up to which that interval applies. It grows in proportion for larger tables. */
  backupStateBytesPerInterval: 1024 * 1024,
  /** Age at which the full backup is renewed, if the log has grown. */
  backupRenewalMs: 24 * 3_600_000,
  /** How often the location is checked for missing and expired files. */
  backupUpkeepIntervalMs: 3_600_000,
  /** Days within which every media file in a continuous backup is compared with its checksum. S3 providers charge for the downloads. */
  backupMediaCheckDays: 30,
  /** Media that are compared each day at least, so that a small site finds damage sooner. */
  backupMediaCheckBytesMin: 256 * 1024 * 1024,
  /** Damaged or refused files of each kind that `starling status` names. */
  backupFilesListedMax: 20,
  /** Shortest pause before a file that was refused or has stalled is tried again. It doubles, up to an hour. */
  backupRetryMsMin: 10_000,
  /** Size of each part of a full backup. A dropped connection repeats only one part. */
  backupPartBytesMax: 32 * 1024 * 1024,
  /** Images that are remembered for copying. Beyond that, the whole media store is compared with the backup instead. */
  backupWaitingImagesMax: 10_000,
  /** Lag from which `starling status` warns. */
  backupLagWarningMs: 60_000,
  /** How long a stopping server tries to copy its last commits. */
  backupStopMs: 5_000,
  /** How long after a gateway's crash another one continues the backup of a cluster. */
  backupLeaseMs: 10_000,

  // ---- Disk space
  /** Disk space that a backup must leave free for the data directory. The event log and PostgreSQL must be able to grow. */
  backupFreeBytesMin: 256 * 1024 * 1024,
  /** Percentage of free disk space below which `starling status` warns. */
  lowDiskPercent: 10,
  /** Lowest threshold of that warning, for small disks. */
  lowDiskBytesMin: 1024 * 1024 * 1024,
  /** Highest threshold of that warning, for large disks. */
  lowDiskBytesMax: 10 * 1024 * 1024 * 1024,

  // ---- Tracing
  /** Spans that a gateway records for one request. Further spans are omitted. */
  tracingSpansPerRequestMax: 1_000,
  /** Spans that a process queues for the collector, unless `OTEL_BSP_MAX_QUEUE_SIZE` is set. Further spans are dropped. */
  tracingQueuedSpansDefault: 8_192,
  /** Spans in one request to the collector, unless `OTEL_BSP_MAX_EXPORT_BATCH_SIZE` is set. */
  tracingBatchSpansDefault: 512,
  /** How long spans wait for their batch to fill, unless `OTEL_BSP_SCHEDULE_DELAY` is set. */
  tracingBatchDelayDefaultMs: 5_000,
  /** Traced commits that a projection can fall behind and still add its span to their traces. */
  tracingCommitsMax: 10_000,
  /** How long a stopping process waits for the collector to accept its last spans. */
  tracingFlushMs: 2_000,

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
  /** Size of an imported ZIP, compressed or uncompressed. Videos make archives large. */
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
  /** Users whose home timelines `verify` checks by default. */
  verifyUsersDefault: 500,
  /** Entries that `verify` checks per home timeline. Some users have tens of thousands. */
  verifyEntriesPerUserMax: 1_000,
  /** Records in a `verify --pushes` file. They are held in memory. */
  verifyRecordsMax: 5_000_000,
  /** Timeout for a graceful shutdown. */
  stopTimeoutMs: 20_000,
  /** Nodes per role in `starling cluster`. One machine does not have the cores for more. */
  clusterNodesMax: 16,
} as const;
