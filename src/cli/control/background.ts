import { fork } from 'node:child_process';
import { join } from 'node:path';
import { endsWithin } from '../../clock.ts';
import { postgresFolder } from '../../disk/data-directory.ts';
import type { Node } from '../../node/node.ts';
import { findEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import type { AfterLoad, LoadOptions, ToLoad } from '../../projections/replay/load.ts';
import type { ReplayOptions } from '../../projections/replay/replay.ts';
import { nodeOptions } from '../cluster/node-options.ts';
import { withLowBackends } from '../verify/step-back.ts';
import type { News, Order } from './background-process.ts';
import { readSideOf } from './job.ts';
import { JobFailed } from './protocol.ts';

/** Where the build puts `background-process.ts`. */
const program = new URL('../../../dist/bundle/background.js', import.meta.url);

/** It ends its last transaction, and gives its place among the readers of the log back. */
const exitMs = 5_000;

/** The indexes of a shorter log are built in moments. */
const commitsMin = 10_000;

/**
 * Lets a replay have the CPU after all others. It gets connections to the embedded PostgreSQL that are not the node's, since a priority cannot be raised
 * again. And it reads the embedded log in a process of its own. Undefined where nobody is served, the log is short, or the node uses another server.
 */
export async function openBackground(node: Node): Promise<ReplayOptions['background']> {
  if (!node.pace.isGentle() || ((await node.log.tail())?.position.commit ?? 0) < commitsMin) return undefined;
  const folder = node.directory.inside(postgresFolder);
  const target = await findEmbeddedPostgres(folder);
  if (target === undefined) return undefined;
  const text = `select from pg_settings where name = 'unix_socket_directories' and setting = $1 and current_database() = $2`;
  if ((await readSideOf(node).database.query({ text, values: [target.host, target.database] })).length === 0) return undefined;
  const own = await openDatabase(target, { logger: node.logger, applicationName: 'starling background' });
  const places = { directory: node.directory.path, target, cluster: join(folder, 'cluster') };
  return { database: withLowBackends(own, places.cluster), ...(node.embeddedLog && { load: loadApart.bind(null, places) }) };
}

/** `load` in another process. On a thread that is full of requests it takes up to twice as long. */
async function loadApart(places: Order['places'], shadows: readonly ToLoad[], { signal, count, clock }: LoadOptions): Promise<AfterLoad> {
  signal.throwIfAborted();
  // It gets none of our settings, which hold passwords.
  const child = fork(program, { execArgv: [...nodeOptions], env: {}, stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
  const ended = new Promise<unknown>((resolve) => child.on('exit', (code, killedBy) => resolve(killedBy ?? code)).on('error', resolve));
  const left = new AbortController();
  try {
    return await new Promise<AfterLoad>((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason), { signal: left.signal });
      child.on('error', reject).on('disconnect', () => {
        void ended.then((how) =>
          reject(new JobFailed('REPLAY_ENDED', `the process that loads the rows ended (${String(how)}): run it again`)),
        );
      });
      child.on('message', (news: News) => {
        // A write fails only when the process has ended, which is told above.
        if ('isReady' in news) child.send({ places, shadows: shadows.map(nameOnly) } satisfies Order, () => undefined);
        else if ('counted' in news) count(...news.counted);
        else if ('failed' in news) reject(new JobFailed(news.failed.code, news.failed.message));
        else {
          for (const [at, { held }] of shadows.entries()) held.place = news.reached[at]!;
          resolve(news.afterLoad);
        }
      });
    });
  } finally {
    left.abort();
    if (child.connected) child.disconnect();
    if (!(await endsWithin(exitMs, ended, clock))) child.kill('SIGKILL');
    await ended;
  }
}

const nameOnly = ({ projection, held, targetCommit }: ToLoad) => ({ name: projection.name, held, targetCommit });
