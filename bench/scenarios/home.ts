import { expected, homeTimeline, publicTimeline, userTimeline } from '../documents.ts';
import { atLeast, type Result } from '../harness.ts';
import { httpSide, type Requests } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { measureSides } from '../measure/sides.ts';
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
}
