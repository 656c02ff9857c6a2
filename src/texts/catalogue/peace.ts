import type { Texts } from '../text.ts';

export const peaceTexts = {} satisfies Texts;
