import type { System } from '../testbed.ts';
import type { Side } from './sides.ts';

/** Fails a round unless every acknowledged post is in the log. */
export function withLogCheck(system: System, side: Side): Side {
  return {
    ...side,
    async run(forMs) {
      const before = await system.call('eventCount', undefined);
      const work = await side.run(forMs);
      const appended = (await system.call('eventCount', undefined)) - before;
      if (appended < work.operations)
        throw new Error(`${work.operations} posts were acknowledged, but only ${appended} events are in the log`);
      return work;
    },
  };
}
