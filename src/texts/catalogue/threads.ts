import type { Texts } from '../text.ts';

export const threadsTexts = {} satisfies Texts;
