import { live } from '../src/network/model/sql/live-schema.ts';
import type { Database, Queryable, Statement } from '../src/projections/postgres/database.ts';
import { followeeExponent } from './population.ts';

export interface FollowsSize {
  readonly users: number;
  readonly followsPerUser: number;
}

const batchSize = 5_000;
const goldenRatio = 0.618_033_988_75;

/**
 * A fake database that generates follows as they are read, because storing them for a million users would take minutes. Degrees follow a
 * power law.
 */
export function createGeneratedFollows({ users, followsPerUser }: FollowsSize): Database {
  let rows: Iterator<object[]> | undefined;
  const query = ({ text }: Statement): object[] => {
    if (text.startsWith('declare')) rows = text.includes(`from ${live}.follows`) ? generate(users, followsPerUser) : undefined;
    const next = text.startsWith('fetch') ? rows?.next() : undefined;
    return next?.done === false ? next.value : [];
  };
  const session: Queryable = { query: <Row extends object>(statement: Statement) => Promise.resolve(query(statement) as Row[]) };
  return {
    ...session,
    transaction: (_, work) => work(session),
    listen: () => Promise.reject(new Error('listen is not supported')),
    poolSize: 1,
    maintain: async () => undefined,
    isBusy: () => false,
    close: () => Promise.resolve(),
  };
}

function* generate(users: number, followsPerUser: number): Generator<object[]> {
  for (let from = 0; from < users; from += batchSize)
    yield Array.from({ length: Math.min(batchSize, users - from) }, (_, index) => {
      const follower = from + index;
      const count = Math.min(users - 1, Math.round((followsPerUser / 2) * Math.sqrt(users / (follower + 1))));
      return { follower: idOf(follower), followees: idsOf(followeesOf(follower, count, users)) };
    });
}

/** Picks distinct followees with power-law ranks, from most to least popular. */
function followeesOf(follower: number, count: number, users: number): number[] {
  const found: number[] = [];
  const shift = (follower * goldenRatio) % 1;
  let rank = -1;
  for (let index = 0; index < count; index += 1) {
    rank = Math.max(rank + 1, Math.floor(users * ((index + shift) / count) ** (1 / (1 - followeeExponent))));
    // Popular users need not follow many, so the ranks are reversed.
    const followee = users - 1 - rank;
    if (followee >= 0 && followee !== follower) found.push(followee);
  }
  return found;
}

/** Encodes each id as 16 bytes. */
function idsOf(found: readonly number[]): Buffer {
  const ids = Buffer.alloc(16 * found.length);
  for (const [at, user] of found.entries()) ids.writeUInt32BE(user, 16 * at);
  return ids;
}

const idOf = (user: number) => `${user.toString(16).padStart(8, '0')}-0000-0000-0000-000000000000`;
