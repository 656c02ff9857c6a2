import type { Texts } from '../text.ts';

export const aboutTexts = {} satisfies Texts;
