import { join } from 'node:path';
import type { LogId } from '../../events/ids.ts';
import type { Clock } from '../../platform/clock.ts';
import { loadRows } from '../../projections/initial-load/from-snapshot.ts';
import { DatabaseUnavailable, type Database } from '../../projections/postgres/database.ts';
import { isRequired, type Projection } from '../../projections/projection.ts';
import { ensureLive, type Checkpoint } from '../../projections/runner/checkpoints.ts';
import { snapshotFolder, type SnapshotHeader } from '../../projections/snapshot/format.ts';
import type { OperationContext } from '../runtime/context.ts';
import type { CheckedSnapshots } from './saved-read-models.ts';

interface LoadPorts {
  readonly database: Database;
  readonly projections: readonly Projection[];
  /** The id that the backup's log has in the cluster. */
  readonly logId: LogId;
  readonly clock: Clock;
  readonly operation: OperationContext;
}

/**
 * Creates a cluster's read models, and fills them from the snapshots of an unpacked backup. The nodes cannot do this at their first start as
 * a single server does, because they do not have the files. Returns the snapshots that were loaded.
 * @throws {DatabaseUnavailable}
 */
export async function loadReadModels(unpacked: string, snapshots: CheckedSnapshots, ports: LoadPorts): Promise<CheckedSnapshots> {
  const { database, projections, logId, operation } = ports;
  for (const projection of projections.filter(isRequired)) await ensureLive(database, projection, logId);
  const [usable, skipped] = [new Map(snapshots.usable), [...snapshots.skipped]];
  for (const [name, header] of snapshots.usable) {
    try {
      const projection = projections.find((each) => each.name === name);
      if (projection === undefined) throw new Error('STARLING_EXTENSION is not set');
      await loadReadModel(join(unpacked, snapshotFolder), header, projection, ports);
    } catch (cause) {
      operation.signal.throwIfAborted();
      if (cause instanceof DatabaseUnavailable) throw cause;
      usable.delete(name);
      skipped.push({ name, reason: (cause as Error).message });
    }
  }
  return { usable, skipped };
}

/** Creates a read model in a database that no node uses, and fills it from a snapshot that has been checked. */
export async function loadReadModel(
  folder: string,
  header: SnapshotHeader,
  projection: Projection,
  { database, logId, clock, operation }: Omit<LoadPorts, 'projections'>,
): Promise<void> {
  await ensureLive(database, projection, logId);
  // No node is running, so the schema is claimed without a lease. An interrupted restore may have filled it already.
  const [claimed] = await database.query<Checkpoint>({
    text: 'update starling.checkpoints set epoch = epoch + 1 where projection = $1 and place is null returning epoch',
    values: [projection.schema],
  });
  if (claimed === undefined) return;
  await loadRows(folder, header, {
    projection,
    epoch: claimed.epoch,
    log: { id: logId },
    database,
    clock,
    signal: operation.signal,
    report: (progress) => operation.report({ ...progress, phase: `${projection.name}: ${progress.phase}` }),
  });
}
