import { signal } from '@preact/signals';
import { lazy } from '../../../ui/lazy.tsx';

/** The handle that the block confirmation is open for. */
export const blocking = signal<string | null>(null);

const BlockDialog = lazy(async () => (await import('./block-dialog.tsx')).BlockDialog, { hideSpinner: true });

export function Blocking() {
  return blocking.value === null ? null : <BlockDialog handle={blocking.value} onClose={() => (blocking.value = null)} />;
}
