import { join } from 'node:path';
import { LogCorrupt } from '../../event-log.ts';
import type { EventTypes } from '../../event-types.ts';
import type { LogDescriptor } from '../../log-descriptor.ts';
import { isMissingOrEmpty } from '../check-file.ts';
import { lostLog, unlessDamaged } from '../damage.ts';
import { journalFileName, logFileName } from '../format.ts';
import { emptyCheckpoint, type IndexCheckpoint } from '../index-checkpoint.ts';
import { readJournal } from '../journal/journal.ts';
import { createReadOnlyStore } from '../journal/recovery.ts';
import { checkStructure, openForReading, type TableReader } from '../reader.ts';
import { salvageLog, type SalvagedLog } from '../salvage/salvage-log.ts';
import type { CommitStore } from '../store.ts';

/** A log that may be damaged, and that another process may be writing. */
export interface CopySource {
  readonly descriptor: LogDescriptor;
  readonly last: number;
  /** Undefined if the log cannot be opened, and can only be salvaged. */
  readonly store: CommitStore | undefined;
  readonly checkpoint: IndexCheckpoint;
  /** The last commit whose event generation the checkpoint includes. */
  readonly checkpointed: number;
  /** The first call scans the whole file. */
  salvage(): Promise<SalvagedLog>;
  close(): Promise<void>;
}

/** @throws {LogCorrupt} if not even the log's id is left. */
export async function openCopySource(
  { directory, eventTypes, signal }: { directory: string; eventTypes: EventTypes; signal?: AbortSignal | undefined },
  onDamage: (error: LogCorrupt) => void,
): Promise<CopySource> {
  const path = join(directory, logFileName);
  let table: TableReader | undefined;
  let salvaged: SalvagedLog | undefined;
  const salvage = async () => (salvaged ??= await salvageLog(directory, { signal }));
  const close = async () => void (await Promise.all([table?.close(), salvaged?.close()]));
  try {
    if (isMissingOrEmpty(path)) throw lostLog(path);
    table = openForReading({ path, eventTypes });
    unlessDamaged(() => checkStructure(path), onDamage);
    const { descriptor } = table;
    const [checkpointed, checkpoint] = [table.last(), table.checkpoint()];
    const store = createReadOnlyStore(table, () => readJournal(join(directory, journalFileName), descriptor.id));
    return { descriptor, last: store.last(), store, checkpoint, checkpointed, salvage, close };
  } catch (error) {
    await close();
    if (!(error instanceof LogCorrupt)) throw error;
    onDamage(error);
    const { descriptor, last } = await salvage();
    if (descriptor) return { descriptor, last, store: undefined, checkpoint: emptyCheckpoint, checkpointed: 0, salvage, close };
    await close();
    throw error;
  }
}
