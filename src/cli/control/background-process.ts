import { once } from 'node:events';
import { join } from 'node:path';
import { systemClock as clock } from '../../clock.ts';
import { logFolder } from '../../disk/data-directory.ts';
import { useIdleTime } from '../../disk/process-priority.ts';
import type { EventLog } from '../../events/event-log.ts';
import { openLmdbLog } from '../../events/lmdb/log.ts';
import { silentLogger as logger } from '../../logger.ts';
import { eventTypes } from '../../network/events.ts';
import { projections } from '../../network/tables.ts';
import { machineRestMax } from '../../pace.ts';
import type { DatabaseTarget } from '../../projections/postgres/address.ts';
import { withoutTimeLimits } from '../../projections/postgres/database.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { catchUp } from '../../projections/replay/catch-up.ts';
import { load } from '../../projections/replay/load.ts';
import type { AfterLoad, ToLoad } from '../../projections/replay/load.ts';
import { systemRandom as random } from '../../random.ts';
import { paceOfThisMachine, withLowBackends } from '../verify/step-back.ts';

// The program that `background.ts` starts. It does one step of a replay or a backup, and ends when its node lets go of it, or is gone.

export type Order = ReplayStep | { readonly step: 'copy'; readonly directory: string; readonly to: string };

export interface ReplayStep {
  readonly step: 'load' | 'catch up';
  /** The data directory, its PostgreSQL, and the files of that. */
  readonly places: { readonly directory: string; readonly target: DatabaseTarget; readonly cluster: string };
  readonly shadows: readonly (Omit<ToLoad, 'projection'> & { readonly name: string })[];
}

/** Both have an element for each shadow. */
export interface Done {
  readonly reached: readonly (string | null)[];
  readonly afterLoad: AfterLoad;
}

export type News =
  | { readonly isReady: true }
  | { readonly counted: readonly [commits: number, events: number] }
  | Done
  | { readonly failed: { readonly code: string; readonly message: string } };

// A service manager signals all processes. The node stops us in order.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);
const alone = new AbortController();
process.on('disconnect', () => alone.abort());
const tell = (news: News) => void process.send!(news, () => undefined);

try {
  await useIdleTime(process.pid);
  tell({ isReady: true });
  const [order] = await once(process, 'message', { signal: alone.signal });
  tell(await carryOut(order as Order));
} catch (error) {
  const { code, message } = error as Error & { code?: unknown };
  tell({ failed: { code: typeof code === 'string' ? code : 'INTERNAL', message } });
}

async function carryOut(order: Order): Promise<Done> {
  const directory = join(order.step === 'copy' ? order.directory : order.places.directory, logFolder);
  const log = await openLmdbLog({ eventTypes, directory, readOnly: true, clock, random, logger });
  try {
    if (order.step !== 'copy') return await replayFrom(log, order);
    await log.backup(order.to);
    return { reached: [], afterLoad: [] };
  } finally {
    await log.close();
  }
}

async function replayFrom(log: EventLog, { step, places, shadows: named }: ReplayStep): Promise<Done> {
  const shadows = named.map((shadow) => ({ ...shadow, projection: projections.find(({ name }) => name === shadow.name)! }));
  const own = await openDatabase(places.target, { logger, applicationName: 'starling background' });
  const database = withoutTimeLimits(withLowBackends(own, places.cluster));
  const work = { log, database, clock, pace: paceOfThisMachine(clock, machineRestMax.idleClass), signal: alone.signal };
  const working = step === 'load' ? load(shadows, { ...work, count: (...counted) => tell({ counted }) }) : catchUp(shadows, work);
  const afterLoad = (await working.finally(() => own.close())) ?? [];
  return { reached: shadows.map(({ held }) => held.place), afterLoad };
}
