import { createWriteStream } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { once } from 'node:events';
import { seededRandom } from '../src/platform/random.ts';
import { generatedHandle, textOf, writeHistory } from './generated-network.ts';

/** The means of a real data set, which bench/README.md names: 68,328 follows and 45,000 posts of 13,688 users. */
export const followsPerUser = 5;
export const postsPerUser = 3.3;

/** Power-law exponents, chosen to resemble the real data, where the most followed of 13,688 users gets 5% of all follows. */
export const followeeExponent = 0.7;
const followerExponent = 0.5;

/** A seeded network whose degrees follow a power law, with the same mean degree at any size: pairs of follower and followee, no repeats. */
export function* generateFollows(users: number, seed: number): Generator<readonly [number, number]> {
  const random = seededRandom(seed);
  const rank = (exponent: number) => Math.floor(users * random.float() ** (1 / (1 - exponent)));
  // Popular users need not follow many, so follower ranks are reversed.
  const follower = () => users - 1 - rank(followerExponent);
  const seen = new Set<number>();
  const total = Math.min(users * followsPerUser, Math.floor(users * (users - 1) * 0.6));
  for (let count = 0; count < total;) {
    // Every user follows someone, so that all appear in the file.
    const from = count < users ? count : follower();
    const to = rank(followeeExponent);
    const pair = from * users + to;
    if (from === to || seen.has(pair)) continue;
    seen.add(pair);
    count++;
    yield [from, to];
  }
}

export function* generatePosts(users: number, seed: number): Generator<string> {
  const random = seededRandom(seed + 1);
  for (let count = 0; count < Math.round(users * postsPerUser); count++) yield textOf(random);
}

/** Writes a population as files in the format of the import. */
export async function writePopulation(folder: string, users: number, seed: number): Promise<{ follows: string; posts: string }> {
  await mkdir(folder, { recursive: true });
  const paths = { follows: join(folder, `follows-${users}.tsv`), posts: join(folder, `posts-${users}.txt`) };
  await writeLines(paths.follows, followLines(users, seed));
  await writeLines(paths.posts, generatePosts(users, seed));
  return paths;
}

/** Writes a population directly into the log of a new data directory, which is much faster than importing it. */
export async function writePopulationLog(directory: string, users: number, seed: number): Promise<void> {
  await writeHistory(directory, users, seed, function* (ids, passwordHash, random, newId) {
    for (let user = 0; user < users; user++) {
      const handle = generatedHandle(user);
      yield [user, { type: 'UserRegistered', handle, name: handle, passwordHash }];
    }
    const followees: number[] = [];
    for (const [follower, followee] of generateFollows(users, seed)) {
      followees.push(followee);
      yield [follower, { type: 'UserFollowed', followeeId: ids[followee]! }];
    }
    // As in an import, authors are weighted by their follower count.
    for (const text of generatePosts(users, seed))
      yield [followees[Math.floor(random.float() * followees.length)]!, { type: 'PostCreated', postId: newId(), text }];
  });
}

function* followLines(users: number, seed: number): Generator<string> {
  yield 'follower\tfollowee';
  for (const [follower, followee] of generateFollows(users, seed)) yield `${follower}\t${followee}`;
}

async function writeLines(path: string, lines: Iterable<string>): Promise<void> {
  const stream = createWriteStream(path);
  for (const line of lines) if (!stream.write(`${line}\n`)) await once(stream, 'drain');
  stream.end();
  await once(stream, 'finish');
}
