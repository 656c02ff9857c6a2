import { signal } from '@preact/signals';
import { token } from '../../../base/api.ts';

/** An automatically created recovery code. It appears above every page until the user confirms saving it. */
export const newCode = signal<string | null>(null);
token.subscribe(() => (newCode.value = null));
