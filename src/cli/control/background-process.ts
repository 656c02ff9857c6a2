import { once } from 'node:events';
import { systemClock as clock } from '../../clock.ts';
import { lowerPriority } from '../../disk/process-priority.ts';
import { silentLogger as logger } from '../../logger.ts';
import { projections } from '../../network/tables.ts';
import type { DatabaseTarget } from '../../projections/postgres/address.ts';
import { withoutTimeLimits } from '../../projections/postgres/database.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { load } from '../../projections/replay/load.ts';
import type { AfterLoad, ToLoad } from '../../projections/replay/load.ts';
import { systemRandom as random } from '../../random.ts';
import { openLogToRead } from '../copy/log-address.ts';
import { paceOfThisMachine, withLowBackends } from '../verify/step-back.ts';

// The program that `background.ts` starts. It fills the shadows of one replay, and ends when its node lets go of it, or is gone.

export interface Order {
  /** The data directory, its PostgreSQL, and the files of that. */
  readonly places: { readonly directory: string; readonly target: DatabaseTarget; readonly cluster: string };
  readonly shadows: readonly (Omit<ToLoad, 'projection'> & { readonly name: string })[];
}

export type News =
  | { readonly isReady: true }
  | { readonly counted: readonly [commits: number, events: number] }
  | { readonly reached: readonly (string | null)[]; readonly afterLoad: AfterLoad }
  | { readonly failed: { readonly code: string; readonly message: string } };

// Ctrl-C reaches the whole group of processes. The node stops us in order.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);
const alone = new AbortController();
process.on('disconnect', () => alone.abort());
const tell = (news: News) => void process.send!(news, () => undefined);

try {
  await lowerPriority(process.pid);
  tell({ isReady: true });
  const [order] = await once(process, 'message', { signal: alone.signal });
  tell(await carryOut(order as Order));
} catch (error) {
  const { code, message } = error as Error & { code?: unknown };
  tell({ failed: { code: typeof code === 'string' ? code : 'INTERNAL', message } });
}

async function carryOut({ places, shadows: named }: Order): Promise<News> {
  const shadows = named.map((shadow) => ({ ...shadow, projection: projections.find(({ name }) => name === shadow.name)! }));
  const { log } = await openLogToRead({ engine: 'lmdb', directory: places.directory }, { clock, random, logger });
  try {
    const own = await openDatabase(places.target, { logger, applicationName: 'starling background' });
    const afterLoad = await load(shadows, {
      log,
      database: withoutTimeLimits(withLowBackends(own, places.cluster)),
      clock,
      pace: paceOfThisMachine(clock),
      signal: alone.signal,
      count: (...counted) => tell({ counted }),
    }).finally(() => own.close());
    return { reached: shadows.map(({ held }) => held.place), afterLoad };
  } finally {
    await log.close();
  }
}
