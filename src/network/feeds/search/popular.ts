import type { Clock } from '../../../platform/clock.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import { countedTags } from './search-hashtags.ts';
import type { CountedTag } from './search-hashtags.ts';

/** A search for what one in a hundred is called finds a hundred among so many. */
const cachedMax = 10_000;

/** Reading them looks at every row. An index of the counts would slow each follow and post instead. */
const cachedMs = 10 * 60_000;

/** Each word stands behind a space. */
const mostFollowed = `
  select id, coalesce((select ' ' || array_to_string(handle_words || name_words, ' ') from ${live}.user_words where user_id = most.id), '') as words
  from (select id, handle, follower_count from ${live}.users order by follower_count desc, handle limit ${cachedMax}) most
  order by follower_count desc, handle`;

const mostUsed = `${countedTags('true')} order by post_count desc, tag limit ${cachedMax}`;

/** The most followed users and the most used hashtags, for searches that too many fit to rank them all. */
export class Popular {
  readonly #users: CachedRows<{ readonly id: UserId; readonly words: string }>;
  readonly #hashtags: CachedRows<CountedTag>;

  constructor(session: Session, clock: Clock) {
    this.#users = new CachedRows(() => session.query({ text: mostFollowed }), clock);
    this.#hashtags = new CachedRows(() => session.query({ text: mostUsed }), clock);
  }

  /** So that the first search need not wait. Never rejects. */
  async readAhead(): Promise<void> {
    await this.#users.readAhead();
    await this.#hashtags.readAhead();
  }

  /** Those with a word that begins like each of `words`, the most followed first. */
  async users(words: readonly string[]): Promise<UserId[]> {
    const starts = words.map((word) => ` ${word}`);
    return (await this.#users.get()).filter((user) => starts.every((start) => user.words.includes(start))).map(({ id }) => id);
  }

  /** The most used first. */
  async hashtags(prefix: string): Promise<CountedTag[]> {
    return (await this.#hashtags.get()).filter(({ tag }) => tag.startsWith(prefix));
  }
}

/** Read when they are first needed, and later renewed behind a search. */
class CachedRows<Row> {
  readonly #read: () => Promise<readonly Row[]>;
  readonly #clock: Clock;
  #known: readonly Row[] | undefined;
  #reading: Promise<readonly Row[]> | undefined;
  #readAt = -Infinity;

  constructor(read: () => Promise<readonly Row[]>, clock: Clock) {
    this.#read = read;
    this.#clock = clock;
  }

  async get(): Promise<readonly Row[]> {
    if (this.#clock.monotonicMs() - this.#readAt >= cachedMs) {
      this.#readAt = this.#clock.monotonicMs();
      this.#reading = this.#read().then((rows) => (this.#known = rows));
      this.#reading.catch(() => (this.#readAt = -Infinity));
    }
    return this.#known ?? this.#reading!;
  }

  async readAhead(): Promise<void> {
    const rows = await this.get().catch(() => []);
    // A small network is soon read again, and may be about to be imported.
    if (rows.length < cachedMax) [this.#known, this.#readAt] = [undefined, -Infinity];
  }
}
