import type { Texts } from '../text.ts';

export const exportTexts = {} satisfies Texts;
