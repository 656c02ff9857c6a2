import { Readable } from 'node:stream';
import type { LogImport } from '../../../events/copy/log-import.ts';
import { LogCorrupt, type RecordedCommit } from '../../../events/event-log.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import { markOf } from '../format/names.ts';
import { findChain, readSegment, type Segment } from '../format/segments.ts';
import type { BackupStore } from '../store/backup-store.ts';

/** Hides the latency of S3. A busy day has tens of thousands of small segments. */
const concurrency = 16;
/** Each append waits for the disk. */
const commitsPerAppend = 5_000;

/** Appends the segments that continue the log. It stops at a gap, because later commits may depend on the missing ones. */
export async function appendSegments(
  copy: LogImport,
  store: BackupStore,
  segments: readonly Segment[],
  operation: OperationContext,
): Promise<void> {
  let left = segments;
  for (;;) {
    const unusable = await appendChain(copy, store, findChain(left, copy.count()), operation);
    if (unusable === undefined) return;
    // Another segment may have the same commits.
    left = left.filter((segment) => segment !== unusable);
  }
}

/** Returns the first segment that is damaged, or belongs to another history. */
async function appendChain(copy: LogImport, store: BackupStore, chain: readonly Segment[], { signal, report }: OperationContext) {
  const read = async (segment: Segment) => ({ segment, commits: await readSegment(store, segment).catch(explainNewer) });
  const downloads: AsyncIterable<Awaited<ReturnType<typeof read>>> = Readable.from(chain).map(read, { concurrency, signal });
  const first = copy.count();
  let end = markOf((await copy.last())!);
  const pending: RecordedCommit[] = [];
  let unusable: Segment | undefined;
  for await (const { segment, commits } of downloads) {
    const known = end.commit - segment.after.commit;
    if (commits === undefined || (known === 0 ? segment.after : markOf(commits[known - 1]!)).hash !== end.hash) {
      unusable = segment;
      break;
    }
    for (const commit of commits.slice(known)) pending.push(commit);
    end = segment.last;
    if (pending.length >= commitsPerAppend) await copy.append(pending.splice(0));
    report({ phase: 'adding the later commits', done: end.commit - first, total: chain.at(-1)!.last.commit - first, unit: 'commits' });
  }
  if (pending.length > 0) await copy.append(pending);
  return unusable;
}

function explainNewer(cause: unknown): never {
  if (!(cause instanceof LogCorrupt)) throw cause;
  throw new OperationFailed('BACKUP_NEWER', `this version cannot read the backup (${cause.message}): use the version that wrote it`, {
    cause,
  });
}
