import type { Texts } from '../text.ts';

export const writingTexts = {} satisfies Texts;
