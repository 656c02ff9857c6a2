import { join } from 'node:path';
import { createPost, expected, follow, homeTimeline, unfollow, userTimeline } from '../documents.ts';
import { atMost, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { measureSides, rateOf, type Side } from '../measure/sides.ts';
import { writePopulationLog } from '../population.ts';
import type { Testbed, System } from '../testbed.ts';

interface SizedSystem {
  readonly system: System;
  readonly sessions: readonly { readonly handle: string; readonly token: string }[];
  /** The clients that resume subscriptions, with their cursors. */
  readonly resuming: readonly { readonly token: string; readonly after: string }[];
}

const resumedEntries = 4;
/** The number of users sampled when choosing clients for the resume test. */
const candidatesMax = 200;
const seed = 3;

/**
 * Compares the cost of operations in small and large networks with the same mean degree. The systems run concurrently and are measured
 * alternately, so that conditions are equal. Reads come first, because new posts would lengthen pages more in a small network.
 */
export async function* measureScaling(testbed: Testbed): AsyncGenerator<Result> {
  const { users } = testbed.sizes.scaling;
  const [small, large] = [await populate(testbed, users.small), await populate(testbed, users.large)];
  try {
    const [onSmall, onLarge] = [loadsOn(testbed, small), loadsOn(testbed, large)];
    for (const [name, subject] of Object.entries(onLarge)) {
      const title = `cost in a large vs. small network: ${name}`;
      testbed.progress(title);
      yield comparisonResult(
        {
          scenario: 'scaling',
          title,
          unit: 'µs',
          target: atMost(1.5),
          baselineDescription: `the same with ${users.small} users`,
          notes: [`generated power-law networks of ${users.large.toLocaleString('en-US')} and ${users.small} users`],
        },
        await measureSides(testbed.sizes.schedule, { baseline: onSmall[name]!, subject }),
        (sample) => 1e6 / rateOf(sample),
      );
    }
  } finally {
    await Promise.all([small.system.stop(), large.system.stop()]);
  }
}

function loadsOn(testbed: Testbed, { system, sessions, resuming }: SizedSystem): Record<string, Side> {
  const { connections, sessionsMax } = testbed.sizes.scaling;
  const [tokens, handles] = [sessions.map(({ token }) => token), sessions.map(({ handle }) => handle)];
  // Both networks are primed with the same number of requests, so that the small one is not colder.
  const load = (bodies: readonly string[], expect: string) =>
    httpSide(testbed, system, { connections, tokens, bodies, expect }, sessionsMax);
  return {
    'home timeline': load([homeTimeline], expected.homeTimeline),
    'user timeline': load(handles.map(userTimeline), expected.userTimeline),
    'subscription resume': {
      server: system,
      async run(forMs) {
        const { resumes } = await testbed.resumes({ port: system.port, clients: resuming, entries: resumedEntries, forMs });
        return { operations: resumes, seconds: forMs / 1_000 };
      },
    },
    follow: load(followThenUnfollow(handles), expected.mutation),
    post: load(testbed.texts.map(createPost), expected.mutation),
  };
}

async function populate(testbed: Testbed, users: number): Promise<SizedSystem> {
  testbed.progress(`generating and projecting ${users.toLocaleString('en-US')} users`);
  const { scaling } = testbed.sizes;
  const name = `users-${users}`;
  await writePopulationLog(join(testbed.folder, name), users, seed);
  const system = await testbed.startSystem(name);
  await system.settle();
  const sessions = await system.call('openSessions', { usersMax: scaling.sessionsMax });
  const resuming = await findResuming(
    system.port,
    sessions.map((session) => session.token),
    scaling.connections,
  );
  return { system, sessions, resuming };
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
