import { createAndReadPost, createPost, expected } from '../documents.ts';
import { atLeast, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { withLogCheck } from '../measure/log-check.ts';
import { comparisonResult } from '../measure/results.ts';
import { measureSides, type Schedule } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

/** Compares durable posts by all users with a gateway whose resolver returns a constant. */
export async function* measurePosts(testbed: Testbed): AsyncGenerator<Result> {
  const system = await testbed.loaded();
  const tokens = await testbed.tokens();
  await system.call('prepareConstantPage', undefined);

  async function compare(about: Pick<Result, 'title' | 'target'>, bodyOf: (text: string) => string, schedule: Schedule): Promise<Result> {
    testbed.progress(about.title);
    const requests = { tokens, bodies: testbed.texts.map(bodyOf), expect: expected.mutation };
    const measured = await measureSides(schedule, {
      baseline: httpSide(testbed, system, { ...requests, port: system.baselinePort }),
      subject: withLogCheck(system, httpSide(testbed, system, requests)),
    });
    const baselineDescription = 'the same gateway with a resolver that returns a constant';
    return comparisonResult({ ...about, scenario: 'posts', unit: 'posts/s', baselineDescription }, measured);
  }
  yield compare({ title: 'durable posts', target: atLeast(0.25) }, createPost, testbed.sizes.longSchedule);
  yield compare({ title: 'durable posts, read back in the same request' }, createAndReadPost, testbed.sizes.schedule);
}
