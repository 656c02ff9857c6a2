import { mkdir, utimes } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import type { Config } from '../../../config/config.ts';
import { repeat } from '../../../platform/repeat.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { findAllowance } from './allowance.ts';
import { abandonedMs, folderPrefix, receiveFile, removeAbandoned, removeFolder } from './files.ts';
import { type Importer, type ImportOptions, type ImportReport, ImportStopped, type ImportTask } from './importer.ts';
import { chargeImport, finishImport, type Outcome, renewImport, type Usage } from './table.ts';

// The gateway that receives a file also imports it: uploading, queued, importing, ended. It saves the progress every second, which renews
// the lease and tells it about a cancellation. Another gateway cannot take over, because it does not have the file.

const heartbeatMs = 1_000;

interface NewImport {
  readonly id: string;
  readonly context: Context;
  readonly options: ImportOptions;
  readonly usage: Usage;
  readonly report: ImportReport;
  readonly body: Readable;
}

export interface ImportRunner {
  /** Resolves when the file has arrived or the import has ended. The outcome is in the import's row. */
  start(started: NewImport): Promise<void>;
  /** Interrupts this gateway's imports. */
  close(): Promise<void>;
}

type Ports = Pick<NetworkServices, 'database' | 'clock' | 'logger'>;

export function startImportRunner(ports: Ports, { media, rates }: Pick<Config, 'media' | 'rates'>, importer: Importer): ImportRunner {
  const { database, clock, logger } = ports;
  // The system's temporary folder is often in memory, so prefer the media disk.
  const parent = media && 'folder' in media ? join(media.folder, 'incoming') : tmpdir();
  const running = new Map<AbortController, Promise<unknown>>();
  const turns = new Semaphore(1);
  const stopSweeping = repeat(ports, { intervalMs: abandonedMs, firstMs: 0, failure: 'could not remove abandoned archives' }, () =>
    removeAbandoned(parent, clock),
  );

  async function run(started: NewImport, stopping: AbortController, onReceived: () => void): Promise<void> {
    const { id, context, options, report, body } = started;
    const { signal } = stopping;
    const folder = join(parent, folderPrefix + id);
    const stopHeartbeat = repeat(ports, { intervalMs: heartbeatMs, failure: 'could not save the progress of an import' }, async () => {
      if (!(await renewImport(database, id, report))) stopping.abort();
      await utimes(folder, new Date(clock.now()), new Date(clock.now()));
    });
    let outcome: Outcome = 'done';
    try {
      await mkdir(folder, { mode: 0o700 });
      const task = { ...options, context, report, signal, path: join(folder, 'upload'), charge: await createCharge(started) };
      await receiveFile(body, task, clock);
      report.progress = { phase: 'queued', done: 0, total: 0 };
      if (!(await renewImport(database, id, report))) stopping.abort();
      onReceived();
      await importInTurn(task);
    } catch (error) {
      outcome = error instanceof ImportStopped ? error.code : 'interrupted';
      if (!(error instanceof ImportStopped || signal.aborted)) logger.warn({ err: error }, "a member's import failed");
    }
    await stopHeartbeat();
    await removeFolder(folder);
    await finishImport(database, id, report, outcome);
  }

  /** A canceled import stops waiting at once, so that its file does not stay on the disk. */
  function importInTurn(task: ImportTask): Promise<void> {
    const { signal } = task;
    signal.throwIfAborted();
    return new Promise((resolve, reject) => {
      const leave = () => reject(new ImportStopped('interrupted'));
      signal.addEventListener('abort', leave);
      void turns.run(async () => {
        signal.removeEventListener('abort', leave);
        if (!signal.aborted) await importer(task).then(resolve, reject);
      });
    });
  }

  async function createCharge({ id, context, usage }: NewImport): Promise<ImportTask['charge']> {
    const left = await findAllowance(context, usage, rates);
    return async (kind, amount) => {
      if (amount > left[kind]) throw new ImportStopped('daily-limit');
      left[kind] -= amount;
      if (!(await chargeImport(database, id, kind, amount))) throw new ImportStopped('interrupted');
    };
  }

  return {
    start: (started) =>
      new Promise((resolve) => {
        const stopping = new AbortController();
        const ended = run(started, stopping, resolve)
          .catch((error: unknown) => logger.warn({ err: error }, 'could not save the outcome of an import'))
          .finally(() => {
            running.delete(stopping);
            resolve();
          });
        running.set(stopping, ended);
      }),
    async close() {
      for (const stopping of running.keys()) stopping.abort();
      await Promise.all([stopSweeping(), ...running.values()]);
    },
  };
}
