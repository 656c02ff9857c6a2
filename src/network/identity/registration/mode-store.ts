import type { Queryable, Database } from '../../../projections/postgres/database.ts';
import { isClosedByDefault } from '../../instance/new-site/setting.ts';
import { registrationStream } from './events.ts';
import { readCachedMode, writeCachedMode, type RegistrationMode } from './mode-cache.ts';
import type { SystemStreamPorts } from '../../model/settings/system-stream.ts';
import { SiteSetting } from '../../model/settings/site-setting.ts';

// The registration mode is the last event of its stream, and the row of `mode-cache.ts` caches it. As long as the stream is empty, the row
// decides, because version 0.2.0 stored only the row.

export interface RegistrationModeStore {
  /**
   * Reads the log, so the result is also right while the database is being rebuilt.
   * @throws {LogUnavailable}
   */
  read(): Promise<RegistrationMode>;
  /**
   * Whether this is a new site on which nobody has chosen a mode. It reads as open, but strangers need an invitation.
   * @throws {LogUnavailable}
   */
  isUndecided(): Promise<boolean>;
  /** @throws as `EventLog.append` does. */
  set(mode: RegistrationMode): Promise<void>;
  /** Migrates the row to the log, or repairs the row from the log. */
  synchronize(): Promise<void>;
}

export const recordedMode = new SiteSetting({
  stream: registrationStream,
  events: ['RegistrationModeChanged'],
  initial: null as RegistrationMode | null,
  fromLast: ({ mode }) => mode,
});

export function createRegistrationModeStore(systemStreams: SystemStreamPorts, database: Database): RegistrationModeStore {
  const { log } = systemStreams;
  let isDecided = false;

  async function isUndecided(): Promise<boolean> {
    isDecided ||= (await log.head(registrationStream)) !== 'no-stream' || !(await isClosedByDefault.read(log)).value;
    return !isDecided;
  }

  /** Without `wanted`, keeps the current mode. */
  async function update(db: Queryable, wanted?: RegistrationMode): Promise<void> {
    await db.query({ text: `select pg_advisory_xact_lock(hashtext('starling.registration'))` });
    const cached = await readCachedMode(db);
    const isFirstChoice = wanted !== undefined && (await isUndecided());
    const { value } = await recordedMode.change({ ...systemStreams, database: db }, (recorded) => {
      const mode = wanted ?? recorded ?? cached;
      return mode === (recorded ?? 'OPEN') && !isFirstChoice ? [] : [{ type: 'RegistrationModeChanged', mode }];
    });
    if ((value ?? 'OPEN') !== cached) await writeCachedMode(db, value ?? 'OPEN');
  }

  return {
    read: async () => (await recordedMode.read(log)).value ?? readCachedMode(database),
    isUndecided,
    set: (mode) => database.transaction({}, (db) => update(db, mode)),
    synchronize: () => database.transaction({}, update),
  };
}
