import { signal } from '@preact/signals';
import { token } from '../../base/api.ts';
import { navigate } from '../navigation/router.ts';

/** A restricted token that a suspended user gets instead of a session. It is stored only in memory, because it can delete the account. */
export const suspensionPass = signal<string | null>(null);

export function logInWithPass(value: string): void {
  token.value = null;
  suspensionPass.value = value;
  navigate('/standing');
}
