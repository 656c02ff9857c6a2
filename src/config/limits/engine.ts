export const engineLimits = {
  // ---- Event log
  /** Events per commit. The event's index must fit in ten bits (see `events/position.ts`). */
  eventsPerCommitMax: 1024,
  /** Size of an encoded commit. A NATS message holds 1 MiB, including headers. */
  commitBytesMax: 512 * 1024,
  /** Appends queued for the disk. Further appends are rejected, so that the queue cannot exhaust memory. */
  appendsWaitingMax: 65_536,
  /** Erasure abandons its copy of the embedded log when less disk space than this is free, so that appends can continue. */
  draftFreeBytesMin: 128 * 1024 * 1024,
  /** Space reserved in a JetStream message for the subject and the fencing header. */
  jetStreamHeaderBytes: 1_024,
  /** The longest `sync_interval` of NATS servers that an erasure waits for. */
  natsSyncIntervalMsMax: 24 * 3_600_000,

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
  /** Events after which a projection analyzes its small tables that have doubled, so that their query plans keep up with a burst. */
  tableGrowthCheckEvents: 1_000,
} as const;
