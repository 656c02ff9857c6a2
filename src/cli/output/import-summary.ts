import { counted } from '../../text/counted.ts';
import { duration } from '../terminal/progress.ts';
import type { ImportSummary } from '../../import/import-network.ts';
import type { Skipped } from '../../import/skipped.ts';
import { describeSkipReason } from './skip-reasons.ts';

type ImportFlags = Readonly<Partial<Record<'reactions' | 'messages' | 'password' | 'report', string>>>;

/** Yields the summary that `starling import` prints. `args` contains the command's options. */
export function* summaryLines(summary: ImportSummary, args: ImportFlags): Generator<string> {
  const { users, knownUsers, repeated, absent, leftOut, warnings = [], examples = {} } = summary;
  const imported = `${counted(users, 'user')}, ${counted(summary.follows, 'follow')} and ${counted(summary.posts, 'post')}`;
  yield `Imported ${imported} in ${duration(summary.elapsedMs / 1000)}.`;
  if (args.reactions !== undefined) yield `Imported ${counted(summary.reactions, 'reaction')} (likes and reposts).`;
  if (knownUsers > 0) yield `${counted(knownUsers, 'user')} already had an account.`;
  if (repeated > 0) yield `${repeated.toLocaleString('en-US')} of the follows, posts and reactions had been imported before.`;
  if (summary.locked) yield `Made ${counted(summary.locked, 'account')} private, to match the archive or to protect followers-only posts.`;
  if (summary.pictures) yield `Stored ${counted(summary.pictures, 'image')}.`;
  const added = Object.entries(summary.added ?? {}).map(([kind, count]) => counted(count, kind));
  if (added.length > 0) yield `Added ${added.join(', ')}.`;
  if (args.messages !== undefined && !summary.added?.message) yield 'No direct messages were added.';

  function* itemized(label: string, entries: readonly Skipped[]): Generator<string> {
    for (const { what, count } of entries) {
      yield `${label}: ${describeSkipReason(what)} (${count.toLocaleString('en-US')}).`;
      for (const item of examples[what] ?? []) yield `  ${item}`;
    }
  }
  if (absent.length > 0) yield `Skipped these inactive accounts and everything that involves them: ${formatInactive(absent)}.`;
  yield* itemized('Skipped', leftOut);
  yield* itemized('Warning', warnings);
  if (warnings.length > 0) yield 'These posts are still visible. To delete one, run "starling post delete ID".';
  if (args.report !== undefined) yield `The full list of skipped items is in ${args.report}.`;
  else if ([...leftOut, ...warnings].some(({ what, count }) => count > (examples[what]?.length ?? count)))
    yield 'For the full list, run the import again with --report FILE.';
  if (summary.hasPublicTweets)
    yield 'The tweets are public, unless the account is private here. Archives do not always mark protected or Circle tweets, so please review them.';
  if (users > knownUsers && args.password === undefined)
    yield 'The new users cannot log in yet. To set a password, run "starling user password HANDLE".';
}

/** A longer list of accounts would push the rest of the summary off the screen. */
const listedMax = 100;

/** `carla (suspended), dan (deleted)` */
function formatInactive(absent: ImportSummary['absent']): string {
  const names = absent.slice(0, listedMax).map(({ handle, absence }) => `${handle} (${absence})`);
  const more = absent.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` and ${more.toLocaleString('en-US')} more` : ''}`;
}
