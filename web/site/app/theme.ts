import { stored } from '../../base/storage.ts';

export const theme = stored<'auto' | 'light' | 'dark'>('theme', 'auto');
