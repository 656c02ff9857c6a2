import { signal } from '@preact/signals';
import { lazy } from '../../../ui/lazy.tsx';

/** The handle that the temporary mute dialog is open for. */
export const muting = signal<string | null>(null);

const MuteDialog = lazy(async () => (await import('./mute-dialog.tsx')).MuteDialog, { hideSpinner: true });

export function Muting() {
  return muting.value === null ? null : <MuteDialog handle={muting.value} onClose={() => (muting.value = null)} />;
}
