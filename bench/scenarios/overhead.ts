import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { cpuSecondsOf } from '../cpu.ts';
import { createPost, expected, homeTimeline } from '../documents.ts';
import { interleave, ratioResult } from '../harness.ts';
import type { Result, Round } from '../harness.ts';
import type { System, Testbed } from '../testbed.ts';

// Compares the CPU time per operation of two systems, including their PostgreSQL. Both get the same data and the same requests.

type Operation = 'page' | 'post';

/** Pages come first, because posts change the data. */
const operations: readonly Operation[] = ['page', 'post'];
const unit = 'µs CPU';

/** Compares this checkout with the one in `--against`, both with their default settings. */
export async function measureAgainstCheckout(testbed: Testbed): Promise<readonly Result[]> {
  const pairs: Record<Operation, readonly Round[]>[] = [];
  // Two processes of the same program can differ by a few percent for as long as they run, so one pair is not enough.
  for (let pair = 0; pair < testbed.sizes.overhead.pairs; pair++)
    pairs.push(await compare(testbed, await testbed.startSystem('other', {}, testbed.against), await testbed.startSystem('this')));
  const about = { scenario: 'compare', unit, baselineDescription: 'the other checkout', target: { kind: 'at most', value: 1.03 } } as const;
  return operations.map((operation) =>
    ratioResult(
      { ...about, title: `CPU per ${operation} vs. the other checkout` },
      pairs.flatMap((rounds) => rounds[operation]),
    ),
  );
}

/** Compares tracing at two sampling ratios with no tracing. The collector discards the spans, and its CPU time is not counted. */
export async function measureTracing(testbed: Testbed): Promise<readonly Result[]> {
  let received = 0;
  const collector = createServer((request, response) => {
    received += 1;
    request.resume().on('end', () => response.end());
  });
  await once(collector.listen(0, '127.0.0.1'), 'listening');
  const results: Result[] = [];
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
        results.push(ratioResult({ scenario: 'tracing', title, unit, baselineDescription: 'tracing off' }, rounds[operation]));
      }
    }
    if (received === 0) throw new Error('the collector received no spans');
    return results;
  } finally {
    collector.close().closeAllConnections();
  }
}

/** Stops both systems afterwards. */
async function compare(testbed: Testbed, baseline: System, subject: System): Promise<Record<Operation, readonly Round[]>> {
  try {
    const [onBaseline, onSubject] = await Promise.all([prepare(testbed, baseline), prepare(testbed, subject)]);
    const measure = async (operation: Operation) => {
      const { warmUpRounds, rounds } = testbed.sizes.overhead;
      testbed.progress(`CPU per ${operation}: ${rounds} rounds`);
      return (
        await interleave(
          warmUpRounds + rounds,
          () => onBaseline(operation),
          () => onSubject(operation),
        )
      ).slice(warmUpRounds);
    };
    return { page: await measure('page'), post: await measure('post') };
  } finally {
    await Promise.all([baseline.stop(), subject.stop()]);
  }
}

/** Imports the data. Returns a function that runs one round, and returns the microseconds of CPU time per operation. */
async function prepare(testbed: Testbed, system: System): Promise<(operation: Operation) => Promise<number>> {
  const { connections, commandsInFlight, overhead } = testbed.sizes;
  await system.call('importFiles', { ...testbed.input, inFlight: commandsInFlight });
  await system.call('caughtUp', undefined);
  await system.call('vacuumed', undefined);
  const tokens = (await system.call('openSessions', {})).map(({ token }) => token);
  const requests = {
    page: { bodies: [homeTimeline], expect: expected.homeTimeline },
    post: { bodies: testbed.texts.map(createPost), expect: expected.mutation },
  };
  let from = 0;
  return async (operation) => {
    const before = await cpuSecondsOf(system.pid);
    const plan = {
      ...requests[operation],
      port: system.port,
      connections,
      tokens,
      from,
      requestsMax: overhead.requests[operation],
      forMs: 120_000,
    };
    const { succeeded } = await testbed.load(plan);
    from += succeeded;
    await system.call('caughtUp', undefined);
    return (((await cpuSecondsOf(system.pid)) - before) * 1e6) / succeeded;
  };
}
