import { openCopyTarget, type LogAddress } from '../src/operations/log-copy/log-address.ts';
import { systemClock } from '../src/platform/clock.ts';
import type { RecordedCommit } from '../src/events/event-log.ts';
import type { DomainEvent } from '../src/events/event-types.ts';
import { newLogId, newNamespace, userIdOf, userStreamOf, type CommandId, type UserId } from '../src/events/ids.ts';
import type { AccountKey } from '../src/platform/handle.ts';
import { hashPassword } from '../src/gateway/sessions/passwords.ts';
import { silentLogger } from '../src/platform/logger.ts';
import { newPostId, type PostId } from '../src/network/model/values/post-id.ts';
import { seededRandom, type Random } from '../src/platform/random.ts';

// Generates a network's history directly into a log, without actors. Users are named p0, p1 and so on, in order of popularity. Half of them
// follow p0.

export const generatedPassword = 'correct horse';
export const generatedHandle = (rank: number) => `p${rank}` as AccountKey;

/** Mean activity per user. */
const perUser = { follows: 6.6, posts: 3.3, reactions: 0.8 };
const defaultTiming = { begin: Date.UTC(2025, 4, 1), msBetweenCommits: 200 };
const batchSize = 8_192;

/**
 * Creates a data directory without read models, which `starling replay` builds fastest. The same seed yields the same data, except for the
 * password salt.
 */
export function generateNetwork(directory: string, userCount: number, seed = 1): Promise<{ readonly commits: number }> {
  return writeHistory(directory, userCount, seed, generateEvents);
}

/** Yields pairs of user index and event, in log order. */
export type History = (
  ids: readonly UserId[],
  passwordHash: string,
  random: Random,
  newId: () => PostId,
) => Iterable<[number, DomainEvent]>;

/** Creates a log that contains the history. `target` is its address, or a new data directory. */
export async function writeHistory(
  target: LogAddress | string,
  userCount: number,
  seed: number,
  history: History,
  { begin, msBetweenCommits } = defaultTiming,
): Promise<{ readonly commits: number }> {
  const random = seededRandom(seed);
  const source = { id: newLogId(random), namespace: newNamespace(random), dense: true };
  const ids = Array.from({ length: userCount }, (_, rank) => userIdOf(generatedHandle(rank), source.namespace));
  const [versions, lastCommits] = [new Uint32Array(userCount), new Uint32Array(userCount)];
  const passwordHash = await hashPassword(generatedPassword);
  const batch: RecordedCommit[] = [];
  let commit = 0;
  const clock = { ...systemClock, now: () => begin + commit * msBetweenCommits };
  const address: LogAddress = typeof target === 'string' ? { engine: 'lmdb', directory: target } : target;
  const log = await openCopyTarget(address, source, { clock, random, logger: silentLogger });
  try {
    await log.begin();
    for (const [user, event] of history(ids, passwordHash, random, () => newPostId(clock, random))) {
      commit += 1;
      batch.push({
        commit,
        stream: userStreamOf(ids[user]!),
        firstVersion: versions[user]!++,
        predecessor: lastCommits[user] || null,
        time: clock.now(),
        metadata: { commandId: `generated-${commit}` as CommandId, fingerprint: 'generated00' },
        events: [event],
      });
      lastCommits[user] = commit;
      if (batch.length === batchSize) await log.append(batch.splice(0));
    }
    if (batch.length > 0) await log.append(batch);
    await log.finish();
  } finally {
    await log.close();
  }
  return { commits: commit };
}

function* generateEvents(
  ids: readonly UserId[],
  passwordHash: string,
  random: Random,
  newId: () => PostId,
): Generator<[number, DomainEvent]> {
  const userCount = ids.length;
  /** A higher power skews the result toward low indexes. */
  const draw = (count: number, power: number) => Math.floor(count * random.float() ** power);
  const posts: { readonly postId: PostId; readonly authorId: UserId }[] = [];
  const recentPost = () => posts[posts.length - 1 - draw(posts.length, 4)]!;
  const followed = new Set<number>();

  for (let rank = 0; rank < userCount; rank++)
    yield [rank, { type: 'UserRegistered', handle: generatedHandle(rank), name: `${wordOf(random)} ${wordOf(random)}`, passwordHash }];

  const all = perUser.follows + perUser.posts + perUser.reactions;
  for (let left = Math.round(userCount * all); left > 0; left--) {
    const roll = random.float() * all;
    if (roll < perUser.follows) {
      // The users who follow the most are not the most popular ones.
      const follower = userCount - 1 - draw(userCount, 1.6);
      const followee = random.float() < 0.1 ? 0 : draw(userCount, 3);
      const other = followed.has(follower * userCount + followee) ? draw(userCount, 1) : followee;
      if (follower === other || followed.has(follower * userCount + other)) continue;
      followed.add(follower * userCount + other);
      yield [follower, { type: 'UserFollowed', followeeId: ids[other]! }];
    } else if (roll < perUser.follows + perUser.posts || posts.length === 0) {
      const [author, postId] = [draw(userCount, 2.5), newId()];
      const isReply = posts.length > 0 && random.float() < 0.1;
      yield [author, { type: 'PostCreated', postId, text: textOf(random), ...(isReply && { inReplyTo: recentPost() }) }];
      posts.push({ postId, authorId: ids[author]! });
    } else {
      yield [draw(userCount, 1), { type: random.float() < 0.9 ? 'PostLiked' : 'PostReposted', ...recentPost() }];
    }
  }
}

const syllables = [...'bdklmnrst'].flatMap((consonant) => [...'aeio'].map((vowel) => consonant + vowel));
const vocabulary = Array.from({ length: 30_000 }, (_, rank) =>
  rank.toString(syllables.length).replaceAll(/./g, (digit) => syllables[Number.parseInt(digit, syllables.length)]!),
);

/** By Zipf's law. */
const wordOf = (random: Random): string => vocabulary[Math.floor(vocabulary.length ** random.float())]!;

export function textOf(random: Random): string {
  const text = Array.from({ length: 5 + Math.floor(random.float() * 16) }, () => wordOf(random)).join(' ');
  return random.float() < 0.2 ? `${text} #${wordOf(random)}` : text;
}
