import { interleave, ratioResult } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';

/** The scenario of `replay.ts`, with the log in JetStream. */
export async function measureClusterReplay(testbed: Testbed, env: Readonly<Record<string, string>>): Promise<Result> {
  const system = await testbed.startSystem('jetstream', env);
  try {
    await system.call('importFiles', { ...testbed.input, inFlight: testbed.sizes.commandsInFlight });
    await system.call('caughtUp', undefined);
    testbed.progress('cluster: replay from JetStream');
    const measured = await interleave(
      Math.min(testbed.sizes.rounds, 3),
      async () => (await system.call('copyBaseline', undefined)).seconds,
      async () => (await system.call('replay', undefined)).seconds,
    );
    return ratioResult(
      {
        scenario: 'cluster',
        title: 'replay of all projections from JetStream, time',
        target: { kind: 'at most', value: 2 },
        unit: 's',
        baselineDescription: 'COPY of the same rows into the same tables, keys and indexes',
      },
      measured,
    );
  } finally {
    await system.stop();
  }
}
