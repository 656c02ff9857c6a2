import type { Texts } from '../text.ts';

export const phoneTexts = {} satisfies Texts;
