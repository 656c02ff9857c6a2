import type { Texts } from '../text.ts';

export const joiningTexts = {} satisfies Texts;
