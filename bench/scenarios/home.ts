import { expected, homeTimeline, publicTimeline, siteHome, userTimeline } from '../documents.ts';
import { atLeast, atMost, median, spreadOf, type Result } from '../harness.ts';
import { httpSide, type Requests } from '../measure/http-side.ts';
import { comparisonResult, costOf, warningsAbout } from '../measure/results.ts';
import { cpuMicrosOf, measureSides, rateOf, type Work } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

/** Compares home timeline pages for all users with a constant page, and then other timelines with the home timeline. */
export async function* measureHome(testbed: Testbed): AsyncGenerator<Result> {
  const system = await testbed.loaded();
  const tokens = await testbed.tokens();
  const entries = await system.call('prepareConstantPage', undefined);
  const pages = (overrides: Partial<Requests> = {}) =>
    httpSide(testbed, system, { tokens, bodies: [homeTimeline], expect: expected.homeTimeline, ...overrides });
  testbed.progress('home, public and user timelines');
  const { constant, home, everyone, profiles } = await measureSides(testbed.sizes.schedule, {
    constant: pages({ port: system.baselinePort }),
    home: pages(),
    everyone: pages({ bodies: [publicTimeline], expect: expected.publicTimeline }),
    profiles: pages({ bodies: (await testbed.sessions()).map(({ handle }) => userTimeline(handle)), expect: expected.userTimeline }),
  });
  yield comparisonResult(
    {
      scenario: 'home',
      title: 'home timeline pages of 20',
      target: atLeast(0.9),
      unit: 'pages/s',
      baselineDescription: 'the same gateway returning such a page from a constant',
      notes: [`${tokens.length.toLocaleString('en-US')} users in turn, ${entries} entries per page on average and in the baseline`],
    },
    { baseline: constant, subject: home },
  );
  const versusHome = { scenario: 'home', unit: 'pages/s', baselineDescription: 'home timeline pages of 20' };
  yield comparisonResult({ ...versusHome, title: 'public timeline pages of 20 vs. home timelines' }, { baseline: home, subject: everyone });
  yield comparisonResult({ ...versusHome, title: 'profiles with 20 posts vs. home timelines' }, { baseline: home, subject: profiles });
  yield measureSiteHome(testbed, { scenario: 'home', title: 'CPU per website home page, with counts and viewer state' });
}

const writesPerSecond = 50;

/** Measures the node and PostgreSQL CPU for the web client's home query. `writes` run concurrently, and their CPU is included. */
export async function measureSiteHome(
  testbed: Testbed,
  about: Pick<Result, 'scenario' | 'title'>,
  writes?: readonly string[],
): Promise<Result> {
  const [system, tokens] = [await testbed.loaded(), await testbed.tokens()];
  testbed.progress(about.title);
  const pages = httpSide(testbed, system, { tokens, bodies: [siteHome], expect: expected.siteHome });
  // The earliest users are not typical, and a run has too few writes to get past them.
  const writers = tokens.slice(tokens.length >> 1);
  const writing = { port: system.port, tokens: writers, connections: 8, expect: expected.mutation, ratePerSecond: writesPerSecond };
  let from = 0;
  async function run(forMs: number): Promise<Work> {
    const [work, written] = await Promise.all([pages.run(forMs), writes && testbed.load({ ...writing, bodies: writes, from, forMs })]);
    from += written?.succeeded ?? 0;
    return work;
  }
  const { subject } = await measureSides(testbed.sizes.schedule, { subject: { ...pages, run } });
  return {
    ...about,
    measured: spreadOf(subject.samples.map(cpuMicrosOf)),
    unit: 'µs',
    target: atMost(500),
    subject: { median: median(subject.samples.map(rateOf)), unit: 'pages/s', ...costOf(subject) },
    notes: writes ? [`includes the CPU of ${writesPerSecond} likes and posts per second`] : [],
    warnings: warningsAbout(subject),
  };
}
