import { WrongExpectedVersion, type EventLog, type ExpectedVersion } from '../../../events/event-log.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { repeat } from '../../../platform/repeat.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Projection } from '../../../projections/projection.ts';
import { registrationStream } from './events.ts';
import { readCachedMode, writeCachedMode, type RegistrationMode } from './mode-cache.ts';
import { appendSystemEvent, readLastEvent } from '../../model/system-stream.ts';

// The registration mode is the last event of its stream, and the row of `mode-cache.ts` caches it. As long as the stream is empty, the row
// decides, because version 0.2.0 stored only the row.

export interface RegistrationModeStore {
  /**
   * Reads the log, so the result is also right while the database is being rebuilt.
   * @throws {LogUnavailable}
   */
  read(): Promise<RegistrationMode>;
  /** @throws as `EventLog.append` does. */
  set(mode: RegistrationMode): Promise<void>;
  /** Migrates the row to the log, or repairs the row from the log. */
  synchronize(): Promise<void>;
}

interface Ports extends Pick<GatewayServices, 'database' | 'clock'> {
  readonly log: EventLog;
  readonly projections: readonly Projection[];
}

const synchronizeIntervalMs = 60_000;
const retryMs = 1_000;

export function createRegistrationModeStore({ log, database, clock, projections }: Ports): RegistrationModeStore {
  async function readRecorded(): Promise<{ readonly head: ExpectedVersion; readonly mode?: RegistrationMode }> {
    const { head, event } = await readLastEvent(log, registrationStream, 'RegistrationModeChanged');
    return { head, ...(event && { mode: event.mode }) };
  }

  /** Without `wanted`, keeps the current mode. */
  async function update(db: Queryable, wanted?: RegistrationMode): Promise<void> {
    await db.query({ text: `select pg_advisory_xact_lock(hashtext('starling.registration'))` });
    const [recorded, cached] = await Promise.all([readRecorded(), readCachedMode(db)]);
    const mode = wanted ?? recorded.mode ?? cached;
    if (mode !== cached) await writeCachedMode(db, mode);
    if (mode === (recorded.mode ?? 'OPEN')) return;
    const ports = { log, database: db, clock, projections };
    if (await appendSystemEvent(ports, registrationStream, recorded.head, { type: 'RegistrationModeChanged', mode })) return;
    throw new WrongExpectedVersion(registrationStream);
  }

  return {
    read: async () => (await readRecorded()).mode ?? readCachedMode(database),
    set: (mode) => database.transaction({}, (db) => update(db, mode)),
    synchronize: () => database.transaction({}, update),
  };
}

/** Synchronizes once before it resolves, and then periodically. Returns a function that stops it. */
export async function startRegistrationSync(
  mode: RegistrationModeStore,
  ports: Pick<GatewayServices, 'clock' | 'logger'>,
): Promise<() => Promise<void>> {
  const round = (): Promise<number> => mode.synchronize().then(() => synchronizeIntervalMs);
  // A failure must not keep the gateway from starting. The next round logs it.
  const firstMs = await round().catch(() => retryMs);
  const failure = 'could not synchronize the registration mode with the event log; retrying every minute';
  return repeat(ports, { firstMs, intervalMs: synchronizeIntervalMs, failure }, round);
}
