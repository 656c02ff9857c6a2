import type { Texts } from '../text.ts';

export const keysTexts = {} satisfies Texts;
