import { parseHandle, userOfStream, userStreamOf } from '../../events/ids.ts';
import type { UserId } from '../../events/ids.ts';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { createPasswords, hashPassword } from '../../gateway/sessions/passwords.ts';
import type { Logger } from '../../platform/logger.ts';
import { seededRandom } from '../../platform/random.ts';
import { readExamples } from './examples.ts';
import { forEach, liveOn, moveIn } from './life.ts';
import { formerHandles, handles, people } from './people.ts';
import { createTown } from './town.ts';
import type { DemoNode } from './town.ts';

const password = 'murmuration';

export interface Demo {
  /** Lines for the person who started it. */
  readonly welcome: readonly string[];
  stop(): Promise<void>;
}

/**
 * Fills an empty system with the people of a harbour town, and keeps them talking. In a system that an earlier demo has filled they go on.
 * A system of other people is left as it is.
 */
export async function startDemo(node: DemoNode, options: { signal: AbortSignal; logger: Logger }): Promise<Demo> {
  const stopping = new AbortController();
  const signal = AbortSignal.any([options.signal, stopping.signal]);
  const first = await firstUser(node.log);
  // The first start always gives the same network, so that the docs can describe it.
  const town = createTown(node, first === undefined ? seededRandom(1) : node.random, signal);
  const pasts = first === undefined ? [] : await Promise.all(handles.map((handle) => beginningOf(node.log, town.idOf(handle))));
  const beganWith = (some: readonly string[]) => some.some((handle) => first?.stream === userStreamOf(town.idOf(handle)));
  const registrations = pasts.flatMap(([commit]) => commit ?? []);
  if (first !== undefined && !(beganWith([...handles, ...formerHandles]) && (await haveThePassword([first, ...registrations])))) {
    return { welcome: ['Other people live in this system: --demo leaves it as it is.'], stop: async () => undefined };
  }
  const isNew = pasts.every((commits) => commits.length <= 1);
  const [examples, passwordHash] = await Promise.all([readExamples(), hashPassword(password)]);
  try {
    // Also in a system that has people already: an earlier start may have ended before all were registered.
    await forEach(handles, (handle) =>
      town.send(handle, { type: 'RegisterUser', handle: parseHandle(handle)!, name: people[handle][0], passwordHash }),
    );
    if (isNew && beganWith(formerHandles))
      for (const followee of ['june_moves', 'ferryline', 'mabel_1948', 'yuki_noodles'] as const)
        await forEach(formerHandles, (handle) => town.follow(handle, followee));
    if (isNew) await moveIn(town, examples);
  } catch (error) {
    if (signal.aborted) throw error;
    return { welcome: [`The people of the demo could not move in: ${String(error)}.`], stop: async () => undefined };
  }
  const living = liveOn(town, examples, node.random, signal, options.logger);
  const who = `${handles.length} people live here${isNew ? ' now' : ', and go on'}.`;
  return {
    welcome: [
      `${who} Log in as any of them, such as "${handles[0]}", with the password "${password}".`,
      'Their town is made up. A language model wrote its texts.',
    ],
    async stop() {
      stopping.abort();
      await living;
    },
  };
}

/** The commit in which the first user registered. */
async function firstUser(log: EventLog): Promise<RecordedCommit | undefined> {
  const tail = await log.tail();
  if (tail === undefined) return undefined;
  for await (const batch of log.subscribe('start', new AbortController().signal)) {
    const found = batch.find((commit) => userOfStream(commit.stream) !== undefined);
    if (found !== undefined || batch.at(-1)!.commit >= tail.position.commit) return found;
  }
  return undefined;
}

/** The first commits of a user: at least two, if there are as many. */
async function beginningOf(log: EventLog, user: UserId): Promise<RecordedCommit[]> {
  const commits: RecordedCommit[] = [];
  for await (const batch of log.read(userStreamOf(user))) if (commits.push(...batch) > 1) break;
  return commits;
}

/** A handle of the demo is not enough: real people may have it. */
async function haveThePassword(registrations: readonly RecordedCommit[]): Promise<boolean> {
  const passwords = createPasswords();
  const hashes = new Set(registrations.map(({ events: [event] }) => (event.type === 'UserRegistered' ? event.passwordHash : undefined)));
  for (const hash of hashes) if (!hash || !(await passwords.verify(password, hash))) return false;
  return true;
}
