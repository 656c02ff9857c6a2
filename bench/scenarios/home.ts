import { cpuSecondsOf } from '../cpu.ts';
import { expected, homeTimeline, publicTimeline, siteHome, userTimeline } from '../documents.ts';
import { interleave, median, ratioResult, spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { LoadPlan } from '../load.ts';
import type { Stand } from '../stand.ts';

/** Pages of 20 of the home timelines of all users in turn, against the same gateway that has such a page in a constant. Then other timelines against these. */
export async function measureHome(stand: Stand): Promise<readonly Result[]> {
  const system = await stand.loaded();
  const { rounds, roundMs, warmUpMsMax, connections } = stand.sizes;
  const tokens = await stand.tokens();
  const entries = await system.call('prepareConstantPage', undefined);
  let from = 0;
  const plan = { connections, tokens, bodies: [homeTimeline], expect: expected.homeTimeline };
  const profiles = { bodies: (await stand.people()).map(({ handle }) => userTimeline(handle)), expect: expected.userTimeline };
  const pages =
    (port: number, others: Partial<LoadPlan> = {}) =>
    async () => {
      const result = await stand.load({ ...plan, ...others, port, forMs: roundMs, from });
      from += result.answered;
      return result.perSecond;
    };
  stand.progress('home timelines: warm-up');
  // Everybody once, so that both gateways know all sessions.
  for (const port of [system.floorPort, system.port]) await stand.load({ ...plan, port, forMs: warmUpMsMax, requestsMax: tokens.length });
  stand.progress(`home timelines: ${rounds} rounds`);
  const overHome = { scenario: 'home', unit: 'pages/s', floorIs: 'home timeline pages of 20' };
  return [
    ratioResult(
      {
        scenario: 'home',
        title: 'home timeline pages of 20',
        target: { kind: 'at least', value: 0.9 },
        unit: 'pages/s',
        floorIs: 'the same gateway returning such a page from a constant',
        notes: [`${tokens.length.toLocaleString('en-US')} users in turn, ${entries} entries a page in the mean and in the constant`],
      },
      await interleave(rounds, pages(system.floorPort), pages(system.port)),
    ),
    ratioResult(
      { ...overHome, title: 'public timeline pages of 20, over home timelines' },
      await interleave(rounds, pages(system.port), pages(system.port, { bodies: [publicTimeline], expect: expected.publicTimeline })),
    ),
    ratioResult(
      { ...overHome, title: 'profiles with 20 posts, over home timelines' },
      await interleave(rounds, pages(system.port), pages(system.port, profiles)),
    ),
    await measureSiteHome(stand, { scenario: 'home', title: "CPU of the site's home page, with counts and marks" }),
  ];
}

const writesPerSecond = 50;

/** The site's own document, for all users in turn: CPU of the node and PostgreSQL. `writes` go on meanwhile, and their CPU counts too. */
export async function measureSiteHome(
  stand: Stand,
  about: Pick<Result, 'scenario' | 'title'>,
  writes?: readonly string[],
): Promise<Result> {
  const { pid, port } = await stand.loaded();
  const { rounds, roundMs, warmUpMsMax, connections } = stand.sizes;
  const tokens = await stand.tokens();
  const plan = { port, connections, tokens, bodies: [siteHome], expect: expected.siteHome, forMs: roundMs };
  stand.progress(about.title);
  let from = 0;
  const round = async (others: Partial<LoadPlan> = {}) => {
    const before = await cpuSecondsOf(pid);
    const [{ answered, perSecond }] = await Promise.all([
      stand.load({ ...plan, from, ...others }),
      writes && stand.load({ ...plan, from, connections: 8, bodies: writes, expect: expected.mutation, ratePerSecond: writesPerSecond }),
    ]);
    from += answered;
    return { perSecond, micros: ((await cpuSecondsOf(pid)) - before) * (1e6 / answered) };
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
      ...(writes ? [`with the CPU of ${writesPerSecond} likes and posts a second`] : []),
    ],
  };
}
