import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import { repeat } from '../platform/repeat.ts';
import type { Database } from '../projections/postgres/database.ts';
import type { Projection } from '../projections/projection.ts';
import { dropOutdated } from '../projections/runner/checkpoints.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

interface Ports {
  readonly projections: readonly Projection[];
  readonly clock: Clock;
  readonly logger: Logger;
  readonly isClusterUpToDate: () => boolean;
}

/** Drops the read models of older versions as soon as no node uses them. A node that has just joined a cluster cannot know that yet. */
export async function retireOlderVersions(database: Database, ports: Ports, stack: ShutdownStack): Promise<void> {
  const { projections, isClusterUpToDate } = ports;
  if (isClusterUpToDate()) return dropOutdated(database, projections);
  const failure = 'could not drop the read models of older versions; retrying every second';
  const stop = repeat(ports, { intervalMs: 1_000, failure }, async () => {
    if (!isClusterUpToDate()) return;
    await dropOutdated(database, projections);
    void stop();
  });
  stack.push('retirement of older versions', stop);
}
