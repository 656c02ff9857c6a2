import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import { limits } from '../../config/limits.ts';
import { confirmedEnd } from '../../events/confirmed-end.ts';
import type { EventLog } from '../../events/event-log.ts';
import { storeAt } from '../../media/storage.ts';
import { readFiles } from '../../media/store/read-files.ts';
import { stateTables } from '../../network/state-tables.ts';
import type { Projection } from '../../projections/projection.ts';
import { readRows } from '../backup/saved-tables.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { compareLogs } from '../log-copy/compare-logs.ts';
import { copiedTablesName } from '../log-copy/copied-tables.ts';
import { openLogToRead } from '../log-copy/log-address.ts';
import type { StoredImages } from '../log-copy/system-location.ts';
import { takeSnapshot } from '../log-copy/table-snapshot.ts';
import { verifySystem } from '../verify/verify-system.ts';
import type { MoveContext } from './context.ts';
import type { MoveSource } from './source.ts';
import type { MoveTarget } from './target.ts';

export interface VerifiedMove {
  readonly commits: number;
  /** Undefined if the target takes over the source's database. */
  readonly rows: number | undefined;
  /** The images that had to be copied. */
  readonly images: number;
  readonly hasReadModels: boolean;
  readonly uncheckedSchemas: readonly string[];
}

/** Omits the images that are already in the target's store. */
export function imagesToCopy({ images }: MoveSource, { media }: MoveTarget): readonly StoredImages[] {
  return images.filter(({ store }) => media && nameOfStore(store) !== nameOfStore(media));
}

/**
 * Reads everything back from the target. The read models are rebuilt from the target's log in temporary tables of the source's database,
 * so the target's database stays unused and the move can be repeated.
 * @throws {OperationFailed}
 */
export async function verifyMove(
  source: MoveSource,
  target: MoveTarget,
  projections: readonly Projection[],
  context: MoveContext,
): Promise<VerifiedMove> {
  const rows = await compareRows(source, target, context);
  let images = 0;
  for (const stored of imagesToCopy(source, target)) images += await compareImages(stored, target.media!, context);

  const { log } = await openLogToRead(target.log, context.ports);
  try {
    const commits = await compareCommits(source, log, context);
    const sample = { users: limits.verifyUsersDefault, seed: 1 };
    const sort = { folders: [...('directory' in source.address ? [source.address.directory] : []), tmpdir()] };
    const report = await verifySystem({ log, database: source.database }, { sample, projections, sort }, context.operation);
    const fault = report.faults.find(({ count }) => count > 0);
    if (fault)
      fail(
        `${fault.says} (${fault.examples[0]}). Run "starling verify" on the source. "starling replay" repairs its read models, and "starling log copy" copies it without this check`,
      );
    if (((await confirmedEnd(source.log))?.position.commit ?? 0) !== source.end)
      fail('the source was written to during the move. Stop all of its nodes, and run the command again');
    return { commits, rows, images, hasReadModels: 'read models' in report.looked, uncheckedSchemas: report.uncheckedSchemas ?? [] };
  } finally {
    await log.close();
  }
}

async function compareCommits({ log, end }: MoveSource, copy: EventLog, { operation }: MoveContext): Promise<number> {
  const { commits, firstDifference } = await compareLogs(log, copy, { logId: log.id, commit: end, index: 0 }, operation);
  return firstDifference === undefined ? commits : fail(`the logs differ at ${firstDifference}. Choose an empty target`);
}

async function compareRows({ snapshot }: MoveSource, { tables }: MoveTarget, { stack }: MoveContext): Promise<number | undefined> {
  if (tables === 'shared') return undefined;
  const file =
    'directory' in tables
      ? join(tables.directory, copiedTablesName)
      : (await takeSnapshot({ ...tables, origin: 'the target' }, stack)).file;
  const [expected, found] = await Promise.all([countRows(snapshot.file), countRows(file)]);
  let total = 0;
  for (const { name } of stateTables) {
    const [wanted = 0, present = 0] = [expected.get(name), found.get(name)];
    // Loading adds rows of its own, such as the one that pauses the sweeper.
    if (present < wanted)
      fail(`${name} has ${present} of ${wanted} rows. Make sure that nothing else uses the target, and run the command again`);
    total += wanted;
  }
  return total;
}

async function countRows(file: string): Promise<Map<string, number>> {
  const counts = new Map<string, number>();
  for await (const { table } of readRows(file)) counts.set(table, (counts.get(table) ?? 0) + 1);
  return counts;
}

async function compareImages({ store, ids }: StoredImages, target: StoreAddress, { ports, operation }: MoveContext): Promise<number> {
  const read = (address: StoreAddress) => readFiles(storeAt(address, ports.clock, operation), ids, operation.signal);
  const copies = read(target)[Symbol.asyncIterator]();
  let done = 0;
  try {
    for await (const { key, found } of read(store)) {
      const copy = await copies.next();
      if (found && (copy.done || copy.value.found?.sha256 !== found.sha256))
        fail(`the file ${key} in ${nameOfStore(target)} differs from the source. Delete it, and run the command again`);
      operation.report({ phase: 'comparing images', done: ++done, total: 2 * ids.length, unit: 'files' });
    }
  } finally {
    await copies.return?.();
  }
  return ids.length;
}

function fail(reason: string): never {
  throw new OperationFailed('MOVE_UNVERIFIED', `the move failed its verification: ${reason}`);
}
