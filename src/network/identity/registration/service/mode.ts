import { authorizeOperator } from '../../roles/caller.ts';
import type { Caller } from '../../roles/caller.ts';
import { readCachedMode } from '../mode-cache.ts';
import type { RegistrationMode } from '../mode-cache.ts';

export function getRegistrationMode({ services }: Caller): Promise<RegistrationMode> {
  return readCachedMode(services.database);
}

/** @throws as `EventLog.append` does. */
export async function setRegistrationMode(caller: Caller, mode: RegistrationMode): Promise<void> {
  authorizeOperator(caller);
  await caller.services.registrationMode.set(mode);
}
