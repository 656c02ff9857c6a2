import type { Texts } from '../text.ts';

export const moderationTexts = {} satisfies Texts;
