import { parseAccountKey, userStreamOf, type UserId } from '../../events/ids.ts';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { createPasswords, hashPassword } from '../../gateway/sessions/passwords.ts';
import type { Logger } from '../../platform/logger.ts';
import { seededRandom } from '../../platform/random.ts';
import { findFirstRegistration } from '../runtime/first-registration.ts';
import { readExamples } from './examples.ts';
import { forEachConcurrently, simulateActivity, seedTown } from './simulation.ts';
import { formerHandles, handles, people } from './people.ts';
import type { Studio } from './studio.ts';
import { createTown, type DemoNode } from './town.ts';

const password = 'murmuration';

export interface Demo {
  /** Lines to print at startup. */
  readonly welcome: readonly string[];
  stop(): Promise<void>;
}

interface DemoOptions {
  readonly signal: AbortSignal;
  readonly logger: Logger;
  /** Called once the system is known to be a demo. */
  readonly openSite?: () => Promise<void>;
  /** Without a studio, the demo has only text. */
  readonly openStudio?: (signal: AbortSignal) => Promise<Studio | undefined>;
}

/**
 * Seeds an empty system with the users of a fictional harbor town and simulates their activity. Resumes the simulation if an earlier demo
 * seeded the system. A system with real users is left unchanged.
 */
export async function startDemo(node: DemoNode, options: DemoOptions): Promise<Demo> {
  const stopping = new AbortController();
  const signal = AbortSignal.any([options.signal, stopping.signal]);
  const first = await findFirstRegistration(node.log);
  // A fixed seed makes the first start reproducible, so that the manual can describe it.
  const town = createTown(node, first === undefined ? seededRandom(1) : node.random, signal);
  const histories = first === undefined ? [] : await Promise.all(handles.map((handle) => readFirstCommits(node.log, town.idOf(handle))));
  const firstUserIsOneOf = (candidates: readonly string[]) =>
    candidates.some((handle) => first?.stream === userStreamOf(town.idOf(handle)));
  const registrations = histories.flatMap(([commit]) => commit ?? []);
  if (
    first !== undefined &&
    !(firstUserIsOneOf([...handles, ...formerHandles]) && (await allHaveDemoPassword([first, ...registrations])))
  ) {
    return { welcome: ['This system already has real users, so --demo has no effect.'], stop: async () => undefined };
  }
  const isNew = histories.every((commits) => commits.length <= 1);
  const [examples, passwordHash] = await Promise.all([readExamples(), hashPassword(password)]);
  try {
    await options.openSite?.();
    // This also runs on later starts, because an earlier one may have stopped before all users were registered.
    await forEachConcurrently(handles, (handle) =>
      town.send(handle, { type: 'RegisterUser', handle: parseAccountKey(handle)!, name: people[handle][0], passwordHash }),
    );
    if (isNew && firstUserIsOneOf(formerHandles))
      for (const followee of ['june_moves', 'ferryline', 'mabel_1948', 'yuki_noodles'] as const)
        await forEachConcurrently(formerHandles, (handle) => town.follow(handle, followee));
    if (isNew) await seedTown(town, examples);
  } catch (error) {
    if (signal.aborted) throw error;
    return { welcome: [`Could not create the demo data: ${String(error)}.`], stop: async () => undefined };
  }
  const { logger } = options;
  const studio = await options
    .openStudio?.(signal)
    .catch((error: unknown) => void logger.warn({ error: String(error) }, 'the demo has no media'));
  const simulation = simulateActivity(town, examples, { studio, isNew, random: node.random, signal, logger }).finally(() =>
    studio?.close(),
  );
  const summary = `${isNew ? 'Created' : 'Resumed'} the demo with ${handles.length} users.`;
  return {
    welcome: [
      `${summary} Log in as any of them, such as "${handles[0]}", with the password "${password}".`,
      'Their town is fictional, and a language model wrote their posts.',
    ],
    async stop() {
      stopping.abort();
      await simulation;
    },
  };
}

/** Reads at least the first two commits of a user, if they exist. */
async function readFirstCommits(log: EventLog, user: UserId): Promise<RecordedCommit[]> {
  const commits: RecordedCommit[] = [];
  for await (const batch of log.read(userStreamOf(user))) if (commits.push(...batch) > 1) break;
  return commits;
}

/** Matching handles do not prove that this is a demo, because real users may have the same ones. */
async function allHaveDemoPassword(registrations: readonly RecordedCommit[]): Promise<boolean> {
  const passwords = createPasswords();
  const hashes = new Set(registrations.map(({ events: [event] }) => (event.type === 'UserRegistered' ? event.passwordHash : undefined)));
  for (const hash of hashes) if (!hash || !(await passwords.verify(password, hash))) return false;
  return true;
}
