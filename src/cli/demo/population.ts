import type { Command } from '../../actors/decider.ts';
import type { CreatePost } from '../../network/posts/commands.ts';
import { newPostId } from '../../network/posts/events.ts';
import { parseHandle, userIdOf } from '../../events/ids.ts';
import type { PostId } from '../../network/posts/events.ts';
import type { UserId } from '../../events/ids.ts';
import type { Node } from '../../node/node.ts';
import type { Random } from '../../random.ts';
import { Semaphore } from '../../semaphore.ts';
import { answers, endings, openings, people, subjects } from './people.ts';

/** What the first start brings: enough to fill some pages. */
const firstFollows = 220;
const firstPosts = 320;
const firstReactions = 600;

/** Posts that the people react to: the newest ones. */
const recentPostsMax = 200;

/** Commands on their way at the same time. */
const commandsInFlight = 16;

/** The parts of a node that the demo needs. */
export type DemoNode = Pick<Node, 'log' | 'commands' | 'clock' | 'random'>;

/** The people of the demo. They act through commands, like everybody else. */
export interface Population {
  /** Does nothing for those who are registered already. */
  register(passwordHash: string, signal: AbortSignal): Promise<void>;
  /** Their first follows, posts and what they make of them. */
  fill(signal: AbortSignal): Promise<void>;
  /** One of them does something. */
  act(): Promise<void>;
}

/** `random` decides who does what. */
export function createPopulation(node: DemoNode, random: Random): Population {
  const pick = <T>(from: readonly T[]): T => from[Math.floor(random.float() * from.length)]!;
  const pickPerson = (): number => Math.floor(random.float() * people.length);
  /** As in real networks, some are far more active and popular: those at the start of the list. */
  const pickPopular = (): number => Math.floor(random.float() ** 2 * people.length);

  const recentPosts: { readonly postId: PostId; readonly authorId: UserId }[] = [];

  async function send(person: number, command: Command): Promise<void> {
    const { outcome } = (await node.commands.send(idOf(person, node), command)).answer;
    if (outcome !== 'accepted' && outcome !== 'rejected') throw new Error(`a command was answered "${outcome}"`);
  }

  async function write(person: number, content: Pick<CreatePost, 'text' | 'inReplyTo'>): Promise<void> {
    const postId = newPostId(node.clock, node.random);
    await send(person, { type: 'CreatePost', postId, ...content });
    recentPosts.push({ postId, authorId: idOf(person, node) });
    if (recentPosts.length > recentPostsMax) recentPosts.shift();
  }

  function post(person: number): Promise<void> {
    return write(person, { text: `${pick(openings)} ${pick(subjects[people[person]![2]])}.${pick(endings)}` });
  }

  /** Somebody likes, answers or reposts what others wrote a moment ago. */
  async function react(person: number): Promise<void> {
    const about = recentPosts.length === 0 ? undefined : pick(recentPosts);
    const dice = random.float();
    if (about === undefined || about.authorId === idOf(person, node)) return;
    if (dice < 0.65) await send(person, { type: 'LikePost', ...about });
    else if (dice < 0.9) await write(person, { text: pick(answers), inReplyTo: about });
    else await send(person, { type: 'Repost', ...about });
  }

  async function follow(person: number, type: 'FollowUser' | 'UnfollowUser' = 'FollowUser'): Promise<void> {
    const other = pickPopular();
    if (other !== person) await send(person, { type, followeeId: idOf(other, node) });
  }

  return {
    register: (passwordHash, signal) =>
      forEach([...people.keys()], signal, (person) => {
        const [handle, name] = people[person]!;
        return send(person, { type: 'RegisterUser', handle: parseHandle(handle)!, name, passwordHash });
      }),
    async fill(signal) {
      await forEach(Array.from({ length: firstFollows }, pickPerson), signal, (person) => follow(person));
      await forEach(Array.from({ length: firstPosts }, pickPopular), signal, post);
      await forEach(Array.from({ length: firstReactions }, pickPerson), signal, react);
    },
    act() {
      const dice = random.float();
      if (dice < 0.45) return post(pickPopular());
      if (dice < 0.9) return react(pickPerson());
      return follow(pickPerson(), dice < 0.97 ? 'FollowUser' : 'UnfollowUser');
    },
  };
}

function idOf(person: number, { log }: DemoNode): UserId {
  return userIdOf(parseHandle(people[person]![0])!, log.namespace);
}

/** Begins them in their order. The first failure, or the signal, keeps the rest from beginning, and is thrown. */
async function forEach(persons: readonly number[], signal: AbortSignal, work: (person: number) => Promise<void>): Promise<void> {
  const failure = new AbortController();
  const stopped = AbortSignal.any([signal, failure.signal]);
  const semaphore = new Semaphore(commandsInFlight);
  const begin = async (person: number) => {
    if (!stopped.aborted) await work(person).catch((cause: unknown) => failure.abort(cause));
  };
  await Promise.all(persons.map((person) => semaphore.run(() => begin(person))));
  stopped.throwIfAborted();
}
