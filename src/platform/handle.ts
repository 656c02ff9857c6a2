import type { Branded } from './branded.ts';

/** 1 to 30 of a-z 0-9 _; never renamed, never given again. */
export type Handle = Branded<string, 'Handle'>;
