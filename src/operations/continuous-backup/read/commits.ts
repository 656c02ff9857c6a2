import type { LogImport } from '../../../events/copy/log-import.ts';
import { LogCorrupt, type RecordedCommit } from '../../../events/event-log.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import { findChain } from '../format/chains.ts';
import { markOf } from '../format/names.ts';
import { listSegments, readAhead, readSegment, segmentName, type Segment } from '../format/segments.ts';
import type { BackupStore } from '../store/backup-store.ts';

/** Each append waits for the disk. */
const commitsPerAppend = 5_000;

/**
 * Appends the segments that continue the log, at least up to commit number `end` if it can. It stops at a gap, because later commits may
 * depend on the missing ones.
 */
export async function appendSegments(copy: LogImport, store: BackupStore, end: number, operation: OperationContext): Promise<void> {
  const unusable = new Set<string>();
  // Another segment may have the same commits, and a running server may just have merged them into a new one.
  for (let isFirst = true; isFirst || copy.count() < end; isFirst = false) {
    const segments = (await listSegments(store, copy.count())).filter((segment) => !unusable.has(segmentName(segment)));
    const chain = findChain(segments, copy.count());
    if (chain.length === 0 && !isFirst) return;
    const failed = await appendChain(copy, store, chain, operation);
    if (failed) unusable.add(segmentName(failed));
  }
}

/** Returns the first segment that is missing or damaged, or belongs to another history. */
async function appendChain(copy: LogImport, store: BackupStore, chain: readonly Segment[], { signal, report }: OperationContext) {
  const first = copy.count();
  let end = markOf((await copy.last())!);
  const pending: RecordedCommit[] = [];
  let unusable: Segment | undefined;
  for await (const [segment, content] of readAhead(chain, (each) => readSegment(store, each).catch(explainNewer))) {
    signal.throwIfAborted();
    const known = end.commit - segment.after.commit;
    if (content === undefined || (known === 0 ? segment.after : markOf(content.commits[known - 1]!)).hash !== end.hash) {
      unusable = segment;
      break;
    }
    for (const commit of content.commits.slice(known)) pending.push(commit);
    end = segment.last;
    if (pending.length >= commitsPerAppend) await copy.append(pending.splice(0));
    report({ phase: 'adding the later commits', done: end.commit - first, total: chain.at(-1)!.last.commit - first, unit: 'commits' });
  }
  if (pending.length > 0) await copy.append(pending);
  return unusable;
}

export function explainNewer(cause: unknown): never {
  if (!(cause instanceof LogCorrupt)) throw cause;
  throw new OperationFailed('BACKUP_NEWER', `this version cannot read the backup (${cause.message}): use the version that wrote it`, {
    cause,
  });
}
