import type { Command } from '../../../src/actors/decider.ts';
import type { Clock } from '../../../src/platform/clock.ts';
import { newPostId, type PostId } from '../../../src/network/model/values/post-id.ts';
import { newReportId } from '../../../src/network/model/values/report-id.ts';
import { parseAccountKey, userIdOf, type UserId } from '../../../src/events/ids.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import type { Random } from '../../../src/platform/random.ts';
import { statusChanges, languageGroups, blocksAndMutes } from './people.ts';

const days = 30;
const dayMs = 24 * 3_600_000;

interface User {
  readonly handle: AccountKey;
  readonly id: UserId;
  readonly name: string;
  readonly home: (typeof languageGroups)[number];
  readonly follows: Set<User>;
  /** Follows that were ended by a block, but that this user's actor still has in its state. */
  readonly lostFollows: Set<User>;
  readonly liked: Post[];
  isInactive: boolean;
}

interface Post {
  readonly postId: PostId;
  readonly author: User;
}

export interface SimulationPorts {
  readonly namespace: string;
  readonly random: Random;
  readonly clock: Clock & { pass(ms: number): void };
  readonly passwordHash: string;
  /**
   * Sends a command to a user's actor.
   * @throws if the command is rejected.
   */
  readonly send: (user: UserId, command: Command) => Promise<void>;
}

/**
 * Simulates a month of activity by the users in `people.ts`, deterministically for a given seed. Users act only on content that they can
 * see, as they would through a gateway.
 */
export async function simulateMonth({ namespace, random, clock, passwordHash, send }: SimulationPorts): Promise<void> {
  const users = languageGroups.flatMap((home) =>
    Object.entries(home.people).map(([typed, name]): User => {
      const handle = parseAccountKey(typed)!;
      const sets = { follows: new Set<User>(), lostFollows: new Set<User>(), liked: [] };
      return { handle, id: userIdOf(handle, namespace), name, home, ...sets, isInactive: false };
    }),
  );
  const byHandle = (handle: string): User => users.find((user) => user.handle === handle)!;
  let posts: Post[] = [];
  const blocks = new Set<string>();

  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random.float() * items.length)]!;
  /** Picks with a bias toward the first items, which makes them popular. */
  const pickPopular = <Item>(items: readonly Item[]): Item => items[Math.floor(random.float() ** 2 * items.length)]!;
  const canSee = (user: User, other: User) =>
    !other.isInactive && !blocks.has(`${user.handle} ${other.handle}`) && !blocks.has(`${other.handle} ${user.handle}`);
  const act = async (user: User, command: Command) => {
    clock.pass(1_000 + Math.floor(random.float() * 10_000));
    await send(user.id, command);
  };

  async function write(author: User, text: string, parent?: Post): Promise<Post> {
    const post = { postId: newPostId(clock, random), author };
    const { language } = author.home;
    await act(author, {
      type: 'CreatePost',
      postId: post.postId,
      text,
      ...(parent && { inReplyTo: { postId: parent.postId, authorId: parent.author.id } }),
      ...(language !== 'und' && { details: { language } }),
    });
    posts.push(post);
    return post;
  }

  async function remove(post: Post): Promise<void> {
    await act(post.author, { type: 'DeletePost', postId: post.postId, authorId: post.author.id });
    posts = posts.filter((other) => other !== post);
  }

  async function follow(user: User, other: User): Promise<void> {
    if (user.follows.has(other)) return;
    await act(user, { type: 'FollowUser', followeeId: other.id, ...(user.lostFollows.delete(other) && { again: true }) });
    user.follows.add(other);
  }

  async function block(user: User, other: User): Promise<void> {
    await act(user, { type: 'BlockUser', otherId: other.id });
    blocks.add(`${user.handle} ${other.handle}`);
    for (const [one, followee] of [[user, other] as const, [other, user] as const])
      if (one.follows.delete(followee)) one.lostFollows.add(followee);
  }

  /** Performs one random everyday action. */
  async function doSomething(user: User): Promise<void> {
    const others = users.filter((other) => other !== user && canSee(user, other));
    const post = pick(posts.slice(-300).filter(({ author }) => author === user || canSee(user, author)));
    const target = post && { postId: post.postId, authorId: post.author.id };
    const roll = Math.floor(random.float() * 20);
    const { texts, tags } = user.home;
    if (roll < 6 || target === undefined) {
      const mention = random.float() < 0.3 ? ` @${pickPopular(others).handle}` : '';
      await write(user, `${pick(texts)}${mention}${random.float() < 0.4 ? ` #${pick(tags)}` : ''}`);
    } else if (roll < 9) await write(user, pick(texts), post);
    else if (roll < 14) {
      await act(user, { type: 'LikePost', ...target });
      user.liked.push(post);
    } else if (roll < 16) await act(user, { type: 'Repost', ...target });
    else if (roll === 16) await act(user, { type: 'BookmarkPost', ...target });
    else if (roll === 17) await follow(user, pickPopular(others));
    else if (roll === 18) {
      const liked = user.liked.pop();
      if (liked && posts.includes(liked) && canSee(user, liked.author))
        await act(user, { type: 'UnlikePost', postId: liked.postId, authorId: liked.author.id });
    } else {
      const own = pick(posts.filter(({ author }) => author === user));
      if (own !== undefined) await remove(own);
    }
  }

  async function registerAll(): Promise<void> {
    for (const { id, handle, name } of users) await send(id, { type: 'RegisterUser', handle, name, passwordHash });
    for (const user of users)
      for (let friend = 0; friend < 8; friend += 1) await follow(user, pickPopular(users.filter((other) => other !== user)));
  }

  /** Creates one deep thread, and one with many replies to the same post. */
  async function createThreads(): Promise<void> {
    let last = await write(byHandle('ada'), 'Does anybody read long talks to their end? #birds');
    for (let reply = 0; reply < 60; reply += 1)
      last = await write(byHandle(pick(['ada', 'ben', 'cleo', 'dan', 'hiro'])), `Answer ${reply + 1}`, last);
    const question = await write(byHandle('cleo'), 'Where is everybody from?');
    for (const user of users.filter((other) => canSee(other, question.author)))
      await write(user, `${pick(user.home.texts)} (${user.name})`, question);
  }

  async function blockAndMute(): Promise<void> {
    for (const [one, other] of blocksAndMutes.blocks) await block(byHandle(one), byHandle(other));
    for (const [one, other] of blocksAndMutes.mutes) await act(byHandle(one), { type: 'MuteUser', otherId: byHandle(other).id });
    const [cleo, ben] = [byHandle('cleo'), byHandle('ben')];
    await block(cleo, ben);
    await act(cleo, { type: 'UnblockUser', otherId: ben.id });
    blocks.delete('cleo ben');
    await follow(ben, cleo);
  }

  async function deactivate(user: User, type: 'SuspendAccount' | 'DeleteAccount'): Promise<void> {
    await send(user.id, { type, byOperator: true });
    user.isInactive = true;
  }

  async function restore(user: User): Promise<void> {
    await send(user.id, { type: 'RestoreAccount', byOperator: true });
    user.isInactive = false;
  }

  /**
   * Creates one closed report and several open ones: on an existing post, on a deleted post, and on and by accounts that are later deleted.
   */
  async function report(): Promise<void> {
    const fileReport = async (reporter: string, target: { readonly post: Post } | { readonly person: string }, reason: string) => {
      const reportId = newReportId(clock, random);
      const named =
        'post' in target ? { userId: target.post.author.id, postId: target.post.postId } : { userId: byHandle(target.person).id };
      await act(byHandle(reporter), { type: 'MakeReport', reportId, ...named, reason });
      return reportId;
    };
    const rude = await write(byHandle('jack'), 'Something rude that stays');
    const regretted = await write(byHandle('milo'), 'Something rude that its author deletes');
    const left = await write(byHandle('dan'), 'Something rude by somebody who leaves');
    for (const post of [rude, regretted, left]) await fileReport('nora', { post }, 'rude');
    await remove(regretted);
    await fileReport('hiro', { person: 'yuki' }, 'pretends to be me');
    await fileReport('vera', { person: 'hugo' }, 'грубит');
    const settled = await fileReport('asha', { post: rude }, 'spam');
    await send(byHandle('asha').id, { type: 'CloseReport', reportId: settled, byOperator: true });
  }

  /** Makes an account private, with an existing follower and with accepted, rejected and pending follow requests. */
  async function goPrivate(): Promise<void> {
    const thalia = byHandle('thalia');
    const [accepted, refused, waiting] = users
      .filter((other) => other !== thalia && !other.isInactive && !other.follows.has(thalia))
      .slice(-3);
    await follow(byHandle('nikos'), thalia);
    await act(thalia, { type: 'ChangeLock', locked: true });
    for (const other of [accepted, refused, waiting]) await follow(other!, thalia);
    await act(thalia, { type: 'AcceptFollower', followerId: accepted!.id });
    await act(thalia, { type: 'RemoveFollower', followerId: refused!.id });
    await write(thalia, 'Μόνο για φίλους @petros #πουλιά');
  }

  const scheduled: Readonly<Record<number, () => Promise<void>>> = {
    1: registerAll,
    6: createThreads,
    10: blockAndMute,
    12: async () => {
      for (const handle of [...statusChanges.restored, ...statusChanges.suspended, 'kit'])
        await deactivate(byHandle(handle), 'SuspendAccount');
    },
    16: async () => {
      for (const handle of statusChanges.restored) await restore(byHandle(handle));
    },
    20: report,
    22: async () => {
      for (const handle of statusChanges.deleted) await deactivate(byHandle(handle), 'DeleteAccount');
    },
  };
  for (let day = 1; day <= days; day += 1) {
    await scheduled[day]?.();
    for (const user of users) if (!user.isInactive) await doSomething(user);
    clock.pass(dayMs);
  }
  await goPrivate();
}
