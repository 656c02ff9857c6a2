import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createPost, expected, homeTimeline } from '../documents.ts';
import { atMost, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { comparisonResult, warningsAbout } from '../measure/results.ts';
import { cpuMicrosOf, measureSides, type Measurement, type Side } from '../measure/sides.ts';
import type { System, Testbed } from '../testbed.ts';
import { prepareSite } from '../traffic/sites.ts';
import { measureWorkload, workloadNames, workloads, type Pair } from '../traffic/workloads.ts';

// Compares the CPU time per operation of two systems, including their PostgreSQL. Both get the same data and the same requests.

type Operation = 'page' | 'post';

/** Pages come first, because posts change the data. */
const operations: readonly Operation[] = ['page', 'post'];
const unit = 'µs CPU';

/** Compares this checkout with the one in `--against` on the website's requests, both with their default settings. */
export async function measureAgainstCheckout(testbed: Testbed): Promise<readonly Result[]> {
  const measured = new Map((testbed.only ?? workloadNames).map((name) => [name, [] as Pair<Measurement>[]]));
  // Two processes of the same program can differ by a few percent for as long as they run, so one pair is not enough.
  for (let pair = 0; pair < testbed.sizes.overhead.pairs; pair++) {
    const other = await prepareSite(testbed, await testbed.startSystem('other', {}, testbed.against));
    const own = await prepareSite(testbed, await testbed.startSystem('this'));
    for (const [name, pairs] of measured) pairs.push(await measureWorkload(testbed, name, { baseline: other.client, subject: own.client }));
    await Promise.all([other.system.stop(), own.system.stop()]);
  }
  const about = { scenario: 'compare', unit, baselineDescription: 'the other checkout', target: atMost(1.03) } as const;
  return [...measured].map(([name, pairs]) => {
    const pooled = (side: keyof Pair<Measurement>): Measurement => ({ samples: pairs.flatMap((pair) => pair[side].samples) });
    const title = `CPU per ${workloads[name].title} vs. the other checkout`;
    return {
      ...comparisonResult({ ...about, title }, { baseline: pooled('baseline'), subject: pooled('subject') }, cpuMicrosOf),
      warnings: pairs.flatMap(({ baseline, subject }) => [...warningsAbout(subject), ...warningsAbout(baseline, 'the baseline')]),
    };
  });
}

/** Compares tracing at two sampling ratios with no tracing. The collector discards the spans, and its CPU time is not counted. */
export async function* measureTracing(testbed: Testbed): AsyncGenerator<Result> {
  let received = 0;
  const collector = createServer((request, response) => {
    received += 1;
    request.resume().on('end', () => response.end());
  });
  await once(collector.listen(0, '127.0.0.1'), 'listening');
  try {
    for (const percent of [1, 100]) {
      const env = {
        OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${(collector.address() as AddressInfo).port}`,
        OTEL_TRACES_SAMPLER: 'parentbased_traceidratio',
        OTEL_TRACES_SAMPLER_ARG: String(percent / 100),
      };
      const rounds = await compare(testbed, await testbed.startSystem('untraced'), await testbed.startSystem('traced', env));
      for (const operation of operations) {
        const title = `CPU per ${operation}, tracing ${percent}% of requests`;
        yield comparisonResult({ scenario: 'tracing', title, unit, baselineDescription: 'tracing off' }, rounds[operation], cpuMicrosOf);
      }
    }
    if (received === 0) throw new Error('the collector received no spans');
  } finally {
    collector.close().closeAllConnections();
  }
}

/** Stops both systems afterwards. */
async function compare(testbed: Testbed, baseline: System, subject: System): Promise<Record<Operation, Pair<Measurement>>> {
  try {
    const [onBaseline, onSubject] = await Promise.all([prepare(testbed, baseline), prepare(testbed, subject)]);
    const measure = (operation: Operation) => {
      testbed.progress(`CPU per ${operation}`);
      return measureSides(testbed.sizes.overhead.schedule, { baseline: onBaseline[operation], subject: onSubject[operation] });
    };
    return { page: await measure('page'), post: await measure('post') };
  } finally {
    await Promise.all([baseline.stop(), subject.stop()]);
  }
}

/** Imports the data, and returns the load for each operation. */
async function prepare(testbed: Testbed, system: System): Promise<Record<Operation, Side>> {
  await system.call('importFiles', { ...testbed.input, inFlight: testbed.sizes.commandsInFlight });
  await system.settle();
  const tokens = (await system.call('openSessions', {})).map(({ token }) => token);
  return {
    page: httpSide(testbed, system, { tokens, bodies: [homeTimeline], expect: expected.homeTimeline }),
    post: httpSide(testbed, system, { tokens, bodies: testbed.texts.map(createPost), expect: expected.mutation }),
  };
}
