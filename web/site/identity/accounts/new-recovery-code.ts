import { signal } from '@preact/signals';
import { token } from '../../../base/api.ts';

/** A recovery code that was made without being asked for. It stands above each page until it is saved. */
export const newCode = signal<string | null>(null);
token.subscribe(() => (newCode.value = null));
