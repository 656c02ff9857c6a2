import { cpuSecondsOf } from '../cpu.ts';
import { expected, homeTimeline, publicTimeline, siteHome, userTimeline } from '../documents.ts';
import { interleave, median, ratioResult, spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { LoadPlan } from '../load.ts';
import type { Testbed } from '../testbed.ts';

/** Compares home timeline pages for all users with a constant page, and then other timelines with the home timeline. */
export async function measureHome(testbed: Testbed): Promise<readonly Result[]> {
  const system = await testbed.loaded();
  const { rounds, roundMs, warmUpMsMax, connections } = testbed.sizes;
  const tokens = await testbed.tokens();
  const entries = await system.call('prepareConstantPage', undefined);
  let from = 0;
  const plan = { connections, tokens, bodies: [homeTimeline], expect: expected.homeTimeline };
  const profiles = { bodies: (await testbed.sessions()).map(({ handle }) => userTimeline(handle)), expect: expected.userTimeline };
  const pages =
    (port: number, overrides: Partial<LoadPlan> = {}) =>
    async () => {
      const result = await testbed.load({ ...plan, ...overrides, port, forMs: roundMs, from });
      from += result.succeeded;
      return result.perSecond;
    };
  testbed.progress('home timelines: warm-up');
  // Warm up both gateways' session caches.
  for (const port of [system.baselinePort, system.port])
    await testbed.load({ ...plan, port, forMs: warmUpMsMax, requestsMax: tokens.length });
  testbed.progress(`home timelines: ${rounds} rounds`);
  const versusHome = { scenario: 'home', unit: 'pages/s', baselineDescription: 'home timeline pages of 20' };
  return [
    ratioResult(
      {
        scenario: 'home',
        title: 'home timeline pages of 20',
        target: { kind: 'at least', value: 0.9 },
        unit: 'pages/s',
        baselineDescription: 'the same gateway returning such a page from a constant',
        notes: [`${tokens.length.toLocaleString('en-US')} users in turn, ${entries} entries per page on average and in the baseline`],
      },
      await interleave(rounds, pages(system.baselinePort), pages(system.port)),
    ),
    ratioResult(
      { ...versusHome, title: 'public timeline pages of 20 vs. home timelines' },
      await interleave(rounds, pages(system.port), pages(system.port, { bodies: [publicTimeline], expect: expected.publicTimeline })),
    ),
    ratioResult(
      { ...versusHome, title: 'profiles with 20 posts vs. home timelines' },
      await interleave(rounds, pages(system.port), pages(system.port, profiles)),
    ),
    await measureSiteHome(testbed, { scenario: 'home', title: 'CPU per website home page, with counts and viewer state' }),
  ];
}

const writesPerSecond = 50;

/** Measures the node and PostgreSQL CPU for the web client's home query. `writes` run concurrently, and their CPU is included. */
export async function measureSiteHome(
  testbed: Testbed,
  about: Pick<Result, 'scenario' | 'title'>,
  writes?: readonly string[],
): Promise<Result> {
  const { pid, port } = await testbed.loaded();
  const { rounds, roundMs, warmUpMsMax, connections } = testbed.sizes;
  const tokens = await testbed.tokens();
  const plan = { port, connections, tokens, bodies: [siteHome], expect: expected.siteHome, forMs: roundMs };
  testbed.progress(about.title);
  let from = 0;
  const round = async (overrides: Partial<LoadPlan> = {}) => {
    const before = await cpuSecondsOf(pid);
    const [{ succeeded, perSecond }] = await Promise.all([
      testbed.load({ ...plan, from, ...overrides }),
      writes && testbed.load({ ...plan, from, connections: 8, bodies: writes, expect: expected.mutation, ratePerSecond: writesPerSecond }),
    ]);
    from += succeeded;
    return { perSecond, micros: ((await cpuSecondsOf(pid)) - before) * (1e6 / succeeded) };
  };
  const first = await round({ forMs: warmUpMsMax, requestsMax: tokens.length });
  const measured = [];
  while (measured.length < rounds) measured.push(await round());
  return {
    ...about,
    measured: spreadOf(measured.map(({ micros }) => micros)),
    unit: 'µs',
    target: { kind: 'at most', value: 500 },
    subject: { median: median(measured.map(({ perSecond }) => perSecond)), unit: 'pages/s' },
    notes: [
      `node and PostgreSQL; ${Math.round(first.micros)} µs while warming up`,
      ...(writes ? [`includes the CPU of ${writesPerSecond} likes and posts per second`] : []),
    ],
  };
}
