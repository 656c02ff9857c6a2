// Writes the pages for look-up out of the code that they describe: `npm run generate`. A test compares them.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { commands } from '../src/cli/command-line.ts';
import type { CommandSpec } from '../src/cli/terminal/arguments.ts';
import { limits } from '../src/config/limits.ts';
import { stateTables } from '../src/network/state-tables.ts';
import { settings } from '../src/config/settings.ts';
import type { Setting } from '../src/config/settings.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

/** By path. */
export const referencePages: Readonly<Record<string, () => string | Promise<string>>> = {
  'docs/reference/commands.md': commandsPage,
  'docs/reference/settings.md': settingsPage,
  'docs/reference/limits.md': limitsPage,
  'docs/reference/data.md': dataPage,
};

async function commandsPage(): Promise<string> {
  const specs = await Promise.all(
    Object.values(commands).map(async ({ load }) => {
      const command = await load();
      if (!('actions' in command)) return [command.spec];
      return Object.values(command.actions).map(({ spec }) => spec);
    }),
  );
  return page(
    '# Commands',
    'How is Starling started, filled, looked at and repaired? `npx starling COMMAND --help` explains its arguments, settings and traps: read it before you import, replay, restore or copy a log.',
    table(
      ['exit code', 'means'],
      Object.entries({ 0: 'done', 1: 'it failed, or found something wrong', 2: 'it was called wrongly', 130: 'it was interrupted' }),
    ),
    'Results go to standard output, progress and logs to standard error. With `--json`, commands that list or change something print JSON for programs.',
    'Commands that need a node reach it through its data directory, as the user that it runs as. Where none runs, they start one without a gateway for as long as they take. `--data`, `--log`, `--space` and `--log-level` say which system is meant: [settings](settings.md).',
    ...specs.flat().flatMap(commandSection),
  );
}

function commandSection({ name, summary, positionals = [], options = {} }: CommandSpec): string[] {
  const words = positionals.map((each) => (each.optional ? `[${each.name}]` : each.name));
  const flags = Object.entries(options).map(([flag, { placeholder, required }]) => {
    const text = placeholder === undefined ? `--${flag}` : `--${flag} ${placeholder}`;
    return required ? text : `[${text}]`;
  });
  const usage = code(['starling', name, ...words, ...flags].join(' '));
  return [`## ${name}`, usage, escaped(summary)];
}

function settingsPage(): string {
  const rows = Object.values<Setting>(settings).map(({ environment, flag, description }) => [
    code(environment),
    flag === undefined ? '' : code(`--${flag}`),
    description,
  ]);
  return page(
    '# Settings',
    'What can be set, and how? A flag goes before the variable, and that before the default. An empty variable counts as not set. Settings that may hold a password have no flag, since everybody on a machine can see those. Unknown `STARLING_` variables get a warning.',
    table(['variable', 'flag', 'meaning'], rows),
    '## Other variables',
    table(
      ['variable', 'effect'],
      [
        ['`STARLING_NATS_SERVER`', 'the `nats-server` program that `starling cluster` and the tests start; otherwise the one on `PATH`'],
        [
          '`STARLING_POSTGRES_BIN`',
          'the folder with `postgres` and `initdb` for the [embedded PostgreSQL](../running/postgresql.md#the-embedded-postgresql)',
        ],
        ['`NO_COLOR`, `TERM=dumb`', 'no colours'],
        ['`CI`, `TERM=dumb`', 'progress comes as plain lines'],
        [
          '`NODE_OPTIONS=--max-semi-space-size=64 --v8-pool-size=0`',
          'as `npm start` has it: quicker replays and shorter pauses, for up to 150 MB more',
        ],
      ],
    ),
  );
}

/** Limits that nobody meets from outside, or that another page tells. */
const inner = new Set<string>([
  'eventsPerCommitMax',
  'commitBytesMax',
  'appendsWaitingMax',
  'jetStreamHeaderBytes',
  'rememberedCommandsMin',
  'rememberedCommandsMax',
  'commandsPerNodeMax',
  'activeActorsMax',
  'commandsTogetherMax',
  'databaseConnections',
  'databaseConnectionsMin',
  'introspectionComplexity',
  'queryComparisonMax',
  'passwordHashesConcurrent',
  'passwordHashesWaitingMax',
  'messagePartsMax',
  'importInFlightDefault',
  'importInFlightMax',
  'verifyUsersDefault',
  'verifyEntriesPerUserMax',
  'sweepDoubtfulMax',
  'memberSilentMs',
  'membersMax',
  'addresseesMax',
  'reportsPerDecisionMax',
  'mailKeptMs',
  'resetLinkMs',
  'operatorLinkMs',
  'confirmLinkMs',
  'undoLinkMs',
  'mediaStoreMs',
  'mediaFreeBytesMin',
  'mailboxSizeMax',
  'rememberedCommandsMs',
  'caughtUpTimeoutMs',
  'drainMs',
  'requestWaitMs',
  'proofMs',
  'logInLinkMs',
  'challengesPerAddressMax',
  'resumeEntriesMax',
  'subscriberBufferEntriesMax',
  'subscriberExecutionsWaitingMax',
  'throughputEveryMsMin',
  'throughputEveryMsMax',
  'conversationPeopleMax',
  'mediaWaitingMax',
  'mediaDecodeMs',
  'exportsAtOnceMax',
  'readyLagCommitsMax',
  'readyStillMs',
] satisfies (keyof typeof limits)[]);

function withUnit(name: keyof typeof limits): string {
  const value = limits[name];
  const times = { d: 86_400_000, min: 60_000, s: 1_000, ms: 1 };
  const units: Record<string, number> = name.includes('Ms') ? times : name.includes('Bytes') ? { MiB: 1024 ** 2, KiB: 1024 } : {};
  const [unit, size] = Object.entries(units).find(([, each]) => value % each === 0) ?? ['', 1];
  return `${(value / size).toLocaleString('en')} ${unit}`.trim();
}

/** A comment goes for all the entries up to the next one. Its reason, behind a colon or in a second sentence, is left out. */
function limitsPage(): string {
  const parts: string[] = [];
  let rows: string[][] = [];
  let [title, comment] = ['', ''];
  const source = readFileSync(join(root, 'src/config/limits.ts'), 'utf8').replaceAll(/\/\*\*[^/]*\*\//g, (text) =>
    text.replaceAll(/\s*\n\s*(?:\*(?!\/))?\s*/g, ' '),
  );
  const endTable = () => {
    if (rows.length > 0) parts.push(title, rows.map(([what, limit]) => `- ${escaped(what!)}: **${limit}**`).join('\n'));
    rows = [];
  };
  for (const line of source.split('\n')) {
    const heading = /^ {2}\/\/ -+ (.+)$/.exec(line)?.[1];
    if (heading !== undefined) {
      endTable();
      title = `## ${heading[0]!.toUpperCase()}${heading.slice(1)}`;
    }
    comment = /^ {2}\/\*\* (.+) \*\/$/.exec(line)?.[1]?.split(/: |\. |\.$/)[0] ?? comment;
    const name = /^ {2}(\w+):/.exec(line)?.[1];
    if (name === undefined || inner.has(name)) continue;
    const value = withUnit(name as keyof typeof limits);
    const before = rows.at(-1);
    // What is said of several limits at once stands once.
    if (before?.[0] === comment) rows[rows.length - 1] = [comment, `${before[1]}; ${value}`];
    else rows.push([comment, value]);
  }
  endTable();
  return page(
    '# Limits',
    'What is refused, and from where on? These are no settings. [`src/config/limits.ts`](../../src/config/limits.ts) has their reasons, and the rest.',
    ...parts,
  );
}

function dataPage(): string {
  const rows = stateTables.map(({ name, description, backup }) => [
    description,
    code(name),
    typeof backup === 'string' ? { all: 'yes', none: 'no' }[backup] : backup.description,
  ]);
  return page(
    '# Data outside the log',
    'This page tells you what you lose with the PostgreSQL database, and what a [backup](../running/backups.md) restores. Starling rebuilds accounts, posts, follows, direct messages and all other read models from the event log. It cannot rebuild the tables below, or the files of [pictures](../running/media.md). `starling replay` leaves both unchanged.',
    table(['data', 'table', 'in a backup'], rows),
    'Backups leave out short-lived rows, so that a restore neither sends old mail again nor revives a link that was already used. `starling log copy` copies those rows too, because a copy takes over from its source.',
    '## After losing the database',
    'If Starling starts with an empty database on an existing log, it logs a warning, and `starling status` repeats it for a week. To get the tables back, restore a backup or start with the previous database.',
    "If you continue without them, everyone has to log in again, confirm their email address again, and add the server to their apps again. Nothing becomes more public: the registration mode and each user's default post visibility are events. Gateways rebuild the rows of posted pictures from the log and the store, and compute new checksums from the files as they are. Files that were uploaded but never posted remain; `starling verify --media` lists them.",
  );
}

function page(...parts: readonly string[]): string {
  return `${parts.join('\n\n')}\n`;
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [head, head.map(() => '---'), ...rows.map((row) => row.map(escaped))];
  return lines.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** Text as Markdown, but for what stands between backquotes. */
function escaped(text: string): string {
  return text
    .split(/(`[^`]*`|\[[^\]]*\]\([^)]*\))/)
    .map((part, index) => (index % 2 === 1 ? part : part.replaceAll(/[*_<|]/g, String.raw`\$&`)))
    .join('');
}

const code = (text: string): string => `\`${text}\``;

if (process.argv[1] === fileURLToPath(import.meta.url))
  for (const [path, write] of Object.entries(referencePages)) writeFileSync(join(root, path), await write());
