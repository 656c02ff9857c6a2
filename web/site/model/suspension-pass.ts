import { signal } from '@preact/signals';
import { token } from '../../base/api.ts';
import { go } from '../navigation/router.ts';

/** A suspended user gets this instead of a session. It is kept only in memory, because it can delete the account. */
export const pass = signal<string | null>(null);

export function logInWithPass(given: string): void {
  token.value = null;
  pass.value = given;
  go('/standing');
}
