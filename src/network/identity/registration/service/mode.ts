import { openUndecidedReading } from '../../../instance/members-only/setting.ts';
import { seesClosedDefaults } from '../../../instance/new-site/strangers.ts';
import { authorizeOperator, isCommandLine, type Caller } from '../../roles/caller.ts';
import { readCachedMode, type RegistrationMode } from '../mode-cache.ts';

export async function getRegistrationMode(caller: Caller): Promise<RegistrationMode> {
  if (!isCommandLine(caller) && caller.services.backendOnly) return 'CLOSED';
  const { database, registrationMode } = caller.services;
  const mode = await readCachedMode(database);
  if (mode !== 'OPEN' || !(isCommandLine(caller) || seesClosedDefaults(caller))) return mode;
  // The site's pages also load while the log is unavailable.
  return (await registrationMode.isUndecided().catch(() => false)) ? 'INVITED' : mode;
}

/** @throws as `EventLog.append` does. */
export async function setRegistrationMode(caller: Caller, mode: RegistrationMode): Promise<void> {
  authorizeOperator(caller);
  await caller.services.registrationMode.set(mode);
  if (mode === 'OPEN') await openUndecidedReading(caller.services.systemStreams);
}
