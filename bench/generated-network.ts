import { openCopyTarget } from '../src/operations/log-copy/log-address.ts';
import { systemClock } from '../src/platform/clock.ts';
import type { RecordedCommit } from '../src/events/event-log.ts';
import type { DomainEvent } from '../src/events/event-types.ts';
import { newLogId, newNamespace, userIdOf, userStreamOf } from '../src/events/ids.ts';
import type { CommandId, UserId } from '../src/events/ids.ts';
import type { Handle } from '../src/platform/handle.ts';
import { hashPassword } from '../src/gateway/sessions/passwords.ts';
import { silentLogger } from '../src/platform/logger.ts';
import { newPostId } from '../src/network/model/post-id.ts';
import type { PostId } from '../src/network/model/post-id.ts';
import { seededRandom } from '../src/platform/random.ts';
import type { Random } from '../src/platform/random.ts';

// A network that has been lived in, written straight into a log, without actors. People are called p0, p1 and so on, by
// their fame. Half of all follow p0.

export const generatedPassword = 'correct horse';
export const generatedHandle = (rank: number) => `p${rank}` as Handle;

/** What a person has done, in the mean. */
const perPerson = { follows: 6.6, posts: 3.3, reactions: 0.8 };
const begin = Date.UTC(2025, 4, 1);
const msBetweenCommits = 200;
const commitsTogether = 8_192;

/** Makes a data directory without read models: `starling replay` builds them fastest. A seed always gives the same, but for the password's salt. */
export async function generateNetwork(directory: string, people: number, seed = 1): Promise<{ readonly commits: number }> {
  const random = seededRandom(seed);
  const source = { id: newLogId(random), namespace: newNamespace(random), dense: true };
  const ids = Array.from({ length: people }, (_, rank) => userIdOf(generatedHandle(rank), source.namespace));
  const [versions, lastCommits] = [new Uint32Array(people), new Uint32Array(people)];
  const passwordHash = await hashPassword(generatedPassword);
  const batch: RecordedCommit[] = [];
  let commit = 0;
  const clock = { ...systemClock, now: () => begin + commit * msBetweenCommits };
  const log = await openCopyTarget({ engine: 'lmdb', directory }, source, { clock, random, logger: silentLogger });
  try {
    await log.begin();
    for (const [person, event] of live(ids, passwordHash, random, () => newPostId(clock, random))) {
      commit += 1;
      batch.push({
        commit,
        stream: userStreamOf(ids[person]!),
        firstVersion: versions[person]!++,
        predecessor: lastCommits[person] || null,
        time: clock.now(),
        metadata: { commandId: `generated-${commit}` as CommandId, fingerprint: 'generated00' },
        events: [event],
      });
      lastCommits[person] = commit;
      if (batch.length === commitsTogether) await log.append(batch.splice(0));
    }
    if (batch.length > 0) await log.append(batch);
    await log.finish();
  } finally {
    await log.close();
  }
  return { commits: commit };
}

/** Who does what, in the order of the log. */
function* live(ids: readonly UserId[], passwordHash: string, random: Random, newId: () => PostId): Generator<[number, DomainEvent]> {
  const people = ids.length;
  /** The higher the power, the more often the first ones. */
  const draw = (count: number, power: number) => Math.floor(count * random.float() ** power);
  const posts: { readonly postId: PostId; readonly authorId: UserId }[] = [];
  const recentPost = () => posts[posts.length - 1 - draw(posts.length, 4)]!;
  const followed = new Set<number>();

  for (let rank = 0; rank < people; rank++)
    yield [rank, { type: 'UserRegistered', handle: generatedHandle(rank), name: `${wordOf(random)} ${wordOf(random)}`, passwordHash }];

  const all = perPerson.follows + perPerson.posts + perPerson.reactions;
  for (let left = Math.round(people * all); left > 0; left--) {
    const dice = random.float() * all;
    if (dice < perPerson.follows) {
      // Those who follow most are not the famous.
      const follower = people - 1 - draw(people, 1.6);
      const followee = random.float() < 0.1 ? 0 : draw(people, 3);
      const other = followed.has(follower * people + followee) ? draw(people, 1) : followee;
      if (follower === other || followed.has(follower * people + other)) continue;
      followed.add(follower * people + other);
      yield [follower, { type: 'UserFollowed', followeeId: ids[other]! }];
    } else if (dice < perPerson.follows + perPerson.posts || posts.length === 0) {
      const [author, postId] = [draw(people, 2.5), newId()];
      const isAnswer = posts.length > 0 && random.float() < 0.1;
      yield [author, { type: 'PostCreated', postId, text: textOf(random), ...(isAnswer && { inReplyTo: recentPost() }) }];
      posts.push({ postId, authorId: ids[author]! });
    } else {
      yield [draw(people, 1), { type: random.float() < 0.9 ? 'PostLiked' : 'PostReposted', ...recentPost() }];
    }
  }
}

const syllables = [...'bdklmnrst'].flatMap((consonant) => [...'aeio'].map((vowel) => consonant + vowel));
const vocabulary = Array.from({ length: 30_000 }, (_, rank) =>
  rank.toString(syllables.length).replaceAll(/./g, (digit) => syllables[Number.parseInt(digit, syllables.length)]!),
);

/** By Zipf's law. */
const wordOf = (random: Random): string => vocabulary[Math.floor(vocabulary.length ** random.float())]!;

function textOf(random: Random): string {
  const text = Array.from({ length: 5 + Math.floor(random.float() * 16) }, () => wordOf(random)).join(' ');
  return random.float() < 0.2 ? `${text} #${wordOf(random)}` : text;
}
