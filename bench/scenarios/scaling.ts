import { createPost, expected, follow, homeTimeline, unfollow, userTimeline } from '../documents.ts';
import { median, spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import { figure } from '../table.ts';
import { writePopulation } from '../population.ts';
import type { Testbed, System } from '../testbed.ts';

interface SizedSystem {
  readonly users: number;
  readonly system: System;
  readonly sessions: readonly { readonly handle: string; readonly token: string }[];
  /** The clients that resume subscriptions, with their cursors. */
  readonly resuming: readonly { readonly token: string; readonly after: string }[];
}

/** Returns operations per second. */
type Operation = (sized: SizedSystem, round: number) => Promise<number>;

const resumedEntries = 4;
/** The number of users sampled when choosing clients for the resume test. */
const candidatesMax = 200;
const seed = 3;

/**
 * Compares the cost of operations in small and large networks with the same mean degree. The systems run concurrently and are measured
 * alternately, so that conditions are equal. Reads come first, because new posts would lengthen pages more in a small network.
 */
export async function measureScaling(testbed: Testbed): Promise<readonly Result[]> {
  const { users, rounds, roundMs, connections } = testbed.sizes.scaling;
  const { warmUpMsMax } = testbed.sizes;
  const systems: SizedSystem[] = [];
  try {
    for (const count of users) systems.push(await populate(testbed, count));
    const homePage = { bodies: [homeTimeline], expect: expected.homeTimeline };
    // Warm up the session cache. Otherwise only the large network would look up sessions in PostgreSQL during the measurement.
    for (const { system, sessions } of systems) {
      testbed.progress(`warm-up at ${sessions.length} users`);
      const warmUp = { tokens: sessions.map(({ token }) => token), forMs: warmUpMsMax, requestsMax: sessions.length };
      await testbed.load({ port: system.port, connections, ...homePage, ...warmUp });
    }
    const load = (of: (sized: SizedSystem) => { bodies: readonly string[]; expect: string }): Operation => {
      return async (sized, round) => {
        const tokens = sized.sessions.map((session) => session.token);
        const from = Math.floor((round * tokens.length) / (rounds + 1));
        const result = await testbed.load({ port: sized.system.port, connections, tokens, ...of(sized), forMs: roundMs, from });
        return result.perSecond;
      };
    };
    const operations: readonly [string, Operation][] = [
      ['home timeline', load(() => homePage)],
      [
        'user timeline',
        load(({ sessions }) => ({ bodies: sessions.map(({ handle }) => userTimeline(handle)), expect: expected.userTimeline })),
      ],
      [
        'subscription resume',
        async (sized) =>
          (await testbed.resumes({ port: sized.system.port, clients: sized.resuming, entries: resumedEntries, forMs: roundMs })).perSecond,
      ],
      ['follow', load(({ sessions }) => ({ bodies: followThenUnfollow(sessions.map(({ handle }) => handle)), expect: expected.mutation }))],
      ['post', load(() => ({ bodies: testbed.texts.map(createPost), expect: expected.mutation }))],
    ];
    const results: Result[] = [];
    for (const [name, operation] of operations) {
      testbed.progress(`cost at ${users.join(', ')} users: ${name}`);
      results.push(await growth(name, operation, systems, rounds));
    }
    return results;
  } finally {
    await Promise.all(systems.map(({ system }) => system.stop()));
  }
}

async function growth(name: string, operation: Operation, systems: readonly SizedSystem[], rounds: number): Promise<Result> {
  for (const sized of systems) await operation(sized, 0);
  const costs: number[][] = systems.map(() => []);
  for (let round = 1; round <= rounds; round++) {
    const order = systems.map((_, index) => index);
    if (round % 2 === 0) order.reverse();
    for (const index of order) costs[index]!.push(1_000_000 / (await operation(systems[index]!, round)));
  }
  const ratios = costs[0]!.map((smallest, round) => costs.at(-1)![round]! / smallest);
  const perSize = systems.map(({ users }, index) => `${figure(median(costs[index]!))} µs at ${users.toLocaleString('en-US')}`);
  return {
    scenario: 'scaling',
    title: `cost in a large vs. small network: ${name}`,
    measured: spreadOf(ratios),
    unit: 'x',
    target: { kind: 'at most', value: 1.5 },
    subject: { median: median(costs.at(-1)!), unit: 'µs' },
    floor: { median: median(costs[0]!), unit: 'µs', what: `the same with ${systems[0]!.users} users` },
    notes: [`generated power-law networks; per operation ${perSize.join(', ')} users`],
  };
}

async function populate(testbed: Testbed, users: number): Promise<SizedSystem> {
  const count = users.toLocaleString('en-US');
  testbed.progress(`importing ${count} users`);
  const { scaling, commandsInFlight } = testbed.sizes;
  const files = await writePopulation(testbed.folder, users, seed);
  const system = await testbed.startSystem(`users-${users}`);
  await system.call('importFiles', { ...files, inFlight: commandsInFlight });
  testbed.progress(`projecting ${count} users`);
  await system.call('caughtUp', undefined);
  await system.call('vacuumed', undefined);
  const sessions = await system.call('openSessions', { usersMax: scaling.sessionsMax });
  const resuming = await findResuming(
    system.port,
    sessions.map((session) => session.token),
    scaling.connections,
  );
  return { users, system, sessions, resuming };
}

/**
 * Finds clients with a long enough home timeline, and a cursor that is `resumedEntries` behind. It samples all users evenly, because the
 * earliest users of a large network follow far more than the mean.
 */
async function findResuming(port: number, tokens: readonly string[], count: number): Promise<{ token: string; after: string }[]> {
  const found: { token: string; after: string }[] = [];
  for (const token of sampleEvenly(tokens, candidatesMax)) {
    const response = await fetch(`http://127.0.0.1:${port}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: JSON.stringify({ query: `{ homeTimeline(first: ${resumedEntries + 1}) { edges { cursor } } }` }),
    });
    const { data } = (await response.json()) as { data: { homeTimeline: { edges: { cursor: string }[] } } };
    const after = data.homeTimeline.edges[resumedEntries]?.cursor;
    if (after !== undefined) found.push({ token, after });
  }
  if (found.length === 0) throw new Error('no user has a home timeline long enough to resume');
  return sampleEvenly(found, count);
}

/** Samples up to `count` evenly spaced items. */
function sampleEvenly<T>(items: readonly T[], count: number): T[] {
  if (items.length <= count) return [...items];
  return Array.from({ length: count }, (_, part) => items[Math.floor(((part + 0.5) * items.length) / count)]!);
}

/** Each user follows the next one and later unfollows, which leaves the network unchanged. */
function followThenUnfollow(handles: readonly string[]): readonly string[] {
  const next = handles.map((_, index) => handles[(index + 1) % handles.length]!);
  return [...next.map(follow), ...next.map(unfollow)];
}
