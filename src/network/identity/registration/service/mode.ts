import { authorizeOperator } from '../../roles/caller.ts';
import type { Caller } from '../../roles/caller.ts';
import { readWay } from '../mode-cache.ts';
import type { Way } from '../mode-cache.ts';

export function getRegistrationMode({ services }: Caller): Promise<Way> {
  return readWay(services.database);
}

/** @throws as `EventLog.append` does. */
export async function setRegistrationMode(caller: Caller, mode: Way): Promise<void> {
  authorizeOperator(caller);
  await caller.services.registrationMode.set(mode);
}
