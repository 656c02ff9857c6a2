import { resolve } from 'node:path';
import { readConfig } from '../../config/config.ts';
import { limits } from '../../config/limits.ts';
import { serverSettings } from '../../config/settings.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { CommandContext } from '../command.ts';
import { postsFormats } from '../../operations/import/posts-format.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { summaryLines } from '../output/import-summary.ts';
import { importJob } from '../../operations/import/job.ts';

export const spec: CommandSpec = {
  name: 'import',
  summary: 'Import archives from Twitter/X, Mastodon or Starling, or tables of follows and posts.',
  options: {
    follows: {
      placeholder: 'FILE',
      description: 'who follows whom: a table of follower and followee, as handles or numbers, or the following_accounts.csv of one person',
    },
    posts: {
      placeholder: 'FILE',
      description: 'an archive (ZIP or folder), a folder of archives, a table with a "text" column, or a text file with one post per line',
    },
    author: { placeholder: 'HANDLE', description: 'who wrote the posts, where the file does not say it or has another name' },
    'followers-only': {
      description: 'make the account of an archive private and all its posts followers-only; use it for protected tweets',
    },
    server: {
      placeholder: 'HOST',
      description: 'the server that following_accounts.csv or a Misskey export comes from, such as mastodon.social',
    },
    report: { placeholder: 'FILE', description: 'list everything that was left out in this new CSV file' },
    'posts-format': { placeholder: 'FORMAT', description: 'lines or table, for a file that could be either: import asks for it then' },
    reactions: {
      placeholder: 'FILE',
      description: 'who likes and reposts which post: a table of "user", "post" and, for more than likes, "type"',
    },
    messages: {
      placeholder: 'FOLDER',
      description:
        "a Starling export (ZIP or folder), or a folder of them: each owner's own messages go to those who have the same handles here",
    },
    password: {
      placeholder: 'TEXT',
      description: `one password for all of them (${limits.passwordLengthMin} characters or more); without it nobody can log in as them`,
    },
    seed: { placeholder: 'NUMBER', description: 'of the generator that draws the authors of the posts (default 1)' },
    'in-flight': {
      placeholder: 'NUMBER',
      description: `commands on their way at once, 1 to ${limits.importInFlightMax} (default ${limits.importInFlightDefault})`,
    },
  },
  settings: ['data', 'log', 'space', 'logLevel', 'label'],
  environment: [...serverSettings, 'media'],
  notes: [
    `A ZIP may have up to ${limits.importZipBytesMax / 1024 ** 3} GiB. Tweets become public unless the archive shows that the account was protected or you add --followers-only.`,
    'Files come as spreadsheets, editors and programs save them (CSV, tabs, JSON, UTF-8 or UTF-16), plain or gzip. docs/running/import.md shows the forms.',
    'Number 1117 becomes the user u1117. Posts without an author get one at random, more often someone with many followers.',
    'Pictures go where the running Starling keeps them. If none runs, set STARLING_MEDIA as for its start.',
    'All files are checked to the end first: a wrong line is named, and nothing is imported. An import that was interrupted goes on where it was when it is run again with the same files and seed, and nothing is doubled. Other follows, or another seed, draw other authors: posts of an earlier import come once more, from them.',
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const { follows, posts, author, reactions, messages, password } = given.text;
  if (follows === undefined && posts === undefined && messages === undefined)
    throw new UsageError('--follows FILE is needed: it says who the users are; or --posts FILE with posts whose authors are known');
  const seed = wholeNumber(given, 'seed', 1, 0, 2 ** 32 - 1);
  const inFlight = wholeNumber(given, 'in-flight', limits.importInFlightDefault, 1, limits.importInFlightMax);
  const length = password === undefined ? undefined : [...password].length;
  if (length !== undefined && (length < limits.passwordLengthMin || length > limits.passwordLengthMax)) {
    throw new UsageError(`--password: ${limits.passwordLengthMin} to ${limits.passwordLengthMax} characters are wanted`);
  }
  const postsFormat = given.text['posts-format'];
  if (postsFormat !== undefined && !postsFormats.some((format) => format === postsFormat))
    throw new UsageError(`--posts-format: "${postsFormat}" is neither ${postsFormats.join(' nor ')}`);
  const config = readConfig(given.flags);
  const path = (file: string | undefined) => (file === undefined ? undefined : resolve(file));
  const files = { follows: path(follows), posts: path(posts), reactions: path(reactions), messages: path(messages) };
  // Options that were not given are not sent, because a node of an older release refuses unknown ones.
  const forArchives = {
    server: given.text['server'],
    report: path(given.text['report']),
    followersOnly: given.switches.has('followers-only') || undefined,
  };
  const args = { ...files, ...forArchives, postsFormat, author, password, seed, inFlight };
  const summary = await context.doJob(importJob, args, { config, roles: ['actors', 'projections'] });
  for (const line of summaryLines(summary, given.text)) context.terminal.print(line);
  return 0;
}
