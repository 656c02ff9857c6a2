import { limits } from '../../config/limits.ts';
import { skipReasons } from '../../import/archive/archived-post.ts';
import { counted } from '../../text/counted.ts';
import { duration } from '../terminal/progress.ts';
import type { ImportSummary } from '../../import/import-network.ts';
import type { Skipped } from '../../import/skipped.ts';
import { describeSkipReason } from './skip-reasons.ts';
import { sanitizeLine } from '../../text/control-characters.ts';

type ImportFlags = Readonly<Partial<Record<'reactions' | 'messages' | 'password' | 'report', string>>>;

/** Yields the summary that `starling import` prints. `args` contains the command's options. */
export function* summaryLines(summary: ImportSummary, args: ImportFlags): Generator<string> {
  const { users, knownUsers, repeated, absent, leftOut, warnings = [], examples = {} } = summary;
  yield `Imported ${formatTotals(summary)} in ${duration(summary.elapsedMs / 1000)}.`;
  if (args.reactions !== undefined) yield `Imported ${counted(summary.reactions, 'reaction')} (likes and reposts).`;
  if (knownUsers > 0) yield `${counted(knownUsers, 'user')} already had an account.`;
  if (repeated > 0) yield `${repeated.toLocaleString('en-US')} of the follows, posts and reactions had been imported before.`;
  if (summary.locked) yield `Made ${counted(summary.locked, 'account')} private, to match the archive or to protect followers-only posts.`;
  if (summary.pictures) yield `Stored ${counted(summary.pictures, 'image')}.`;
  const added = Object.entries(summary.added ?? {}).map(([kind, count]) => counted(count, kind));
  if (added.length > 0) yield `Added ${added.join(', ')}.`;
  if (args.messages !== undefined && !summary.added?.message) yield 'No direct messages were added.';

  if (absent.length > 0) yield `Skipped these inactive accounts and everything that involves them: ${formatInactive(absent)}.`;
  if (summary.narrowed) yield `${describeNarrowed(summary.narrowed)} They are followers-only here, because this site is not members-only.`;
  yield* itemized('Skipped', leftOut, examples);
  if (summary.skippedMayExist)
    yield 'Skipping a row does not remove a post that an earlier import created. To delete one, run "starling post delete ID".';
  yield* ignoredLines('Ignored', summary);
  yield* itemized('Warning', warnings, examples);
  if (warnings.length > 0) yield 'These posts are still visible. To delete one, run "starling post delete ID".';
  if (args.report !== undefined) yield `The full list of skipped items is in ${args.report}.`;
  else if ([...leftOut, ...warnings].some(({ what, count }) => count > (examples[what]?.length ?? count)))
    yield 'For the full list, run the import again with --report FILE.';
  if (summary.presumedPrivate) yield `${describePresumed(summary.presumedPrivate)} Without --public, such tweets become followers-only.`;
  if (summary.stayPrivate)
    yield `An earlier import made ${counted(summary.stayPrivate, 'post')} followers-only, which another import cannot change.`;
  if (summary.presumedPrivate ?? summary.stayPrivate)
    yield 'To publish them after all, go back to before that import with "starling recover … --undo-restrictions by:import", which loses all later posts, and import them again, with --public if they are tweets.';
  if (users > knownUsers && args.password === undefined)
    yield 'The new users cannot log in yet. To set a password, run "starling user password HANDLE".';
}

type Preview = Omit<ImportSummary, 'elapsedMs'>;

/** Yields what `starling import --dry-run` prints. */
export function* previewLines(preview: Preview, args: ImportFlags): Generator<string> {
  const { reactions, added, locked, narrowed, leftOut, examples = {} } = preview;
  yield `Would import ${formatTotals(preview)}.`;
  if (args.reactions !== undefined) yield `Would import ${counted(reactions, 'reaction')} (likes and reposts).`;
  if (added?.message) yield `Would add ${counted(added.message, 'message')}.`;
  if (locked) yield `Would make ${counted(locked, 'account')} private, to match the archive or to protect followers-only posts.`;
  if (narrowed) yield `${describeNarrowed(narrowed)} They would be followers-only, unless this site is members-only too.`;
  yield* itemized('Would skip', leftOut, examples);
  if (preview.skippedMayExist)
    yield "If an earlier import created a post from a row that is now private, that post would become followers-only permanently, and its author's account private.";
  if (leftOut.some(({ what }) => what === skipReasons.tooLong))
    yield `A dry run assumes the default post length of ${limits.postGraphemesMax} characters for posts that are dated today. The import uses your site's.`;
  yield* ignoredLines('Would ignore', preview);
  if (preview.presumedPrivate) yield `${describePresumed(preview.presumedPrivate)} Without --public, such tweets become followers-only.`;
  yield "Nothing was written. A dry run does not read images, and does not check which users and posts already exist. The import stops if an existing account may be someone else's.";
}

function formatTotals({ users, follows, posts }: Preview): string {
  return `${counted(users, 'user')}, ${counted(follows, 'follow')} and ${counted(posts, 'post')}`;
}

const describePresumed = (count: number): string => `The archive does not show who could read ${counted(count, 'tweet')}.`;

const describeNarrowed = (count: number): string =>
  `The archive has posts for all members of a members-only site (${count.toLocaleString('en-US')}).`;

function* itemized(label: string, entries: readonly Skipped[], examples: NonNullable<Preview['examples']>): Generator<string> {
  for (const { what, count } of entries) {
    yield `${label}: ${describeSkipReason(what)} (${count.toLocaleString('en-US')}).`;
    for (const item of examples[what] ?? []) yield `  ${item}`;
  }
}

function* ignoredLines(label: string, { ignored = [] }: Preview): Generator<string> {
  for (const { path, kind, names } of ignored) yield `${label} these ${kind} of ${sanitizeLine(path)}: ${names.join(', ')}.`;
}

/** A longer list of accounts would push the rest of the summary off the screen. */
const listedMax = 100;

/** `carla (suspended), dan (deleted)` */
function formatInactive(absent: ImportSummary['absent']): string {
  const names = absent.slice(0, listedMax).map(({ handle, absence }) => `${handle} (${absence})`);
  const more = absent.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` and ${more.toLocaleString('en-US')} more` : ''}`;
}
