import { fork } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { LogFindings } from '../../events/lmdb/backup/copy-file.ts';
import { settlesWithin } from '../../platform/clock.ts';
import { logFolder, postgresFolder } from '../../platform/disk/data-directory.ts';
import { projections as builtInProjections } from '../../network/tables.ts';
import type { Node } from '../../node/node.ts';
import { findEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { catchUp, type ReplayContext } from '../../projections/replay/catch-up.ts';
import { load, type AfterLoad, type LoadOptions, type LoadTarget } from '../../projections/replay/load.ts';
import type { ReplayOptions } from '../../projections/replay/replay.ts';
import { snapshotFolder } from '../../projections/snapshot/format.ts';
import type { ReadModelDefinition } from '../../projections/snapshot/save.ts';
import type { Files } from '../backup/archive.ts';
import type { describeCopy } from '../backup/describe-copy.ts';
import type { Manifest } from '../backup/manifest.ts';
import type { SavedReadModels } from '../backup/saved-read-models.ts';
import { nodeOptions } from '../cluster/node-options.ts';
import { withLowPriorityBackends } from '../verify/low-priority.ts';
import type { ChildMessage, Places, Task, ReplayStepResult, ReplayStep } from './background-process.ts';
import { requireReadSide } from './operation.ts';
import { OperationFailed } from './operation-failed.ts';
import { availableMemory } from '../../platform/machine-memory.ts';

/** The bundled `background-process.ts`. */
const program = new URL('../../../dist/bundle/background.js', import.meta.url);

/** Time for the child to finish its last transaction. */
const exitTimeoutMs = 5_000;

/** An operation on a shorter log finishes too quickly to need a child process. */
const commitsMin = 10_000;

/** The child needs about 300 MB. */
const memoryBytesMin = 1.5e9;

const shouldRunInBackground = async ({ throttle, log }: Node) =>
  availableMemory() >= memoryBytesMin && throttle.isThrottling() && ((await log.tail())?.position.commit ?? 0) >= commitsMin;

/** The steps of a backup that read the whole log or database. */
export interface BackupSteps {
  /** Returns undefined if the caller has to save them itself. */
  readonly saveReadModels: (
    folder: string,
    readModels: readonly ReadModelDefinition[],
    spareBytes: number,
  ) => Promise<SavedReadModels | undefined>;
  readonly copy: (to: string) => Promise<LogFindings>;
  readonly describeCopy: typeof describeCopy;
  readonly createManifest: (about: Omit<Manifest, 'files'>, files: readonly string[]) => Promise<Manifest>;
  readonly packFiles: (files: Files) => Promise<void>;
}

/**
 * Runs each backup step in an idle-priority process. The buffers used for copying, hashing and packing would trigger repeated full
 * garbage collections in the node. Returns undefined if the site is idle, the log is short or the machine is small.
 */
export async function backUpInBackground(node: Node, signal: AbortSignal): Promise<BackupSteps | undefined> {
  if (!(await shouldRunInBackground(node))) return undefined;
  const { clock, directory } = node;
  return {
    async saveReadModels(folder, readModels, spareBytes) {
      if (readModels.length === 0 || node.embeddedLog === undefined) return undefined;
      try {
        const places = await findPlaces(node);
        return (
          places &&
          (await runInChild({ step: 'snapshot', places, folder, readModels: readModels.map(withoutCode), spareBytes }, { signal, clock }))
        );
      } catch (error) {
        // A problem with the read models never stops a backup.
        signal.throwIfAborted();
        node.logger.warn({ error: String(error) }, 'could not save the read models in a separate process; saving them in this one');
        await rm(join(folder, snapshotFolder), { recursive: true, force: true });
        return undefined;
      }
    },
    copy: (to) => runInChild({ step: 'copy', directory: directory.inside(logFolder), to }, { signal, clock }),
    describeCopy: (folder) => runInChild({ step: 'describe', folder }, { signal, clock }),
    createManifest: (about, files) => runInChild({ step: 'check', about, files }, { signal, clock }),
    packFiles: (files) => runInChild({ step: 'pack', files }, { signal, clock }),
  };
}

function withoutCode({ name, schema, version, tables }: ReadModelDefinition): ReadModelDefinition {
  return {
    name,
    schema,
    version,
    tables: tables.map((table) => ({ name: table.name, create: table.create, indexes: table.indexes, key: table.key })),
  };
}

/** Returns undefined unless the node uses the embedded PostgreSQL. */
async function findPlaces(node: Node): Promise<Places | undefined> {
  const folder = node.directory.inside(postgresFolder);
  const target = await findEmbeddedPostgres(folder);
  if (target === undefined) return undefined;
  const text = `select from pg_settings where name = 'unix_socket_directories' and setting = $1 and current_database() = $2`;
  if ((await requireReadSide(node).database.query({ text, values: [target.host, target.database] })).length === 0) return undefined;
  return { directory: node.directory.inside(logFolder), target, cluster: join(folder, 'cluster') };
}

/**
 * Sets up a replay at idle CPU priority. It uses separate connections to the embedded PostgreSQL, because a lowered priority cannot be
 * raised again, and reads the embedded log in a child process. Returns undefined if the site is idle, the log is short, the machine is
 * small or PostgreSQL is external. `draftDirectory` makes the child load the tables from a draft of the log.
 */
export async function openBackground(node: Node, draftDirectory?: string): Promise<ReplayOptions['background']> {
  if (!(await shouldRunInBackground(node))) return undefined;
  const places = await findPlaces(node);
  if (places === undefined) return undefined;
  const connection = await openDatabase(places.target, {
    logger: node.logger,
    applicationName: 'starling background',
    onError: node.damage.observe,
  });
  const database = withLowPriorityBackends(connection, places.cluster);
  if (node.embeddedLog === undefined) return { database };
  return {
    database,
    load: (shadows, options) => loadShadows({ ...places, directory: draftDirectory ?? places.directory }, shadows, options),
    async catchUp(shadows, work) {
      const { inChild, here } = divideShadows(shadows);
      await catchUp(here, work);
      await replayInChild('catch up', places, inChild, work);
    },
  };
}

/**
 * An extension's tables are rebuilt in this process, under its throttle. The child would have to import the module again, which may need
 * this process's environment, and may have changed on disk since the node started.
 */
function divideShadows(shadows: readonly LoadTarget[]) {
  const inChild = shadows.filter(({ projection }) => builtInProjections.includes(projection));
  return { inChild, here: shadows.filter((shadow) => !inChild.includes(shadow)) };
}

async function loadShadows(places: Places, shadows: readonly LoadTarget[], options: LoadOptions): Promise<AfterLoad> {
  const { inChild, here } = divideShadows(shadows);
  if (inChild.length === 0) return load(here, options);
  const failed = new AbortController();
  const work = { ...options, signal: AbortSignal.any([options.signal, failed.signal]) };
  const loads = [replayInChild('load', places, inChild, work), load(here, { ...work, count: () => undefined })];
  // Both must have ended before a failure makes the replay drop its shadows.
  await Promise.all(loads.map((loading) => loading.catch((cause: unknown) => failed.abort(cause))));
  failed.signal.throwIfAborted();
  const afterLoad = (await Promise.all(loads)).flat();
  return shadows.map((shadow) => afterLoad[[...inChild, ...here].indexOf(shadow)]!);
}

/** A step would take many times longer on an event loop that is busy with requests. */
async function replayInChild(
  step: ReplayStep['step'],
  places: Places,
  shadows: readonly LoadTarget[],
  work: ReplayContext,
): Promise<AfterLoad> {
  if (shadows.length === 0) return [];
  const named = shadows.map(({ projection, held, targetCommit }) => ({ name: projection.name, held, targetCommit }));
  const { reached, afterLoad } = await runInChild<ReplayStepResult>({ step, places, shadows: named }, work);
  for (const [at, { held }] of shadows.entries()) held.place = reached[at]!;
  return afterLoad;
}

const stepFailures: Readonly<Record<Task['step'], readonly [code: string, does: string]>> = {
  load: ['REPLAY_ENDED', 'loads the rows'],
  'catch up': ['REPLAY_ENDED', 'loads the rows'],
  snapshot: ['BACKUP_ENDED', 'saves the read models'],
  copy: ['BACKUP_ENDED', 'copies the log'],
  describe: ['BACKUP_ENDED', 'checks the copy'],
  check: ['BACKUP_ENDED', 'checks the copy'],
  pack: ['BACKUP_ENDED', 'packs the backup'],
};

async function runInChild<Result>(
  task: Task,
  { signal, count, clock }: Pick<ReplayContext, 'signal' | 'clock'> & Partial<LoadOptions>,
): Promise<Result> {
  signal.throwIfAborted();
  // A separate session gets its own scheduler group: see `useIdleTime`.
  const detached = process.platform === 'linux';
  // The environment is empty, because the settings contain passwords.
  const child = fork(program, { execArgv: [...nodeOptions], env: {}, detached, stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
  const exited = new Promise<unknown>((resolve) => child.on('exit', (code, killedBy) => resolve(killedBy ?? code)).on('error', resolve));
  const [code, activity] = stepFailures[task.step];
  const finished = new AbortController();
  try {
    return await new Promise<Result>((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason), { signal: finished.signal });
      child.on('error', reject).on('disconnect', () => {
        void exited.then((status) =>
          reject(new OperationFailed(code, `the process that ${activity} exited unexpectedly (${String(status)}): run the command again`)),
        );
      });
      child.on('message', (message: ChildMessage) => {
        // Sending fails only if the child has exited, which is handled above.
        if ('isReady' in message) child.send(task, () => undefined);
        else if ('counted' in message) count?.(...message.counted);
        else if ('failed' in message) reject(new OperationFailed(message.failed.code, message.failed.message));
        else resolve(message.done as Result);
      });
    });
  } finally {
    finished.abort();
    if (child.connected) child.disconnect();
    if (!(await settlesWithin(exitTimeoutMs, exited, clock))) child.kill('SIGKILL');
    await exited;
  }
}
