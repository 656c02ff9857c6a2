import { stateTables } from '../../src/network/state-tables.ts';
import { capitalize, code, page, table } from './markdown.ts';

const stores = [
  [
    '[Event log](#event-log)',
    'Accounts, their settings, posts, follows, direct messages and other user actions',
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
    'Yes, unless you pass `--without-read-models`',
    'Starling rebuilds them from the log.',
  ],
  [
    '[State tables](#state-tables)',
    'Sessions, read markers, queues and more',
    'PostgreSQL',
    'Shared PostgreSQL',
    'Yes, except short-lived rows',
    '[Users log in again](#after-losing-the-database).',
  ],
  [
    '[Media store](../running/media.md)',
    'Uploaded images, video and audio, and a cache of remote media',
    '`media/`, or `STARLING_MEDIA`',
    '`STARLING_MEDIA`',
    'The uploads, unless you pass `--without-media`',
    'Restore a backup.',
  ],
  [
    '[Site key](../running/installation.md#the-site-key)',
    'The key that encrypts stored secrets',
    '`site.key`, or `STARLING_SITE_KEY`',
    '`STARLING_SITE_KEY`',
    'Yes',
    'Restore it from a backup. Without it, [federation cannot start, and Web Push is affected](../running/installation.md#the-site-key).',
  ],
  [
    'Actor snapshots',
    'Saved actor state, for faster loading',
    '`snapshots/`',
    'NATS JetStream, if available',
    'No',
    'An actor node builds them again from the log.',
  ],
  [
    '[Settings](settings.md)',
    'Server URLs, credentials and the list in `--operators`',
    'Your flags and environment',
    'Your flags and environment',
    'No',
    'Restore your own copy.',
  ],
];

const files = [
  [
    '`log/`',
    'The embedded event log: the LMDB file `log.mdb` and its write-ahead `journal`. Both are needed. `log.mdb-lock` holds no data. A `draft-*` folder is the temporary copy that an erasure writes.',
  ],
  ['`postgres/`', 'The embedded PostgreSQL, unless you set `DATABASE_URL`'],
  ['`media/`', 'The media store, unless you set `STARLING_MEDIA`'],
  ['`site.key`', 'The site key, unless you set `STARLING_SITE_KEY`'],
  ['`snapshots/`', 'Actor snapshots'],
  ['`backup-staging/`', 'Files that the continuous backup is about to upload'],
  ['`version`', 'The format version of the directory'],
  ['`lock.*`', 'The lock that stops two servers from using the directory'],
  ['`control.sock`', 'The socket through which commands reach the running server'],
  [
    '`sessions.ndjson`, `copied-tables.ndjson`',
    'State tables from a restore, recovery, move or copy, which the next start loads into PostgreSQL',
  ],
  ['`recovered`', 'Keeps a [recovered system](../running/recovery.md) from sharing servers with its original'],
  ['`moved`', 'Keeps [the source of a move](../running/cluster.md#move-a-site-into-a-cluster) from starting'],
];

const erased = [
  [
    'Deletes a post, direct message or record',
    'Its text and earlier versions, images, alt text, poll, structured data, topics and external id',
  ],
  [
    'Replaces or removes something else',
    'The former name, bio, user data, profile image, email address, password hash, passkey, list title, filter, muted word, followed hashtag, private note or invitation',
  ],
  [
    'Deletes a channel',
    "Its name, description, picture and external id, and the reasons that its managers gave for removing posts. Its posts remain their authors' to delete.",
  ],
  [
    'Deletes their account',
    'All of the above, their external id, trackers and sessions, and whom or what they followed, liked, reposted, bookmarked, muted and voted for',
  ],
];

const notErased = [
  '- The current and former usernames, so that nobody else can take them.',
  '- Of a forgotten username: a hash, its mentions in posts with the account that they mean, and the name itself if the account signed up with it, unless it had a dot or had been used before.',
  '- The earlier text of a post that was edited or updated by a migration, until the post is deleted.',
  '- Ids. Those of some imported posts are hashes, so someone who has the original post could confirm that it was imported.',
  '- A hash of each external id that [a migration](../building/migration-rows.md#deleted-rows) has seen, so that a later pass does not bring the data back.',
  '- The time and type of every action, the shape of threads, who wrote to whom, blocks, accepted followers, the roles that users had in channels, and who invited the members whose accounts still exist.',
  "- What other users wrote or did, including mentions of the person and follows of their account. Private notes and moderators' notes about the account are erased.",
  "- A manager's reason for removing a post, until the post is restored, or its author's account or the channel is deleted.",
  '- Reports and moderation decisions with their reasons, hashtags that staff removed from the trends, and the evidence that an open report or a possible appeal needs.',
  '- While an account exists: the follows and likes that it has undone, and a former email address for the seven days in which the change can be undone.',
  "- A rejected applicant's username and credential hashes, for 90 days.",
  '- Images that were uploaded but not yet posted when the database was lost. Their owner is unknown, so `starling erase` asks you to delete them.',
  "- The site's former names and rules, which decisions cite, and former domain rules with their comments. Its former description, contact and privacy text are erased.",
  '- The names and URLs of apps, and the collection names of records.',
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
    .map(({ name, description, notInLogBecause, backup }) => [
      capitalize(description),
      code(name),
      capitalize(notInLogBecause),
      typeof backup === 'string' ? { all: 'Yes', none: 'No' }[backup] : capitalize(backup.description),
    ]);
  return page(
    'Where data is stored',
    'Use this page to find out where each kind of data is stored, and what you need in order to recover it. Paths are relative to the [data directory](#data-directory).',
    table(['Store', 'Contents', 'On a single server', 'In a cluster', 'In a backup', 'If you lose it'], stores),
    '"In a backup" refers to [`starling backup`](commands.md#backup) and the continuous backup, for a single server or a cluster. See [Backups](../running/backups.md).',
    '## Event log',
    'The event log is the source of truth for:',
    [
      '- accounts, profiles, confirmed email addresses, privacy settings, posting defaults and login methods (password hashes, passkeys, recovery code hashes and identity provider links)',
      '- posts with their edits, alt text, polls, votes, likes, reposts, bookmarks, pins and reply controls, and scheduled posts',
      "- post data and an extension's records",
      '- follows, follow requests, followed hashtags, lists, blocks, mutes, filters and private notes',
      '- direct messages, and which conversations are muted or archived',
      '- invitations and their uses, the apps that users have authorized, and the definitions of trackers',
      '- reports, moderation actions, appeals, announcements, moderator roles and rate limit exemptions',
      '- site settings, such as the description, rules, registration mode, members-only access, the erasure schedule, and the operators who were added with a setup link or a command',
      '- remote accounts and their posts, domain rules, and the encrypted signing key for federation',
    ].join('\n'),
    'Deleted content remains in the log until it is [erased](../running/erasure.md).',
    '## Read models',
    'Projections derive the read models from the event log. They contain the current state of the data listed above, as well as notifications, counts, search indexes and statistics. Starling builds them when it starts with an empty database, and [`starling replay`](commands.md#replay) rebuilds them while the site is running.',
    '## State tables',
    'State tables are in the same PostgreSQL database as the read models, but hold data that does not belong in the event log. A replay does not change them.',
    table(['Data', 'Table', 'Why it is not in the log', 'In a backup'], stateRows),
    'Backups omit short-lived rows, so that a restore neither sends old emails again nor revives a link that was already used. `starling log copy` includes those rows, because the copy takes over from its source.',
    '### After losing the database',
    'Start Starling with an empty database, and it rebuilds the read models. No setting, email address, invitation or authorized app is lost. Nothing becomes more public. Starling logs a warning, which `starling status` repeats for a week, because the state tables are empty:',
    [
      '- A [migration](../building/migration.md) no longer recognizes outdated rows, so continue it with a complete, current export.',
      '- Users have to log in again, on the website and in their apps, and turn on push notifications again.',
      '- Notifications and conversations appear unread, and dismissed notifications return.',
      '- Applicants who were waiting for approval have to apply again.',
      '- Scheduled posts that are overdue at that start [become drafts](../running/backups.md#what-going-back-in-time-does).',
      '- Queued email is not sent, and links that reset a password or confirm or restore an address stop working.',
      '- Trackers resume without the messages that they had collected.',
      '- Posts and direct messages that were waiting for other servers are never sent, and their senders are not told. [Retractions](../building/guarantees.md#federation) are found in the log and sent.',
      "- Starling forgets the servers that have only fetched a user's earlier posts, so a later deletion misses them.",
      '- It also forgets the ids of federated activities. A late duplicate can bring back a remote like or follow that was undone, and another server can ignore that one of your members undoes an earlier like.',
      '- If a remote account blocked a member while it was suspended here, that block is lost.',
    ].join('\n'),
    'If the previous database still exists, start with it instead. Restoring a backup also brings the state tables back, but discards every change since that backup.',
    'After an upgrade, some settings can exist only in the database [until they are migrated](../running/upgrading.md#settings-from-version-020-and-earlier). The same applies to an email address, invitation or app that changes while the log is unavailable. `starling status` warns you in both cases.',
    'Gateways rebuild the records of posted images from the log and the media store, and compute new checksums from the existing files. Files that were uploaded but never posted remain in the store; `starling verify --media` lists them.',
    '## What an erasure removes',
    table(['When a user', 'An [erasure](../running/erasure.md) removes'], erased),
    'Starling keeps the following:',
    notErased.join('\n'),
    '## Data directory',
    'The data directory is `./data` unless you set `--data`.',
    table(['Path', 'Contents'], files),
    '## Memory',
    table(['Data', 'After a restart'], memory),
  );
}
