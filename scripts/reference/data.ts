import { stateTables } from '../../src/network/state-tables.ts';
import { capitalize, code, page, table } from './markdown.ts';

const stores = [
  [
    '[Event log](#event-log)',
    'Accounts, posts, follows, direct messages and most other user actions',
    '`log/`',
    'NATS JetStream or EventStoreDB',
    'Yes',
    'Restore a backup.',
  ],
  [
    '[Read models](#read-models)',
    'The tables that queries read',
    'PostgreSQL',
    'Shared PostgreSQL',
    'No',
    'Starling rebuilds them from the log.',
  ],
  [
    '[State tables](#state-tables)',
    'Sessions, email addresses, invitations, read markers and more',
    'PostgreSQL',
    'Shared PostgreSQL',
    'Yes, except short-lived rows',
    'Restore a backup, or [continue without them](#after-losing-the-database).',
  ],
  [
    '[Media store](../running/media.md)',
    'Image files',
    '`media/`, or `STARLING_MEDIA`',
    '`STARLING_MEDIA`',
    'Yes, unless you pass `--without-media`',
    'Restore a backup.',
  ],
  [
    'Site key',
    "The key that encrypts apps' access tokens for Web Push",
    '`site.key`, or `STARLING_SITE_KEY`',
    '`STARLING_SITE_KEY`',
    'Yes',
    "Web Push notifications lack the app's token until the app next reads or renews its subscription.",
  ],
  [
    'Actor snapshots',
    'Saved actor state, for faster loading',
    '`snapshots/`',
    'NATS JetStream, if available',
    'No',
    'Actors load their state from the log.',
  ],
  [
    '[Settings](settings.md)',
    'The list of operators, server URLs and credentials',
    'Your flags and environment',
    'Your flags and environment',
    'No',
    'Restore your own copy.',
  ],
];

const files = [
  ['`log/`', 'The embedded event log: the LMDB file `log.mdb` and its write-ahead `journal`. Both are needed.'],
  ['`postgres/`', 'The embedded PostgreSQL, unless you set `DATABASE_URL`'],
  ['`media/`', 'Image files, unless you set `STARLING_MEDIA`'],
  ['`site.key`', 'The site key, unless you set `STARLING_SITE_KEY`'],
  ['`snapshots/`', 'Actor snapshots'],
  ['`version`', 'The format version of the directory'],
  ['`lock.*`', 'The lock that stops two servers from using the directory'],
  ['`control.sock`', 'The socket through which commands reach the running server'],
  [
    '`sessions.ndjson`, `copied-tables.ndjson`',
    'State tables from `starling restore` or `starling log copy`, which the next start loads into PostgreSQL',
  ],
];

const memory = [
  ['Actor state, including recent `commandId` values', 'Loaded from a snapshot and the log when the user next sends a command'],
  ['Timelines, and caches of posts, users and sessions', 'Reloaded from PostgreSQL, which serves the queries in the meantime'],
  ['Open subscriptions', 'Closed. Clients reconnect and resume from their last cursor.'],
  ['Counters for the hourly rate limits', 'Reset'],
  ["Metrics, and the operations dashboard's recent events", 'Reset'],
];

export function dataPage(): string {
  const stateRows = stateTables
    .toSorted((a, b) => Number(a.backup === 'none') - Number(b.backup === 'none'))
    .map(({ name, description, backup }) => [
      capitalize(description),
      code(name),
      typeof backup === 'string' ? { all: 'Yes', none: 'No' }[backup] : capitalize(backup.description),
    ]);
  return page(
    'Where data is stored',
    'Use this page to find out where each kind of data is stored, and what you need in order to recover it. Paths are relative to the [data directory](#data-directory).',
    table(['Store', 'Contents', 'On a single server', 'In a cluster', 'In a backup', 'If you lose it'], stores),
    '"In a backup" refers to [`starling backup`](commands.md#backup), which requires the embedded event log. In a cluster, back up PostgreSQL, the event log and the media store separately, in that order, and keep a copy of the site key. See [Backups](../running/backups.md).',
    '## Event log',
    'The event log is the source of truth for:',
    [
      '- accounts, profiles, privacy settings and login methods (password hashes, passkeys, recovery code hashes and identity provider links)',
      '- posts with their edits, alt text, polls, votes, likes, reposts, bookmarks, pins and reply controls',
      '- follows, follow requests, followed hashtags, lists, blocks, mutes, filters and private notes',
      '- direct messages',
      '- reports, moderation actions, appeals and moderator roles',
      "- the site's description, rules and registration mode",
    ].join('\n'),
    'The log is append-only, so deleted content remains in it and in its backups. To erase that content, use [`starling log copy --forget`](commands.md#log).',
    '## Read models',
    'Projections derive the read models from the event log. They contain the current state of the data listed above, as well as notifications, counts, search indexes and statistics. Starling builds them when it starts with an empty database, and [`starling replay`](commands.md#replay) rebuilds them while the site is running.',
    '## State tables',
    'State tables are in the same PostgreSQL database as the read models, but **cannot be rebuilt from the event log**. A replay does not change them.',
    table(['Data', 'Table', 'In a backup'], stateRows),
    'Backups omit short-lived rows, so that a restore neither sends old emails again nor revives a link that was already used. `starling log copy` includes those rows, because the copy takes over from its source.',
    '### After losing the database',
    'If Starling starts with an empty database and an existing log, it logs a warning, and `starling status` repeats the warning for a week. To get the state tables back, restore a backup or start with the previous database.',
    "If you continue without them, users have to log in again, confirm their email addresses again, and add the server to their apps again. Nothing becomes more public, because the registration mode and each user's default post visibility are in the event log.",
    'Gateways rebuild the records of posted images from the log and the media store, and compute new checksums from the existing files. Files that were uploaded but never posted remain in the store; `starling verify --media` lists them.',
    '## Data directory',
    'The data directory is `./data` unless you set `--data`.',
    table(['Path', 'Contents'], files),
    '## Memory',
    table(['Data', 'After a restart'], memory),
  );
}
