import { settings, type Setting, type SettingName } from '../../src/config/settings.ts';
import { capitalize, code, codeBlock, fromHelpText, page, table } from './markdown.ts';

const groups: Readonly<Record<string, readonly SettingName[]>> = {
  'Site and users': [
    'publicUrl',
    'operators',
    'serverKeys',
    'backendOnly',
    'mail',
    'oidc',
    'rates',
    'suggest',
    'pushServices',
    'previewOrigins',
    'federation',
    'federationOrigins',
    'federationBudget',
    'remoteContentDays',
    'remoteMediaCache',
    'internetAccess',
    'extension',
  ],
  HTTP: ['host', 'port', 'trustProxy', 'origins', 'keepAlive', 'stopDelay'],
  Storage: ['data', 'database', 'media', 'mediaUrl', 'ffmpeg', 'storageQuota', 'sweepMax', 'siteKey', 'backupTo', 'backupDays'],
  Resources: ['cores', 'timelineMemory', 'databaseConnections'],
  Monitoring: ['logLevel', 'metricsPort', 'name', 'label'],
  Cluster: ['roles', 'log', 'replicas', 'space', 'nats', 'natsSyncInterval', 'natsNkey', 'natsCa', 'natsCert', 'natsKey', 'eventStoreDb'],
  Trackers: ['sources', 'keepDays'],
  Webhook: ['webhookUrl', 'webhookSecret', 'webhookTypes'],
};

export function settingsPage(): string {
  const grouped = new Set<string>(Object.values(groups).flat());
  const missing = Object.keys(settings).filter((name) => !grouped.has(name));
  if (missing.length > 0) throw new Error(`Add ${missing.join(', ')} to a group in scripts/reference/settings.ts.`);
  return page(
    'Settings',
    'You configure Starling with flags or environment variables. These two commands are equivalent:',
    codeBlock('sh', 'npx starling start --port 3000', 'STARLING_PORT=3000 npx starling start'),
    "A flag overrides the variable, and an empty variable counts as unset. If a flag takes no value, set its variable to `true` or `false`. Settings that may contain a password have no flag, because every user of a machine can see a process's arguments. Starling warns about `STARLING_` variables that it does not recognize. [Commands](commands.md) lists the settings that each command accepts. The Option column gives the names for [`startStarling`](../building/embedding.md#run-starling-in-your-process).",
    ...Object.entries(groups).flatMap(([title, names]) => [
      `## ${title}`,
      table(['Variable', 'Flag', 'Option', 'Description'], names.map(rowOf)),
    ]),
    '## Remembered settings',
    'A site records the settings that protect it in its event log, without their secrets. A start or a command that omits one of them uses the recorded value, and the server prints it.',
    table(
      ['Setting', 'If you omit it', 'To end it'],
      [
        ['`STARLING_BACKEND_ONLY`', 'It keeps its value, also in a restored site.', 'Set it to `false`.'],
        ['`STARLING_OPERATORS`', 'The roles end, but nobody can sign up with the listed handles.', 'Set another list.'],
        [
          '`STARLING_INTERNET_ACCESS`, `STARLING_WEBHOOK_TYPES`, `STARLING_BACKUP_DAYS`, `STARLING_KEEP_DAYS`, `STARLING_REMOTE_CONTENT_DAYS`',
          'It keeps its value, also in a restored site.',
          'Set another value.',
        ],
        [
          '`STARLING_BACKUP_TO`, `STARLING_MEDIA`',
          'A directory stays in use. With a bucket, Starling refuses to start.',
          'Set it to `none`.',
        ],
        ['`DATABASE_URL`, `STARLING_SITE_KEY`', 'Starling refuses to start.', 'Set it to `none`.'],
      ],
    ),
    'A new `DATABASE_URL` is refused if that database is empty, and a new `STARLING_MEDIA` if that store [lacks the uploads](../running/media.md#storage).',
    'A copy of a site does not inherit the last two rows, because it could damage its original. Only a recovered one continues the backup, in a folder of its own, after `starling outbound allow`. A restored or moved site asks you for `STARLING_BACKUP_TO` if the original had one, and a data directory that you have renamed or copied asks for each of the four that it used. While the original directory exists, its copy cannot use the same database, media store or backup location.',
    '## Other variables',
    table(
      ['Variable', 'Description'],
      [
        ['`STARLING_NATS_SERVER`', 'Path of the `nats-server` executable for `starling cluster` and the tests (default: found on `PATH`)'],
        [
          '`STARLING_POSTGRES_BIN`',
          'Directory that contains `postgres` and `initdb` for the [embedded PostgreSQL](../running/postgresql.md)',
        ],
        [
          '`PGHOST`, `PGPORT`, `PGUSER`, `PGPASSWORD`, `PGDATABASE`, `PGSSLMODE`, `PGSSLROOTCERT`, `PGSSLCERT`, `PGSSLKEY`',
          'Supply the parts that `DATABASE_URL` leaves out',
        ],
        ['`OTEL_*`', 'Turn on and configure [tracing](../running/tracing.md#settings)'],
        ['`NO_COLOR`', 'Disables colors'],
        ['`CI`', 'Prints progress as plain lines instead of a bar'],
        ['`TERM=dumb`', 'Disables both colors and progress bars'],
        [
          '`NODE_OPTIONS`',
          '`--max-semi-space-size=64 --v8-pool-size=0` gives you the Node.js options of `npm start`: faster replays and shorter garbage collection pauses, for up to 150 MB more memory. `npm start` leaves out the first on a machine with less than 1.5 GB',
        ],
      ],
    ),
  );
}

function rowOf(name: SettingName): string[] {
  const { environment, flag, placeholder, description }: Setting = settings[name];
  return [
    code(environment),
    flag === undefined ? '' : code(`--${flag} ${placeholder ?? ''}`.trim()),
    code(name),
    capitalize(fromHelpText(description)),
  ];
}
