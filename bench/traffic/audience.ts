import { seededRandom, type Random } from '../../src/platform/random.ts';
import type { User } from '../peers/peer.ts';
import { fanOut, type HomeEntry, type SiteData, type SitePost } from './site-data.ts';

/** As on the website. */
export const pageSize = 20;

const regularsShare = 0.2;

/** Decides who is active, and which posts get attention. */
export class Audience {
  /** The most active come first. */
  readonly regulars: readonly User[];
  readonly occasional: readonly User[];
  readonly #pages: ReadonlyMap<string, readonly HomeEntry[]>;

  constructor(data: SiteData) {
    const random = seededRandom(1);
    const drawn = data.users.map((user) => ({ user, rank: random.float() }));
    const users = drawn.toSorted((a, b) => a.rank - b.rank).map(({ user }) => user);
    this.#pages = fanOut(data, pageSize);
    // Nobody keeps coming back to an empty timeline.
    const following = new Set(data.follows.map(({ follower }) => follower));
    const regulars = new Set(users.filter(({ id }) => following.has(id)).slice(0, Math.ceil(users.length * regularsShare)));
    if (![...regulars].some(({ id }) => this.#pages.get(id)!.length > 0))
      throw new Error('The home timelines of this data set are empty. It needs users who follow the authors of its posts.');
    this.regulars = [...regulars];
    this.occasional = users.filter((user) => !regulars.has(user));
  }

  activeUser(random: Random): User {
    return pickSkewed(this.regulars, random);
  }

  /** The more first pages show a post, the more often it is picked. */
  shownPost(random: Random): SitePost {
    for (;;) {
      const page = this.#pages.get(pick(this.regulars, random).id)!;
      if (page.length > 0) return pick(page, random).post;
    }
  }
}

export const pick = <Item>(items: readonly Item[], random: Random): Item => items[Math.floor(random.float() * items.length)]!;

/** A power law: the first 1% of the items get 22% of the picks, and the first 10% get 46%. */
export const pickSkewed = <Item>(items: readonly Item[], random: Random): Item => items[Math.floor(random.float() ** 3 * items.length)]!;
