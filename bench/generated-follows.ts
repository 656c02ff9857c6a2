import type { Database, Session, Statement } from '../src/projections/postgres/database.ts';
import { followeeExponent } from './population.ts';

export interface FollowsSize {
  readonly users: number;
  readonly followsPerUser: number;
}

const rowsTogether = 5_000;
const goldenRatio = 0.618_033_988_75;

/** A database that holds follows alone, and makes them while they are read: those of a million users would take minutes to store. Degrees follow a power law. */
export function createGeneratedFollows({ users, followsPerUser }: FollowsSize): Database {
  let rows: Iterator<object[]> | undefined;
  const query = ({ text }: Statement): object[] => {
    if (text.startsWith('declare')) rows = text.includes('from network5.follows') ? generate(users, followsPerUser) : undefined;
    const next = text.startsWith('fetch') ? rows?.next() : undefined;
    return next?.done === false ? next.value : [];
  };
  const session: Session = { query: <Row extends object>(statement: Statement) => Promise.resolve(query(statement) as Row[]) };
  return {
    ...session,
    transaction: (_, work) => work(session),
    listen: () => Promise.reject(new Error('nothing is told')),
    isBusy: () => false,
    close: () => Promise.resolve(),
  };
}

function* generate(users: number, followsPerUser: number): Generator<object[]> {
  for (let from = 0; from < users; from += rowsTogether)
    yield Array.from({ length: Math.min(rowsTogether, users - from) }, (_, index) => {
      const follower = from + index;
      const count = Math.min(users - 1, Math.round((followsPerUser / 2) * Math.sqrt(users / (follower + 1))));
      return { follower: idOf(follower), followees: idsOf(followeesOf(follower, count, users)) };
    });
}

/** Ranks by a power law, each once: from the most followed of all to those whom nearly nobody follows. */
function followeesOf(follower: number, count: number, users: number): number[] {
  const found: number[] = [];
  const shift = (follower * goldenRatio) % 1;
  let rank = -1;
  for (let made = 0; made < count; made += 1) {
    rank = Math.max(rank + 1, Math.floor(users * ((made + shift) / count) ** (1 / (1 - followeeExponent))));
    // Whoever is much followed need not be busy: the ranks run the other way round.
    const followee = users - 1 - rank;
    if (followee >= 0 && followee !== follower) found.push(followee);
  }
  return found;
}

/** 16 bytes for each. */
function idsOf(found: readonly number[]): Buffer {
  const ids = Buffer.alloc(16 * found.length);
  for (const [at, user] of found.entries()) ids.writeUInt32BE(user, 16 * at);
  return ids;
}

const idOf = (user: number) => `${user.toString(16).padStart(8, '0')}-0000-0000-0000-000000000000`;
