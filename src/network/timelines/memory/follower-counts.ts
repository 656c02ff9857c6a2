import type { UserId } from '../../../events/ids.ts';
import type { MostFollowed } from '../../search/most-followed.ts';

/** So many stay when there are twice as many: enough that a search for what one in a hundred is called finds a hundred among them. */
const keptMax = 10_000;

/** How many follow each user, and whom most people follow. Users have numbers. */
export class FollowerCounts {
  readonly #idOf: (user: number) => UserId;
  /** By number. */
  #followers = new Int32Array(1_024);
  /** All with more followers than `#others`. */
  readonly #most = new Map<number, UserId>();
  #others = 0;

  constructor(idOf: (user: number) => UserId) {
    this.#idOf = idOf;
  }

  /** The first `count`; a few less where some are equal. Undefined in a small network, in which nobody was ever dropped. */
  mostFollowed(count: number): MostFollowed | undefined {
    if (this.#others === 0) return undefined;
    const others = count < this.#most.size ? this.#countOf(count) : this.#others;
    return { ids: [...this.#most].flatMap(([user, id]) => (this.#followers[user]! > others ? id : [])), others };
  }

  /** One more follows this user. */
  add(user: number): void {
    if (user >= this.#followers.length) this.#grow(user);
    const followers = (this.#followers[user]! += 1);
    if (followers !== this.#others + 1) return;
    this.#most.set(user, this.#idOf(user));
    if (this.#most.size >= 2 * keptMax) this.#dropLeast();
  }

  remove(user: number): void {
    const followers = (this.#followers[user]! -= 1);
    if (followers === this.#others) this.#most.delete(user);
  }

  #dropLeast(): void {
    this.#others = this.#countOf(keptMax);
    for (const user of this.#most.keys()) if (this.#followers[user]! <= this.#others) this.#most.delete(user);
  }

  /** How many follow the first one after the `rank` most followed. */
  #countOf(rank: number): number {
    const counts = Int32Array.from(this.#most.keys(), (user) => this.#followers[user]!).sort();
    return counts[counts.length - rank - 1]!;
  }

  #grow(user: number): void {
    const larger = new Int32Array(Math.max(user + 1, this.#followers.length * 2));
    larger.set(this.#followers);
    this.#followers = larger;
  }
}
