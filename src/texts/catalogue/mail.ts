import type { Texts } from '../text.ts';

export const mailTexts = {} satisfies Texts;
