import { once } from 'node:events';
import { systemClock as clock } from '../../platform/clock.ts';
import { useIdleTime } from '../../platform/disk/process-priority.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import type { EventLog } from '../../events/event-log.ts';
import { copyLogFile } from '../../events/lmdb/backup/copy-file.ts';
import { openLmdbLog } from '../../events/lmdb/log.ts';
import { silentLogger as logger } from '../../platform/logger.ts';
import { eventTypes } from '../../network/events.ts';
import { projections } from '../../network/tables.ts';
import { createCpuTimePauser, machinePauseMax, type Throttle } from '../../platform/throttle.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import { withoutTimeouts, type Database } from '../../projections/postgres/database.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { catchUp } from '../../projections/replay/catch-up.ts';
import { load, type AfterLoad, type LoadTarget } from '../../projections/replay/load.ts';
import type { ReadModelDefinition } from '../../projections/snapshot/save.ts';
import { systemRandom as random } from '../../platform/random.ts';
import { packFiles, type Files } from '../backup/archive.ts';
import { describeCopy } from '../backup/describe-copy.ts';
import { createManifest, type Manifest } from '../backup/manifest.ts';
import { saveReadModels } from '../backup/saved-read-models.ts';
import { syncWhileWriting } from '../backup/share-disk.ts';
import { createLocalThrottle, withLowPriorityBackends } from '../verify/low-priority.ts';

// The child process started by `background.ts`. It runs one step of a replay or backup, and exits when its parent disconnects or dies.

export type Task =
  | ReplayStep
  | SnapshotStep
  | { readonly step: 'copy'; readonly directory: string; readonly to: string }
  | { readonly step: 'describe'; readonly folder: string }
  | { readonly step: 'check'; readonly about: Omit<Manifest, 'files'>; readonly files: readonly string[] }
  | { readonly step: 'pack'; readonly files: Files };

/** The log's directory, the connection to PostgreSQL, and PostgreSQL's cluster directory. */
export interface Places {
  readonly directory: string;
  readonly target: DatabaseTarget;
  readonly cluster: string;
}

interface SnapshotStep {
  readonly step: 'snapshot';
  readonly places: Places;
  readonly folder: string;
  readonly readModels: readonly ReadModelDefinition[];
  readonly spareBytes: number;
}

export interface ReplayStep {
  readonly step: 'load' | 'catch up';
  readonly places: Places;
  readonly shadows: readonly (Omit<LoadTarget, 'projection'> & { readonly name: string })[];
}

/** Both arrays have one element per shadow schema. */
export interface ReplayStepResult {
  readonly reached: readonly (string | null)[];
  readonly afterLoad: AfterLoad;
}

export type ChildMessage =
  | { readonly isReady: true }
  | { readonly counted: readonly [commits: number, events: number] }
  | { readonly done: unknown }
  | { readonly failed: { readonly code: string; readonly message: string } };

// A service manager signals every process. Ignore that, because the parent performs an orderly shutdown.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);
const disconnected = new AbortController();
process.on('disconnect', () => disconnected.abort());
const sendToParent = (message: ChildMessage) => void process.send!(message, () => undefined);

try {
  await useIdleTime(process.pid);
  sendToParent({ isReady: true });
  const [task] = await once(process, 'message', { signal: disconnected.signal });
  sendToParent({ done: (await runTask(task as Task)) ?? null });
} catch (error) {
  const { code, message } = error as Error & { code?: unknown };
  sendToParent({ failed: { code: typeof code === 'string' ? code : 'INTERNAL', message } });
}

function runTask(task: Task): Promise<unknown> {
  const { signal } = disconnected;
  const throttle = createLocalThrottle(clock, machinePauseMax.idleClass);
  const pauseIfDue = createCpuTimePauser(throttle, clock);
  switch (task.step) {
    case 'snapshot':
      return withStores(task.places, (stores) =>
        saveReadModels(task.folder, task.readModels, {
          ...stores,
          signal,
          pauseIfDue,
          spareBytes: task.spareBytes,
          write: (path, writing) => syncWhileWriting(writing, () => syncPath(path), clock),
        }),
      );
    case 'copy':
      return copyLogFile(task.to, { directory: task.directory, eventTypes, signal, pauseIfDue });
    case 'describe':
      return describeCopy(task.folder, signal, pauseIfDue);
    case 'check':
      return createManifest(task.about, task.files, () => (signal.throwIfAborted(), pauseIfDue()));
    case 'pack':
      return packFiles(task.files, { signal, pauseIfDue });
    case 'load':
    case 'catch up':
      return withStores(task.places, (stores) => replayFrom(stores, throttle, task));
  }
}

interface Stores {
  readonly log: EventLog;
  readonly database: Database;
}

async function withStores<T>({ directory, target, cluster }: Places, work: (stores: Stores) => Promise<T>): Promise<T> {
  const log = await openLmdbLog({ eventTypes, directory, readOnly: true, clock, random, logger });
  try {
    const connection = await openDatabase(target, { logger, applicationName: 'starling background' });
    return await work({ log, database: withLowPriorityBackends(connection, cluster) }).finally(() => connection.close());
  } finally {
    await log.close();
  }
}

async function replayFrom({ log, database }: Stores, throttle: Throttle, { step, shadows: named }: ReplayStep): Promise<ReplayStepResult> {
  const shadows = named.map((shadow) => ({ ...shadow, projection: projections.find(({ name }) => name === shadow.name)! }));
  const work = { log, database: withoutTimeouts(database), clock, throttle, signal: disconnected.signal };
  const working = step === 'load' ? load(shadows, { ...work, count: (...counted) => sendToParent({ counted }) }) : catchUp(shadows, work);
  const afterLoad = (await working) ?? [];
  return { reached: shadows.map(({ held }) => held.place), afterLoad };
}
