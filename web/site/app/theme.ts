import { storedSignal } from '../../base/storage.ts';

export const theme = storedSignal<'auto' | 'light' | 'dark'>('theme', 'auto');
