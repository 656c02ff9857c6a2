import { authorizeOperator, isCommandLine, type Caller } from '../../roles/caller.ts';
import { readCachedMode, type RegistrationMode } from '../mode-cache.ts';

export async function getRegistrationMode(caller: Caller): Promise<RegistrationMode> {
  return !isCommandLine(caller) && caller.services.backendOnly ? 'CLOSED' : readCachedMode(caller.services.database);
}

/** @throws as `EventLog.append` does. */
export async function setRegistrationMode(caller: Caller, mode: RegistrationMode): Promise<void> {
  authorizeOperator(caller);
  await caller.services.registrationMode.set(mode);
}
