import { atMost, type Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';
import { compareReplay } from './replay.ts';

/** The scenario of `replay.ts`, with the log in JetStream. */
export async function measureClusterReplay(testbed: Testbed, env: Readonly<Record<string, string>>): Promise<Result> {
  const system = await testbed.startSystem('jetstream', env);
  try {
    await system.call('importFiles', { ...testbed.input, inFlight: testbed.sizes.commandsInFlight });
    await system.settle();
    return await compareReplay(testbed, system, {
      scenario: 'cluster',
      title: 'replay of all projections from JetStream, time',
      target: atMost(2),
    });
  } finally {
    await system.stop();
  }
}
