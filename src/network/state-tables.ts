// The tables that cannot be rebuilt from the event log. Backups, `log copy`, the cleanup job, the help texts and docs/data.md all derive from this
// list, and a test fails if the database has a table that is missing here. The SQL that creates a table stays with its feature (`stateTables`).

export interface StateTable {
  /** Qualified with the schema. */
  readonly name: string;
  /** A noun phrase that tells an operator what is lost with the table. */
  readonly description: string;
  /**
   * The rows that a backup includes; `where` is an SQL condition. Leave out what must not take effect twice, such as queued mail and single-use
   * links. `log copy` carries all rows regardless, because a copy continues where its source stopped.
   */
  readonly backup: 'all' | 'none' | { readonly where: string; readonly description: string };
  /** The column that holds the owner's user id, if the cleanup job should delete the rows of deleted accounts. */
  readonly onAccountDeletion: { readonly deleteBy: string } | 'by-feature' | 'keep';
  /** With `by-feature`: the column that holds the owner's user id. `log copy --forget` leaves out the rows of deleted accounts by it. */
  readonly owner?: string;
  /** For rows that have no owner column: they are left out with the row of `table` whose column `key` equals their column `by`. */
  readonly parent?: { readonly table: string; readonly key: string; readonly by: string };
  /** The column by which the cleanup job finds expired rows: a `timestamptz`, or a `bigint` of milliseconds since the epoch. */
  readonly expiry: { readonly timestamp: string } | { readonly epochMs: string } | 'by-feature' | 'never';
  /** Set if the rows, or rows that they reference, contain log positions. They are invalid beside a copy of the log that has other positions. */
  readonly dependsOnPositions?: true;
}

export const sessionsState: StateTable = {
  name: 'starling.sessions',
  description: 'sessions and app authorizations',
  backup: 'all',
  onAccountDeletion: 'by-feature',
  owner: 'user_id',
  expiry: 'by-feature',
  dependsOnPositions: true,
};

export const mailsState: StateTable = {
  name: 'starling.mails',
  description: 'queued email',
  backup: 'none',
  onAccountDeletion: { deleteBy: 'user_id' },
  expiry: { timestamp: 'expires_at' },
};

export const uploadsState: StateTable = {
  name: 'starling.uploads',
  description: 'unposted uploads and the checksums of pictures',
  backup: 'all',
  onAccountDeletion: 'by-feature',
  expiry: 'by-feature',
};

/** Rows are restored in this order, so list a table after the tables that it references. */
export const allStateTables: readonly StateTable[] = [
  sessionsState,
  {
    name: 'starling.log_in_attempts',
    description: 'counters of login attempts',
    backup: {
      where: `window_start = ${Number.MAX_SAFE_INTEGER}`,
      description: 'only the row from which earlier versions read the registration mode',
    },
    onAccountDeletion: 'keep',
    expiry: 'by-feature',
  },
  {
    name: 'starling.challenges',
    description: 'logins in progress and OAuth codes',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: 'by-feature',
    dependsOnPositions: true,
  },
  {
    name: 'starling.addresses',
    description: 'confirmed email addresses',
    backup: 'all',
    onAccountDeletion: { deleteBy: 'user_id' },
    expiry: 'never',
  },
  {
    name: 'starling.links',
    description: 'links that reset a password, or confirm or restore an email address',
    backup: 'none',
    onAccountDeletion: { deleteBy: 'user_id' },
    expiry: { timestamp: 'expires_at' },
    dependsOnPositions: true,
  },
  {
    name: 'starling.invitations',
    description: 'invitations',
    backup: 'all',
    onAccountDeletion: 'keep',
    expiry: { epochMs: 'expires_at' },
  },
  {
    name: 'starling.applications',
    description: 'applications for an account',
    backup: 'all',
    onAccountDeletion: 'keep',
    expiry: { epochMs: 'expires_at' },
  },
  {
    name: 'starling.apps',
    description: 'registered apps',
    backup: 'all',
    onAccountDeletion: 'keep',
    expiry: 'by-feature',
  },
  {
    name: 'starling.app_tokens',
    description: 'client credentials tokens',
    backup: 'all',
    onAccountDeletion: 'keep',
    expiry: 'by-feature',
  },
  {
    name: 'starling.code_redemptions',
    description: 'recently used OAuth codes',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: { timestamp: 'expires_at' },
  },
  {
    name: 'starling.app_notes',
    description: 'settings and markers of Mastodon apps',
    backup: 'all',
    onAccountDeletion: { deleteBy: 'user_id' },
    expiry: 'never',
  },
  {
    name: 'starling.read_marks',
    description: 'read markers of notifications',
    backup: 'all',
    onAccountDeletion: { deleteBy: 'user_id' },
    expiry: 'never',
    dependsOnPositions: true,
  },
  {
    name: 'starling.conversation_marks',
    description: 'read, muted and archived states of conversations',
    backup: 'all',
    onAccountDeletion: { deleteBy: 'user_id' },
    expiry: 'never',
    dependsOnPositions: true,
  },
  {
    name: 'starling.standing_marks',
    description: 'read markers of moderation notices',
    backup: 'all',
    onAccountDeletion: { deleteBy: 'user_id' },
    expiry: 'never',
    dependsOnPositions: true,
  },
  {
    name: 'starling.rate_limit_upgrade',
    description: 'the rate limit exemption of accounts that predate rate limits',
    backup: 'all',
    onAccountDeletion: 'keep',
    expiry: 'never',
  },
  {
    name: 'starling.passes',
    description: 'temporary access of suspended users to their account status',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: { timestamp: 'until' },
    dependsOnPositions: true,
  },
  {
    name: 'starling.case_looks',
    description: 'which moderator is viewing which case',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: { timestamp: 'until' },
  },
  {
    name: 'starling.dependency_health',
    description: 'recent failures of external systems',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: { timestamp: 'expires_at' },
  },
  {
    name: 'starling.delivery_destinations',
    description: 'paused destinations of email and Web Push',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: { timestamp: 'expires_at' },
  },
  mailsState,
  {
    name: 'starling.mail_counts',
    description: 'counters of sent email',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: { timestamp: 'expires_at' },
  },
  {
    name: 'starling.push_keys',
    description: 'Web Push keys',
    backup: 'all',
    onAccountDeletion: 'keep',
    expiry: 'never',
  },
  {
    name: 'starling.push_subscriptions',
    description: 'Web Push subscriptions',
    backup: { where: `subscription ? 'app'`, description: 'only those of apps; browsers renew theirs' },
    onAccountDeletion: 'by-feature',
    parent: { table: 'starling.sessions', key: 'token_hash', by: 'token_hash' },
    expiry: 'by-feature',
    dependsOnPositions: true,
  },
  {
    name: 'starling.pushes',
    description: 'queued Web Push notifications',
    backup: 'none',
    onAccountDeletion: 'by-feature',
    parent: { table: 'starling.push_subscriptions', key: 'token_hash', by: 'token_hash' },
    expiry: 'by-feature',
    dependsOnPositions: true,
  },
  {
    name: 'starling.push_checkpoints',
    description: 'the log position up to which Web Push notifications were queued',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: 'never',
    dependsOnPositions: true,
  },
  {
    name: 'trackers.sources',
    description: 'cursors of tracker sources',
    backup: 'all',
    onAccountDeletion: 'keep',
    expiry: 'never',
  },
  {
    name: 'trackers.trackers',
    description: 'trackers',
    backup: 'all',
    onAccountDeletion: 'by-feature',
    owner: 'owner',
    expiry: 'never',
  },
  {
    name: 'trackers.messages',
    description: 'messages collected by trackers',
    backup: 'all',
    onAccountDeletion: 'by-feature',
    parent: { table: 'trackers.trackers', key: 'id', by: 'tracker' },
    expiry: 'by-feature',
  },
  {
    name: 'starling.sweeper_rests',
    description: 'the pause in deleting unused pictures after a restore',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: { timestamp: 'until' },
  },
  uploadsState,
];

/** The engine's bookkeeping. It describes one database, so it is never copied, and a new database recreates it. */
export const bookkeepingTables: readonly string[] = [
  'starling.additions',
  'starling.checkpoints',
  'starling.leases',
  'starling.migrations',
  'starling.state_origin',
];

/** Lists the contents of tables for a message. By default, these are the tables that are worth restoring from a backup. */
export function describeState(tables: readonly StateTable[] = allStateTables.filter(({ backup }) => backup !== 'none')): string {
  return tables.map(({ description }) => description).join('; ');
}
