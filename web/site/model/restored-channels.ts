import { computed, signal } from '@preact/signals';
import { storedSignal } from '../../base/storage.ts';
import { viewer } from './viewer.ts';

interface RestoredChannels {
  readonly restoredAt: string;
  readonly channels: readonly { readonly id: string; readonly name: string }[];
}

export const latestRestore = signal<RestoredChannels | null>(null);

const dismissed = storedSignal('dismissed restore', '');

/** Several managers may share a browser. */
const currentKey = () => `${viewer.value?.id} ${latestRestore.value?.restoredAt}`;

/** The private channels whose members the viewer should check after a restore. */
export const restoredChannels = computed(() => (dismissed.value === currentKey() ? null : latestRestore.value));

export function dismissRestore(): void {
  dismissed.value = currentKey();
}
