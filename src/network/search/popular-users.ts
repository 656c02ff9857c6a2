import type { Clock } from '../../clock.ts';
import type { UserId } from '../../events/ids.ts';
import type { Session } from '../../projections/postgres/database.ts';
import { live } from '../live-schema.ts';

/** A search for what one in a hundred is called finds a hundred among so many. */
const keptMax = 10_000;

/** Reading them looks at every user. An index of the counts would slow each follow instead. */
const keptMs = 10 * 60_000;

interface Popular {
  readonly id: UserId;
  /** Each behind a space. */
  readonly words: string;
}

/** The most followed users. They are read when a search first needs them, and later renewed behind one. */
export class PopularUsers {
  readonly #session: Session;
  readonly #clock: Clock;
  #known: readonly Popular[] | undefined;
  #reading: Promise<readonly Popular[]> | undefined;
  #readAt = -Infinity;

  constructor(session: Session, clock: Clock) {
    this.#session = session;
    this.#clock = clock;
  }

  /** Those with a word that begins like each of `words`, the most followed first. */
  async fitting(words: readonly string[]): Promise<UserId[]> {
    if (this.#clock.monotonicMs() - this.#readAt >= keptMs) {
      this.#readAt = this.#clock.monotonicMs();
      this.#reading = this.#read();
      this.#reading.catch(() => (this.#readAt = -Infinity));
    }
    const starts = words.map((word) => ` ${word}`);
    const all = this.#known ?? (await this.#reading!);
    return all.filter((user) => starts.every((start) => user.words.includes(start))).map(({ id }) => id);
  }

  async #read(): Promise<readonly Popular[]> {
    return (this.#known = await this.#session.query<Popular>({
      name: 'popular-users',
      text: `
        select id, coalesce((select ' ' || array_to_string(handle_words || name_words, ' ') from ${live}.user_words where user_id = most.id), '') as words
        from (select id, handle, follower_count from ${live}.users order by follower_count desc, handle limit ${keptMax}) most
        order by follower_count desc, handle`,
    }));
  }
}
