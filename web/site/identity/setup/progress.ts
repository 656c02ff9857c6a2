import { storedSignal } from '../../../base/storage.ts';
import { navigate } from '../../navigation/router.ts';

export type StepName = 'recovery' | 'site' | 'access' | 'channels' | 'invite';

interface Progress {
  /** The secret of the setup link, until it is used. */
  readonly token?: string;
  /** Input that is not saved yet. */
  readonly draft?: { readonly name?: string; readonly description?: string; readonly contact?: string } | undefined;
  /** Set from using the link until access has been chosen. */
  readonly suggestsAccess?: boolean;
}

/** Survives a reload and a visit to the login page. The current step is in the URL, and finished steps are on the server. */
export const progress = storedSignal<Progress>('setup', {});

export function updateProgress(change: Progress): void {
  progress.value = { ...progress.peek(), ...change };
}

export function goToStep(step: StepName, options?: { replace: boolean }): void {
  navigate(`/setup?step=${step}`, options);
}
