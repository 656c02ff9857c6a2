import { unsupportedNodeWarnings } from '../../actors/cluster/unsupported-nodes.ts';
import { limits } from '../../config/limits.ts';
import type { LogEditions } from '../../events/editions.ts';
import type { EventLog } from '../../events/event-log.ts';
import { unrecordedRowWarnings } from '../../network/unrecorded-rows.ts';
import type { Node } from '../../node/node.ts';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import { freeBytes } from '../../platform/disk/disk-space.ts';
import { findEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { requireReadSide } from '../runtime/operation.ts';
import { waitUntilReadable } from '../runtime/wait.ts';
import { megabytes } from '../../text/megabytes.ts';

const unrecordedRowsPollMs = 100;

export function requireEditions({ editions }: EventLog): LogEditions {
  if (editions) return editions;
  throw new OperationFailed(
    'ERASURE_UNSUPPORTED',
    'a log in EventStoreDB cannot be erased while it is in use: follow the offline procedure in docs/running/eventstoredb.md',
  );
}

export async function assertNoObstacle(node: Node): Promise<void> {
  const obstacle =
    unsupportedNodeWarnings(node.membership.members())[0] ??
    (await requireEditions(node.log).obstacle()) ??
    (await awaitUnrecordedRows(node)) ??
    (await lackOfSpace(node));
  if (obstacle !== undefined) throw new OperationFailed('ERASURE_BLOCKED', obstacle);
}

/** Waits briefly, because an email address or an invitation is also pending for a moment whenever it changes. */
async function awaitUnrecordedRows(node: Node): Promise<string | undefined> {
  const deadline = node.clock.monotonicMs() + limits.caughtUpTimeoutMs;
  for (;;) {
    const [warning] = await unrecordedRowWarnings(requireReadSide(node).database);
    if (warning === undefined || node.clock.monotonicMs() >= deadline) return warning;
    await node.clock.sleep(unrecordedRowsPollMs);
  }
}

/** The free space of an external PostgreSQL server cannot be queried. */
async function lackOfSpace(node: Node): Promise<string | undefined> {
  const folder = node.directory.inside(postgresFolder);
  if ((await findEmbeddedPostgres(folder)) === undefined) return undefined;
  const { database, projections } = requireReadSide(node);
  const [tables] = await database.query<{ bytes: string }>({
    text: `select coalesce(sum(pg_total_relation_size(oid)), 0) as bytes from pg_class
      where relkind = 'r' and relnamespace in (select oid from pg_namespace where nspname = any($1))`,
    values: [projections.map(({ schema }) => schema)],
  });
  const logBytes = node.embeddedLog ? await requireEditions(node.log).size() : 0;
  // The new tables are also written to the write-ahead log.
  const [needed, free] = [logBytes + 2 * Number(tables!.bytes) + limits.backupFreeBytesMin, await freeBytes(folder)];
  if (needed <= free) return undefined;
  return `the disk of the data directory has ${megabytes(free)} free, but copying the log and the read models needs about ${megabytes(needed)}: free some space`;
}

/** The live tables are the reference for the copy, so they must include every deletion up to the cutoff. */
export async function waitForReadModels(node: Node, operation: OperationContext): Promise<void> {
  const { position } = (await node.log.tail())!;
  for (const projection of requireReadSide(node).projections) await waitUntilReadable(node, operation, position, projection);
}
