import { once } from 'node:events';
import { join } from 'node:path';
import { systemClock as clock } from '../../platform/clock.ts';
import { logFolder } from '../../platform/disk/data-directory.ts';
import { useIdleTime } from '../../platform/disk/process-priority.ts';
import type { EventLog } from '../../events/event-log.ts';
import { openLmdbLog } from '../../events/lmdb/log.ts';
import type { LmdbEventLog } from '../../events/lmdb/log.ts';
import { silentLogger as logger } from '../../platform/logger.ts';
import { eventTypes } from '../../network/events.ts';
import { projections } from '../../network/tables.ts';
import { createPauser, machinePauseMax } from '../../platform/throttle.ts';
import type { Throttle } from '../../platform/throttle.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import { withoutTimeLimits } from '../../projections/postgres/database.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { catchUp } from '../../projections/replay/catch-up.ts';
import { load } from '../../projections/replay/load.ts';
import type { AfterLoad, ToLoad } from '../../projections/replay/load.ts';
import { systemRandom as random } from '../../platform/random.ts';
import { packFiles } from '../backup/archive.ts';
import type { Files } from '../backup/archive.ts';
import { describeCopy } from '../backup/describe-copy.ts';
import { createManifest } from '../backup/manifest.ts';
import type { Manifest } from '../backup/manifest.ts';
import { throttleOfThisMachine, withLowBackends } from '../verify/step-back.ts';

// The program that `background.ts` starts. It does one step of a replay or a backup, and ends when its node lets go of it, or is gone.

export type Order =
  | ReplayStep
  | { readonly step: 'copy'; readonly directory: string; readonly to: string }
  | { readonly step: 'describe'; readonly folder: string }
  | { readonly step: 'check'; readonly about: Omit<Manifest, 'files'>; readonly files: readonly string[] }
  | { readonly step: 'pack'; readonly files: Files };

export interface ReplayStep {
  readonly step: 'load' | 'catch up';
  /** The data directory, its PostgreSQL, and the files of that. */
  readonly places: { readonly directory: string; readonly target: DatabaseTarget; readonly cluster: string };
  readonly shadows: readonly (Omit<ToLoad, 'projection'> & { readonly name: string })[];
}

/** Both have an element for each shadow. */
export interface Replayed {
  readonly reached: readonly (string | null)[];
  readonly afterLoad: AfterLoad;
}

export type News =
  | { readonly isReady: true }
  | { readonly counted: readonly [commits: number, events: number] }
  | { readonly done: unknown }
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
  tell({ done: (await carryOut(order as Order)) ?? null });
} catch (error) {
  const { code, message } = error as Error & { code?: unknown };
  tell({ failed: { code: typeof code === 'string' ? code : 'INTERNAL', message } });
}

function carryOut(order: Order): Promise<unknown> {
  const { signal } = alone;
  const throttle = throttleOfThisMachine(clock, machinePauseMax.idleClass);
  const pauseIfDue = createPauser(throttle, clock);
  switch (order.step) {
    case 'copy':
      return withLog(order.directory, (log) => log.backup(order.to));
    case 'describe':
      return describeCopy(order.folder);
    case 'check':
      return createManifest(order.about, order.files, () => (signal.throwIfAborted(), pauseIfDue()));
    case 'pack':
      return packFiles(order.files, { signal, pauseIfDue });
    case 'load':
    case 'catch up':
      return withLog(order.places.directory, (log) => replayFrom(log, throttle, order));
  }
}

async function withLog<T>(dataDirectory: string, work: (log: LmdbEventLog) => Promise<T>): Promise<T> {
  const log = await openLmdbLog({ eventTypes, directory: join(dataDirectory, logFolder), readOnly: true, clock, random, logger });
  return work(log).finally(() => log.close());
}

async function replayFrom(log: EventLog, throttle: Throttle, { step, places, shadows: named }: ReplayStep): Promise<Replayed> {
  const shadows = named.map((shadow) => ({ ...shadow, projection: projections.find(({ name }) => name === shadow.name)! }));
  const own = await openDatabase(places.target, { logger, applicationName: 'starling background' });
  const database = withoutTimeLimits(withLowBackends(own, places.cluster));
  const work = { log, database, clock, throttle, signal: alone.signal };
  const working = step === 'load' ? load(shadows, { ...work, count: (...counted) => tell({ counted }) }) : catchUp(shadows, work);
  const afterLoad = (await working.finally(() => own.close())) ?? [];
  return { reached: shadows.map(({ held }) => held.place), afterLoad };
}
