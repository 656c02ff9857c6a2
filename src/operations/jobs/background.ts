import { fork } from 'node:child_process';
import { join } from 'node:path';
import { settlesWithin } from '../../platform/clock.ts';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import type { Node } from '../../node/node.ts';
import { findEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import type { Work } from '../../projections/replay/catch-up.ts';
import type { AfterLoad, LoadOptions, ToLoad } from '../../projections/replay/load.ts';
import type { ReplayOptions } from '../../projections/replay/replay.ts';
import type { Files } from '../backup/archive.ts';
import type { describeCopy } from '../backup/describe-copy.ts';
import type { Manifest } from '../backup/manifest.ts';
import { nodeOptions } from '../cluster/node-options.ts';
import { withLowBackends } from '../verify/step-back.ts';
import type { News, Order, Replayed, ReplayStep } from './background-process.ts';
import { readSideOf } from './job.ts';
import { JobFailed } from './job-failed.ts';

/** Where the build puts `background-process.ts`. */
const program = new URL('../../../dist/bundle/background.js', import.meta.url);

/** It ends its last transaction, and gives its place among the readers of the log back. */
const exitMs = 5_000;

/** A job on a shorter log is done in moments. */
const commitsMin = 10_000;

const isWorthIt = async ({ throttle, log }: Node) => throttle.isThrottling() && ((await log.tail())?.position.commit ?? 0) >= commitsMin;

/** The steps of a backup that pass over the whole log. */
export interface BackupSteps {
  readonly copy: (to: string) => Promise<void>;
  readonly describeCopy: typeof describeCopy;
  readonly createManifest: (about: Omit<Manifest, 'files'>, files: readonly string[]) => Promise<Manifest>;
  readonly packFiles: (files: Files) => Promise<void>;
}

/**
 * Each gets a process that has the CPU after all others. LMDB cannot rest while it copies or opens a log, and the buffers of the other two would make the node
 * collect its whole heap again and again. Undefined where that is not worth it.
 */
export async function backUpInBackground(node: Node, signal: AbortSignal): Promise<BackupSteps | undefined> {
  if (!(await isWorthIt(node))) return undefined;
  const { clock, directory } = node;
  return {
    // Nothing stops a copy: killed, it would keep its place among the readers, and the log could reuse no page.
    copy: (to) => runInChild({ step: 'copy', directory: directory.path, to }, { signal: new AbortController().signal, clock }),
    describeCopy: (folder) => runInChild({ step: 'describe', folder }, { signal, clock }),
    createManifest: (about, files) => runInChild({ step: 'check', about, files }, { signal, clock }),
    packFiles: (files) => runInChild({ step: 'pack', files }, { signal, clock }),
  };
}

/**
 * Lets a replay have the CPU after all others. It gets connections to the embedded PostgreSQL that are not the node's, since a priority cannot be raised
 * again. And it reads the embedded log in a process of its own. Undefined where nobody is served, the log is short, or the node uses another server.
 */
export async function openBackground(node: Node): Promise<ReplayOptions['background']> {
  if (!(await isWorthIt(node))) return undefined;
  const folder = node.directory.inside(postgresFolder);
  const target = await findEmbeddedPostgres(folder);
  if (target === undefined) return undefined;
  const text = `select from pg_settings where name = 'unix_socket_directories' and setting = $1 and current_database() = $2`;
  if ((await readSideOf(node).database.query({ text, values: [target.host, target.database] })).length === 0) return undefined;
  const own = await openDatabase(target, { logger: node.logger, applicationName: 'starling background' });
  const places = { directory: node.directory.path, target, cluster: join(folder, 'cluster') };
  const database = withLowBackends(own, places.cluster);
  if (node.embeddedLog === undefined) return { database };
  return {
    database,
    load: (shadows, options) => replayInChild('load', places, shadows, options),
    catchUp: async (shadows, work) => void (await replayInChild('catch up', places, shadows, work)),
  };
}

/** On a thread that is full of requests a step takes many times as long. */
async function replayInChild(
  step: ReplayStep['step'],
  places: ReplayStep['places'],
  shadows: readonly ToLoad[],
  work: Work,
): Promise<AfterLoad> {
  const named = shadows.map(({ projection, held, targetCommit }) => ({ name: projection.name, held, targetCommit }));
  const { reached, afterLoad } = await runInChild<Replayed>({ step, places, shadows: named }, work);
  for (const [at, { held }] of shadows.entries()) held.place = reached[at]!;
  return afterLoad;
}

const doing: Readonly<Record<Order['step'], readonly [code: string, does: string]>> = {
  load: ['REPLAY_ENDED', 'loads the rows'],
  'catch up': ['REPLAY_ENDED', 'loads the rows'],
  copy: ['BACKUP_ENDED', 'copies the log'],
  describe: ['BACKUP_ENDED', 'checks the copy'],
  check: ['BACKUP_ENDED', 'checks the copy'],
  pack: ['BACKUP_ENDED', 'packs the backup'],
};

async function runInChild<Done>(
  order: Order,
  { signal, count, clock }: Pick<Work, 'signal' | 'clock'> & Partial<LoadOptions>,
): Promise<Done> {
  signal.throwIfAborted();
  // A session of its own gives it a share of its own: see `useIdleTime`.
  const detached = process.platform === 'linux';
  // It gets none of our settings, which hold passwords.
  const child = fork(program, { execArgv: [...nodeOptions], env: {}, detached, stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
  const ended = new Promise<unknown>((resolve) => child.on('exit', (code, killedBy) => resolve(killedBy ?? code)).on('error', resolve));
  const [code, does] = doing[order.step];
  const left = new AbortController();
  try {
    return await new Promise<Done>((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason), { signal: left.signal });
      child.on('error', reject).on('disconnect', () => {
        void ended.then((how) => reject(new JobFailed(code, `the process that ${does} ended (${String(how)}): run it again`)));
      });
      child.on('message', (news: News) => {
        // A write fails only when the process has ended, which is told above.
        if ('isReady' in news) child.send(order, () => undefined);
        else if ('counted' in news) count?.(...news.counted);
        else if ('failed' in news) reject(new JobFailed(news.failed.code, news.failed.message));
        else resolve(news.done as Done);
      });
    });
  } finally {
    left.abort();
    if (child.connected) child.disconnect();
    if (!(await settlesWithin(exitMs, ended, clock))) child.kill('SIGKILL');
    await ended;
  }
}
