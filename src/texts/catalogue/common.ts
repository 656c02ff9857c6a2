import type { Texts } from '../text.ts';

export const commonTexts = {} satisfies Texts;
