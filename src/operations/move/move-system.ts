import type { StoreAddress } from '../../config/addresses/media-store.ts';
import type { LogImport } from '../../events/copy/log-import.ts';
import { loadNetwork } from '../../node/network.ts';
import { writeSiteKey } from '../../platform/disk/site-key-file.ts';
import { readRows } from '../backup/saved-tables.ts';
import { replaceTables, writeCopiedTables } from '../log-copy/copied-tables.ts';
import { copyFiles } from '../log-copy/copy-images.ts';
import { copyLog } from '../log-copy/copy-log.ts';
import { openCopyTarget } from '../log-copy/log-address.ts';
import { nameOfSystem, requireSystem, type SystemAddress } from '../log-copy/system-location.ts';
import { isRecovered, markRecovered } from '../recover/isolation.ts';
import type { MoveContext } from './context.ts';
import { requireSpace } from './require-space.ts';
import { requireStopped } from './require-stopped.ts';
import { openSource, type MoveSource } from './source.ts';
import { prepareTarget, refuseStoreOfOriginal, type MoveTarget } from './target.ts';
import { imagesToCopy, verifyMove, type VerifiedMove } from './verify-move.ts';
import { markMoved } from './marker.ts';

export interface MovedSystem extends VerifiedMove {
  readonly media: StoreAddress | undefined;
}

/**
 * Copies a stopped system and verifies the copy. Unlike `copySystem`, it never skips a part. It can be repeated after any interruption.
 * @throws {OperationFailed}
 */
export async function moveSystem(from: SystemAddress, to: SystemAddress, context: MoveContext): Promise<MovedSystem> {
  const { projections } = await loadNetwork(context.config);
  await requireSystem(from);
  await requireStopped(from, context);
  await requireStopped(to, context);
  const source = await openSource(from, context);
  const target = await prepareTarget(to, source, context);

  async function withTargetLog(work: (copy: LogImport) => Promise<void>): Promise<void> {
    const { id, namespace, dense } = source.log;
    const copy = await openCopyTarget(target.log, { id, namespace, dense }, context.ports);
    await work(copy).finally(() => copy.close());
  }

  await withTargetLog(async (copy) => {
    await refuseStoreOfOriginal(source, target, copy, context);
    await requireSpace(source, to);
    // No node starts on the target until it has every part, even if an earlier run has completed its log.
    async function finish(): Promise<void> {
      await copy.begin();
      await copyState(source, target, to, context);
      await copy.finish();
    }
    await copyLog(source.log, { ...copy, finish }, context.operation);
  });
  try {
    const verified = await verifyMove(source, target, projections, context);
    await markMoved(source, nameOfSystem(to));
    return { ...verified, media: target.media };
  } catch (error) {
    await withTargetLog((copy) => copy.begin()).catch((cause: unknown) =>
      context.ports.logger.warn({ error: String(cause) }, 'could not mark the target as incomplete: do not start Starling on it'),
    );
    throw error;
  }
}

async function copyState(source: MoveSource, target: MoveTarget, to: SystemAddress, context: MoveContext): Promise<void> {
  const { address: from, snapshot, siteKey } = source;
  const { tables, media } = target;
  if (tables !== 'shared') {
    const rows = readRows(snapshot.file);
    await ('directory' in tables ? writeCopiedTables(tables.directory, rows) : replaceTables(tables.database, rows));
  }
  for (const { store, ids } of imagesToCopy(source, target)) await copyFiles(ids, store, media!, context);
  if (siteKey !== undefined && 'directory' in to) await writeSiteKey(to.directory, siteKey);
  if (from.engine === 'lmdb' && to.engine === 'lmdb' && (await isRecovered(from.directory))) await markRecovered(to.directory);
}
