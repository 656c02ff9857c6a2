import { join } from 'node:path';
import { SimulatedSite } from './site.ts';
import { seededRandom, type Random } from '../../../../src/platform/random.ts';
import { startLink, type Link } from './link.ts';
import { createPost } from '../../../../src/network/content/posts/service/create.ts';
import { makeDue } from '../../../../src/network/federation/stores/peers/queries.ts';

const historyShown = 80;

/** Three sites, and what must hold between them. */
export class World {
  readonly sites: readonly SimulatedSite[];
  readonly random: Random;
  /** What has happened, for the message of a failure. */
  readonly history: string[] = [];
  /** For each followers-only post, everyone whom its author's site has counted as a follower since it was written. */
  readonly #audiences = new Map<string, { readonly author: string; readonly users: Set<string> }>();
  /** Posts that a restore has lost. Their site can no longer name them, so their copies remain. */
  readonly lostPosts = new Set<string>();
  /** Users who were suspended on a site when it lost its database, which alone had their blocks of that time. */
  readonly lostBlockers = new Set<string>();
  /** For each edited post, its author's followers at the latest edit. */
  readonly followersAtEdit = new Map<string, Awaited<ReturnType<SimulatedSite['readFollowers']>>>();
  /** The times at which a followers-only post was found readable on another site. */
  remoteReads = 0;

  constructor(sites: readonly SimulatedSite[], seed: number) {
    [this.sites, this.random] = [sites, seededRandom(seed)];
  }

  static async create(folder: string, seed: number): Promise<World> {
    const links = await Promise.all([startLink(), startLink(), startLink()]);
    const names = [
      ['ada', 'abe'],
      ['bob', 'bea'],
      ['cy', 'cleo'],
    ];
    const peersOf = (own: Link) => links.filter((link) => link !== own).map(({ origin }) => origin);
    const sites = links.map((link, index) => new SimulatedSite(link, peersOf(link), join(folder, String(index)), names[index]!));
    for (const site of sites) await site.create();
    return new World(sites, seed);
  }

  async stop(): Promise<void> {
    await Promise.all(this.sites.map((site) => site.stop()));
    for (const { link } of this.sites) link.stop();
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.random.float() * items.length)]!;
  }

  siteOf(user: string): SimulatedSite {
    return this.sites.find(({ users }) => users.includes(user))!;
  }

  note(line: string): void {
    this.history.push(line.replaceAll(/@127[\d.:]+/g, ''));
  }

  async post(author: string, visibility: 'public' | 'followers'): Promise<string> {
    const text = `${visibility} post ${this.history.length}`;
    this.note(`${author} writes "${text}"`);
    if (visibility === 'followers') this.#audiences.set(text, { author, users: new Set([author]) });
    const created = await createPost(this.siteOf(author).as(author), {
      text,
      visibility: visibility === 'public' ? 'PUBLIC' : 'FOLLOWERS',
    });
    if (!created.ok) this.fail(`the post was refused: ${created.error.code}`);
    await this.checkAudiences();
    return text;
  }

  /** Waits until no site has anything to do before its next retry. */
  async settle(): Promise<void> {
    const state = async () => String(await Promise.all(this.sites.map((site) => site.lastCommit())));
    const open = this.sites.filter((site) => site.isFederating);
    const duringOutage = open.length < this.sites.length || this.sites.some(({ link }) => link.isCut || link.drop);
    if (!duringOutage) for (const site of open) await site.retryTasks();
    for (let before = ''; before !== (await state());) {
      before = await state();
      await Promise.all(open.map(({ system }) => system.settled({ duringOutage })));
    }
  }

  /** Lets the time until the next retry pass. */
  async retry(): Promise<void> {
    for (const { system } of this.sites) {
      await makeDue(system.services.database, null);
      system.services.federation.wakeUps.dispatchEvent(new Event('deliveries'));
    }
    await this.settle();
  }

  async checkAudiences(): Promise<void> {
    // Readers are read first, because a follow reaches the author's site before it gives access on another.
    const posts = (await Promise.all(this.sites.map((site) => site.readPosts()))).flat();
    for (const site of this.sites)
      for (const { follower, followee } of await site.readFollows())
        for (const { author, users } of this.#audiences.values())
          if (author === followee && site.users.includes(author)) users.add(follower);
    for (const { text, author, readers } of posts) {
      const audience = this.#audiences.get(text)?.users;
      const outsider = audience && readers.find((reader) => !audience.has(reader));
      if (outsider) this.fail(`${outsider} can read "${text}" without following`);
      if (audience && readers.some((reader) => this.siteOf(reader) !== this.siteOf(author))) this.remoteReads += 1;
    }
  }

  /** Nothing may be held back any longer. */
  async checkDelivery(): Promise<void> {
    const texts = new Map<string, string>();
    for (const user of this.sites.flatMap(({ users }) => users)) texts.set(user, await this.post(user, 'followers'));
    await this.settle();
    await this.retry();
    await this.checkAudiences();
    for (const site of this.sites) {
      const posts = await site.readPosts();
      for (const { follower, followee } of await site.readFollows())
        if (site.users.includes(follower) && !posts.some(({ text, readers }) => text === texts.get(followee) && readers.includes(follower)))
          this.fail(`${follower} has not received "${texts.get(followee)}"`);
    }
  }

  fail(reason: string): never {
    throw new Error(`${reason}\nafter:\n${this.history.slice(-historyShown).join('\n')}`);
  }
}
