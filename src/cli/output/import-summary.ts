import { counted } from '../../text/counted.ts';
import { duration } from '../terminal/progress.ts';
import type { ImportSummary } from '../../operations/import/import-network.ts';
import type { LeftOut } from '../../operations/import/left-out.ts';

type Given = Readonly<Partial<Record<'reactions' | 'messages' | 'password' | 'report', string>>>;

/** What `starling import` prints at the end. `given` are its options. */
export function* summaryLines(summary: ImportSummary, given: Given): Generator<string> {
  const { users, knownUsers, repeated, absent, leftOut, warnings = [], examples = {} } = summary;
  const imported = `${counted(users, 'user')}, ${counted(summary.follows, 'follow')} and ${counted(summary.posts, 'post')}`;
  yield `Imported ${imported} in ${duration(summary.elapsedMs / 1000)}.`;
  if (given.reactions !== undefined) yield `They like and repost ${counted(summary.reactions, 'time')}.`;
  if (knownUsers > 0) yield `${counted(knownUsers, 'user')} already had an account.`;
  if (repeated > 0) yield `${repeated.toLocaleString('en-US')} of the follows, posts and reactions had been imported before.`;
  if (summary.locked) yield `Made ${counted(summary.locked, 'account')} private, to match the archive or to protect followers-only posts.`;
  if (summary.pictures) yield `Stored ${counted(summary.pictures, 'picture')}.`;
  const added = Object.entries(summary.added ?? {}).map(([kind, count]) => counted(count, kind));
  if (added.length > 0) yield `Added ${added.join(', ')}.`;
  if (given.messages !== undefined && !summary.added?.message) yield 'No message was added.';

  function* itemized(label: string, entries: readonly LeftOut[]): Generator<string> {
    for (const { what, count } of entries) {
      yield `${label}: ${what} (${count.toLocaleString('en-US')}).`;
      for (const item of examples[what] ?? []) yield `  ${item}`;
    }
  }
  if (absent.length > 0) yield `Left out, with all that concerns them: ${listed(absent)}.`;
  yield* itemized('Left out', leftOut);
  yield* itemized('Warning', warnings);
  if (warnings.length > 0) yield 'These posts are still visible. "starling post delete ID" deletes one.';
  if (given.report !== undefined) yield `The full list of what was left out is in ${given.report}.`;
  else if ([...leftOut, ...warnings].some(({ what, count }) => count > (examples[what]?.length ?? count)))
    yield 'For the full list, run the import again with --report FILE.';
  if (summary.hasPublicTweets)
    yield 'The tweets are public, unless the account is private here. Archives do not always mark protected or Circle tweets, so please review them.';
  if (users > knownUsers && given.password === undefined)
    yield 'Nobody can log in as the new users yet: "starling user password HANDLE" gives one of them a password.';
}

/** People who are named in the result: with more, the list would push away all else. */
const listedMax = 100;

/** `carla (suspended), dan (deleted)` */
function listed(absent: ImportSummary['absent']): string {
  const names = absent.slice(0, listedMax).map(({ handle, absence }) => `${handle} (${absence})`);
  const more = absent.length - names.length;
  return `${names.join(', ')}${more > 0 ? ` and ${more.toLocaleString('en-US')} more` : ''}`;
}
