import { join } from 'node:path';
import { readSiteKey, siteKeyFile, writeSiteKey } from '../../platform/disk/site-key-file.ts';
import type { EventLog } from '../../events/event-log.ts';
import type { LogId } from '../../events/ids.ts';
import { createShutdownStack, type ShutdownStack } from '../../node/shutdown-stack.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { copyLog, type CopySummary } from './copy-log.ts';
import { copyImages } from './copy-images.ts';
import { copyTables } from './copy-tables.ts';
import { openCopyTarget } from './log-address.ts';
import type { CopyPlan, PartResult } from './plan.ts';
import { snapshotTables } from './table-snapshot.ts';

export interface CopiedSystem extends CopySummary {
  /** The id of the target log. */
  readonly id: LogId;
  readonly parts: readonly PartResult[];
}

/**
 * Copies the log, the state tables, the images and the site key. `dense` means that the source's commit numbers have no gaps.
 * @throws the errors of `copyLog`.
 */
export async function copySystem(
  log: EventLog,
  plan: Omit<CopyPlan, 'keepsPositions'>,
  { dense, logOnly }: { readonly dense: boolean; readonly logOnly: boolean },
): Promise<CopiedSystem> {
  const target = await openCopyTarget(plan.to, { id: log.id, namespace: log.namespace, dense }, plan.ports);
  const stack = createShutdownStack(plan.ports.logger);
  try {
    if (plan.redactions && target.count() > 0)
      throw new OperationFailed(
        'COPY_DIVERGED',
        'TO contains an earlier copy, which may include content that has since been deleted: with --forget, choose an empty target',
      );
    const copyState = logOnly ? undefined : await prepareStateCopy({ ...plan, keepsPositions: target.keepsPositions }, stack);
    let parts: readonly PartResult[] = [];
    // The log is marked complete last, so no node starts on a copy that was interrupted before it had its tables.
    async function finish(): Promise<void> {
      if (copyState) parts = await copyState();
      await target.finish();
    }
    const summary = await copyLog(log, { ...target, finish }, plan.operation);
    return { ...summary, id: target.id, parts };
  } finally {
    await stack.stop();
    await target.close();
  }
}

/**
 * Prepares the copy of everything outside the log. Call it before copying the log, so that no row refers to an event that the copy lacks, and call
 * the returned function afterwards. A part that fails is reported and does not stop the others, so a log can still be rescued from a damaged system.
 */
async function prepareStateCopy(plan: CopyPlan, stack: ShutdownStack): Promise<() => Promise<PartResult[]>> {
  const snapshotting = snapshotTables(plan, stack);
  const snapshot = await snapshotting.catch(() => undefined);

  async function attempt(part: string, copy: () => Promise<PartResult | undefined>): Promise<PartResult[]> {
    try {
      const result = await copy();
      return result ? [result] : [];
    } catch (cause) {
      plan.operation.signal.throwIfAborted();
      const advice = `Fix that and run the command again${plan.redactions ? ' with an empty TO' : ''}, or use --log-only.`;
      return [{ outcome: 'failed', message: `${part} (${(cause as Error).message}). ${advice}` }];
    }
  }

  return async () => [
    ...(await attempt('the tables outside the log', async () => copyTables(plan, await snapshotting))),
    ...(await attempt('the images', () => copyImages(plan, snapshot))),
    ...(await attempt('the site key', () => copySiteKey(plan))),
  ];
}

async function copySiteKey({ from, to, siteKey }: CopyPlan): Promise<PartResult | undefined> {
  const fileKey = from.engine === 'lmdb' ? await readSiteKey(from) : undefined;
  const key = siteKey ?? fileKey;
  if (to.engine === 'lmdb') {
    if (key === undefined)
      return from.engine === 'lmdb' ? undefined : { outcome: 'skipped', message: 'the site key. If FROM has one, set STARLING_SITE_KEY.' };
    await writeSiteKey(to.directory, key);
    return { outcome: 'done', message: 'Copied the site key.' };
  }
  if (from.engine === 'lmdb' && fileKey !== undefined && fileKey !== siteKey)
    return {
      outcome: 'skipped',
      message: `the site key. Set STARLING_SITE_KEY on the new nodes to the contents of ${join(from.directory, siteKeyFile)}.`,
    };
  return key === undefined ? undefined : { outcome: 'done', message: 'Start the new nodes with the same STARLING_SITE_KEY.' };
}
