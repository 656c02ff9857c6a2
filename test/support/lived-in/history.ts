import type { Command } from '../../../src/actors/decider.ts';
import type { Clock } from '../../../src/platform/clock.ts';
import { newPostId } from '../../../src/network/model/post-id.ts';
import { newReportId } from '../../../src/network/model/report-id.ts';
import { parseHandle, userIdOf } from '../../../src/events/ids.ts';
import type { Handle } from '../../../src/platform/handle.ts';
import type { UserId } from '../../../src/events/ids.ts';
import type { PostId } from '../../../src/network/model/post-id.ts';
import type { Random } from '../../../src/platform/random.ts';
import { fates, neighbourhoods, separations } from './people.ts';

/** So many days are there in the month. */
const days = 30;
const dayMs = 24 * 3_600_000;

interface Person {
  readonly handle: Handle;
  readonly id: UserId;
  readonly name: string;
  readonly home: (typeof neighbourhoods)[number];
  readonly follows: Set<Person>;
  /** Follows that a block has ended, of which the person's actor does not know. */
  readonly lostFollows: Set<Person>;
  readonly liked: Post[];
  isInactive: boolean;
}

interface Post {
  readonly postId: PostId;
  readonly author: Person;
}

export interface LifePorts {
  readonly namespace: string;
  readonly random: Random;
  readonly clock: Clock & { pass(ms: number): void };
  readonly passwordHash: string;
  /** Has a command carried out by the actor of a user. @throws when the actor rejects it. */
  readonly send: (user: UserId, command: Command) => Promise<void>;
}

/**
 * A month in which the people of `people.ts` do what people do. The same seed gives the same month. They act on what they can see, as if a gateway had
 * looked it up for them.
 */
export async function liveForAMonth({ namespace, random, clock, passwordHash, send }: LifePorts): Promise<void> {
  const people = neighbourhoods.flatMap((home) =>
    Object.entries(home.people).map(([typed, name]): Person => {
      const handle = parseHandle(typed)!;
      const sets = { follows: new Set<Person>(), lostFollows: new Set<Person>(), liked: [] };
      return { handle, id: userIdOf(handle, namespace), name, home, ...sets, isInactive: false };
    }),
  );
  const called = (handle: string): Person => people.find((person) => person.handle === handle)!;
  let posts: Post[] = [];
  const blocks = new Set<string>();

  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random.float() * items.length)]!;
  /** The first ones are the best known. */
  const pickKnown = <Item>(items: readonly Item[]): Item => items[Math.floor(random.float() ** 2 * items.length)]!;
  const sees = (person: Person, other: Person) =>
    !other.isInactive && !blocks.has(`${person.handle} ${other.handle}`) && !blocks.has(`${other.handle} ${person.handle}`);
  const act = async (person: Person, command: Command) => {
    clock.pass(1_000 + Math.floor(random.float() * 10_000));
    await send(person.id, command);
  };

  async function write(author: Person, text: string, answered?: Post): Promise<Post> {
    const post = { postId: newPostId(clock, random), author };
    const { language } = author.home;
    await act(author, {
      type: 'CreatePost',
      postId: post.postId,
      text,
      ...(answered && { inReplyTo: { postId: answered.postId, authorId: answered.author.id } }),
      ...(language !== 'und' && { details: { language } }),
    });
    posts.push(post);
    return post;
  }

  async function remove(post: Post): Promise<void> {
    await act(post.author, { type: 'DeletePost', postId: post.postId, authorId: post.author.id });
    posts = posts.filter((other) => other !== post);
  }

  async function follow(person: Person, other: Person): Promise<void> {
    if (person.follows.has(other)) return;
    await act(person, { type: 'FollowUser', followeeId: other.id, ...(person.lostFollows.delete(other) && { again: true }) });
    person.follows.add(other);
  }

  async function block(person: Person, other: Person): Promise<void> {
    await act(person, { type: 'BlockUser', otherId: other.id });
    blocks.add(`${person.handle} ${other.handle}`);
    for (const [one, followee] of [[person, other] as const, [other, person] as const])
      if (one.follows.delete(followee)) one.lostFollows.add(followee);
  }

  /** One thing that somebody does on an ordinary day. */
  async function doSomething(person: Person): Promise<void> {
    const others = people.filter((other) => other !== person && sees(person, other));
    const post = pick(posts.slice(-300).filter(({ author }) => author === person || sees(person, author)));
    const about = post && { postId: post.postId, authorId: post.author.id };
    const what = Math.floor(random.float() * 20);
    const { texts, tags } = person.home;
    if (what < 6 || about === undefined) {
      const mention = random.float() < 0.3 ? ` @${pickKnown(others).handle}` : '';
      await write(person, `${pick(texts)}${mention}${random.float() < 0.4 ? ` #${pick(tags)}` : ''}`);
    } else if (what < 9) await write(person, pick(texts), post);
    else if (what < 14) {
      await act(person, { type: 'LikePost', ...about });
      person.liked.push(post);
    } else if (what < 16) await act(person, { type: 'Repost', ...about });
    else if (what === 16) await act(person, { type: 'BookmarkPost', ...about });
    else if (what === 17) await follow(person, pickKnown(others));
    else if (what === 18) {
      const liked = person.liked.pop();
      if (liked && posts.includes(liked) && sees(person, liked.author))
        await act(person, { type: 'UnlikePost', postId: liked.postId, authorId: liked.author.id });
    } else {
      const own = pick(posts.filter(({ author }) => author === person));
      if (own !== undefined) await remove(own);
    }
  }

  async function moveIn(): Promise<void> {
    for (const { id, handle, name } of people) await send(id, { type: 'RegisterUser', handle, name, passwordHash });
    for (const person of people)
      for (let friend = 0; friend < 8; friend += 1) await follow(person, pickKnown(people.filter((other) => other !== person)));
  }

  /** One talk that goes deep, and one with many answers to the same post. */
  async function talk(): Promise<void> {
    let last = await write(called('ada'), 'Does anybody read long talks to their end? #birds');
    for (let answer = 0; answer < 60; answer += 1)
      last = await write(called(pick(['ada', 'ben', 'cleo', 'dan', 'hiro'])), `Answer ${answer + 1}`, last);
    const asked = await write(called('cleo'), 'Where is everybody from?');
    for (const person of people.filter((other) => sees(other, asked.author)))
      await write(person, `${pick(person.home.texts)} (${person.name})`, asked);
  }

  async function separate(): Promise<void> {
    for (const [one, other] of separations.blocks) await block(called(one), called(other));
    for (const [one, other] of separations.mutes) await act(called(one), { type: 'MuteUser', otherId: called(other).id });
    const [cleo, ben] = [called('cleo'), called('ben')];
    await block(cleo, ben);
    await act(cleo, { type: 'UnblockUser', otherId: ben.id });
    blocks.delete('cleo ben');
    await follow(ben, cleo);
  }

  async function leave(person: Person, type: 'SuspendAccount' | 'DeleteAccount'): Promise<void> {
    await send(person.id, { type, byOperator: true });
    person.isInactive = true;
  }

  async function comeBack(person: Person): Promise<void> {
    await send(person.id, { type: 'RestoreAccount', byOperator: true });
    person.isInactive = false;
  }

  /** Some are open: about a post that is there, about one that is gone, about somebody who leaves, and by somebody who leaves. One is closed. */
  async function report(): Promise<void> {
    const tell = async (reporter: string, about: { readonly post: Post } | { readonly person: string }, reason: string) => {
      const reportId = newReportId(clock, random);
      const named = 'post' in about ? { userId: about.post.author.id, postId: about.post.postId } : { userId: called(about.person).id };
      await act(called(reporter), { type: 'MakeReport', reportId, ...named, reason });
      return reportId;
    };
    const rude = await write(called('jack'), 'Something rude that stays');
    const regretted = await write(called('milo'), 'Something rude that its author deletes');
    const left = await write(called('dan'), 'Something rude by somebody who leaves');
    for (const post of [rude, regretted, left]) await tell('nora', { post }, 'rude');
    await remove(regretted);
    await tell('hiro', { person: 'yuki' }, 'pretends to be me');
    await tell('vera', { person: 'hugo' }, 'грубит');
    const settled = await tell('asha', { post: rude }, 'spam');
    await send(called('asha').id, { type: 'CloseReport', reportId: settled, byOperator: true });
  }

  /** With a follower from before, one who was accepted, one who was refused, and one who waits. */
  async function goPrivate(): Promise<void> {
    const thalia = called('thalia');
    const [accepted, refused, waiting] = people
      .filter((other) => other !== thalia && !other.isInactive && !other.follows.has(thalia))
      .slice(-3);
    await follow(called('nikos'), thalia);
    await act(thalia, { type: 'ChangeLock', locked: true });
    for (const other of [accepted, refused, waiting]) await follow(other!, thalia);
    await act(thalia, { type: 'AcceptFollower', followerId: accepted!.id });
    await act(thalia, { type: 'RemoveFollower', followerId: refused!.id });
    await write(thalia, 'Μόνο για φίλους @petros #πουλιά');
  }

  const occasions: Readonly<Record<number, () => Promise<void>>> = {
    1: moveIn,
    6: talk,
    10: separate,
    12: async () => {
      for (const handle of [...fates.restored, ...fates.suspended, 'kit']) await leave(called(handle), 'SuspendAccount');
    },
    16: async () => {
      for (const handle of fates.restored) await comeBack(called(handle));
    },
    20: report,
    22: async () => {
      for (const handle of fates.deleted) await leave(called(handle), 'DeleteAccount');
    },
  };
  for (let day = 1; day <= days; day += 1) {
    await occasions[day]?.();
    for (const person of people) if (!person.isInactive) await doSomething(person);
    clock.pass(dayMs);
  }
  await goPrivate();
}
