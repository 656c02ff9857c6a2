import { signal } from '@preact/signals';
import { token } from '../../base/api.ts';
import { go } from '../navigation/router.ts';

/** What a suspended person gets for logging in. It is stored nowhere, since it can delete the account. */
export const pass = signal<string | null>(null);

export function signInWithPass(given: string): void {
  token.value = null;
  pass.value = given;
  go('/standing');
}
