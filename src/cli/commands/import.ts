import { readdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import { readConfig } from '../../config/config.ts';
import { limits } from '../../config/limits.ts';
import { serverSettings } from '../../config/settings.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { CommandContext } from '../command.ts';
import { postsFormats } from '../../import/posts-format.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { previewLines, summaryLines } from '../output/import-summary.ts';
import { importOperation, parseImportArguments } from '../../operations/import/operation.ts';
import { previewImport } from '../../import/import-network.ts';
import { migrationSwitches } from '../../network/integration/migration/batch.ts';
import { importRows } from './import-rows.ts';

export const spec: CommandSpec = {
  name: 'import',
  summary: "Import archives from Twitter/X, Mastodon or Starling, tables of follows and posts, or a product's data.",
  options: {
    follows: {
      placeholder: 'FILE',
      description: "follows to import: a table of follower and followee (handles or numbers), or one user's following_accounts.csv",
    },
    posts: {
      placeholder: 'FILE',
      description:
        'posts to import: an archive (ZIP or folder), a folder of archives, a table with a "text" column, or a text file with one post per line',
    },
    rows: {
      placeholder: 'FILE',
      description:
        "a product's users, channels, posts and their relations as JSON Lines, with its own ids and dates; see docs/building/migration.md",
    },
    update: { description: 'with --rows: also change and delete what earlier rows created, unless it was changed in Starling' },
    history: { description: 'with --rows: add new posts as history, which does not enter home timelines or subscriptions' },
    compare: { description: 'with --rows: write nothing, list the differences, and exit with code 1 if there are any' },
    deletions: {
      placeholder: 'FILE',
      description: 'with --compare: write the rows that delete what your file no longer has to this new file',
    },
    author: { placeholder: 'HANDLE', description: 'author of the posts, if the file names no author or you want a different handle' },
    'followers-only': {
      description: "make an archive's account private and all its posts followers-only",
    },
    public: {
      description: 'the tweets were public; without this, they are followers-only unless their archive shows that they were public',
    },
    'same-users': {
      placeholder: 'LIST',
      description: 'comma-separated handles, or "all", whose existing accounts belong to the people with those names in the files',
    },
    server: {
      placeholder: 'HOST',
      description: 'the server that following_accounts.csv or a Misskey export comes from, such as mastodon.social',
    },
    'dry-run': { description: 'check the files and show what would be imported, without writing anything' },
    'date-column': {
      placeholder: 'NAME',
      description:
        'the column of a posts table that has its dates (default: one such as created_at). Dated posts appear in profiles and search, but not in timelines; "none" dates them today',
    },
    'ignore-columns': {
      placeholder: 'LIST',
      description: 'comma-separated columns that do not mark rows as private or deleted, although their names suggest it',
    },
    'keep-values': {
      placeholder: 'LIST',
      description: 'import the rows with these values, which Starling does not know or would skip, such as status=1,status=archived',
    },
    'skip-values': { placeholder: 'LIST', description: 'skip the rows with these values, such as status=0,status=flagged' },
    report: { placeholder: 'FILE', description: 'write a list of everything that was skipped to this new CSV file' },
    'posts-format': {
      placeholder: 'FORMAT',
      description: '"lines" or "table"; needed only if the import reports that the format of the posts file is ambiguous',
    },
    reactions: {
      placeholder: 'FILE',
      description: 'likes and reposts to import: a table with the columns "user", "post" and optionally "type" (default type: like)',
    },
    messages: {
      placeholder: 'FOLDER',
      description:
        "direct messages to import: a Starling export (ZIP or folder), or a folder of exports. The messages that each export's owner sent are delivered to the accounts that were imported from the same site, or that --same-users names",
    },
    password: {
      placeholder: 'TEXT',
      description: `password for all new accounts (at least ${limits.passwordLengthMin} characters); without it, they cannot log in`,
    },
    seed: { placeholder: 'NUMBER', description: 'random seed for assigning authors to posts that have none (default 1)' },
    'in-flight': {
      placeholder: 'NUMBER',
      description: `number of concurrent writes, from 1 to ${limits.importInFlightMax} (default ${limits.importInFlightDefault})`,
    },
  },
  settings: ['data', 'log', 'space', 'logLevel', 'label', 'backendOnly'],
  environment: [...serverSettings, 'media'],
  notes: [
    `A ZIP file can be up to ${limits.importZipBytesMax / 1024 ** 3} GiB.`,
    'Tables can be CSV, TSV or JSON, in UTF-8 or in UTF-16 with a byte order mark, and optionally gzipped. docs/running/import-tables.md describes the formats.',
    'Rows that a column such as "is_private" or "deleted_at" marks are skipped, and an unknown status stops the import. The summary names every column that is ignored.',
    'Numeric user ids become handles: 1117 becomes u1117. Posts without an author are assigned at random to the accounts that the follows table created, favoring those with many followers.',
    'Images are saved to the media store of the running server. If Starling is not running, set STARLING_MEDIA as you do for "starling start".',
    'All files are validated first. If a line is invalid, the command reports it and imports nothing. To resume an interrupted import, run it again with the same files and seed; nothing is duplicated. With different follows or a different seed, posts without an author get different authors and are imported a second time.',
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const { follows, posts, author, reactions, messages, rows, password } = given.text;
  if ((follows ?? posts ?? messages ?? rows) === undefined)
    throw new UsageError('nothing to import: pass --follows FILE, --posts FILE, --rows FILE or --messages FOLDER');
  const seed = wholeNumber(given, 'seed', 1, 0, 2 ** 32 - 1);
  const inFlight = wholeNumber(given, 'in-flight', limits.importInFlightDefault, 1, limits.importInFlightMax);
  const length = password === undefined ? undefined : [...password].length;
  if (length !== undefined && (length < limits.passwordLengthMin || length > limits.passwordLengthMax)) {
    throw new UsageError(`--password: expected ${limits.passwordLengthMin} to ${limits.passwordLengthMax} characters`);
  }
  const postsFormat = given.text['posts-format'];
  if (postsFormat !== undefined && !postsFormats.some((format) => format === postsFormat))
    throw new UsageError(`--posts-format: "${postsFormat}" is neither ${postsFormats.join(' nor ')}`);
  if (given.switches.has('public') && given.switches.has('followers-only'))
    throw new UsageError('pass either --public or --followers-only');
  const isDryRun = given.switches.has('dry-run');
  if (isDryRun && given.text['report'] !== undefined) throw new UsageError('--dry-run writes no file: omit --report');
  if (given.text['deletions'] !== undefined && !given.switches.has('compare'))
    throw new UsageError('--deletions works only with --compare');
  const config = readConfig(given.flags);
  if (rows !== undefined) {
    const isGiven = (name: string) => given.text[name] !== undefined || given.switches.has(name);
    const other = Object.keys(spec.options!).find(
      (name) => isGiven(name) && !['rows', 'dry-run', 'report', 'deletions', ...migrationSwitches].includes(name),
    );
    if (other !== undefined) throw new UsageError(`--rows cannot be combined with --${other}`);
    return importRows(given, context, config, await isEmpty(config.dataDirectory));
  }
  const misplaced = migrationSwitches.find((name) => given.switches.has(name));
  if (misplaced !== undefined) throw new UsageError(`--${misplaced} works only with --rows`);
  const path = (file: string | undefined) => (file === undefined ? undefined : resolve(file));
  const files = { follows: path(follows), posts: path(posts), reactions: path(reactions), messages: path(messages) };
  const options = {
    dateColumn: given.text['date-column'],
    ignoreColumns: given.text['ignore-columns'],
    keepValues: given.text['keep-values'],
    skipValues: given.text['skip-values'],
    server: given.text['server'],
    report: path(given.text['report']),
    sameUsers: given.text['same-users'],
    wasPublic: given.switches.has('public'),
    followersOnly: given.switches.has('followers-only'),
  };
  const args = { ...files, ...options, postsFormat, author, password, seed, inFlight };
  const reading = { signal: context.interrupts.signal, count: () => undefined, isClosedSite: config.backendOnly };
  const preview = () => previewImport(parseImportArguments(args), reading);
  // Starting a node creates the data directory, which an import that cannot succeed should not leave behind.
  const beforeTemporaryNode = async () => void ((await isEmpty(config.dataDirectory)) && (await preview()));
  const lines = isDryRun
    ? previewLines(await preview(), given.text)
    : summaryLines(
        await context.doOperation(importOperation, args, { config, roles: ['actors', 'projections'], beforeTemporaryNode }),
        given.text,
      );
  for (const line of lines) context.terminal.print(line);
  return 0;
}

async function isEmpty(directory: string): Promise<boolean> {
  return (await readdir(directory).catch(() => [])).length === 0;
}
