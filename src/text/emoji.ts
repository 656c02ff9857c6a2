/** The emoji of a plain like. */
export const heart = '❤️';

/** More UTF-16 code units than the longest emoji has. */
const lengthMax = 32;

// oxlint-disable-next-line no-misleading-character-class -- it matches each of these code points alone
const variations = /[\uFE0E\uFE0F\p{Emoji_Modifier}]/gu;

/** Returns the emoji without a skin tone, in its fully qualified form. Undefined unless the text is exactly one Unicode emoji. */
export function parseEmoji(text: string): string | undefined {
  if (text.length > lengthMax) return undefined;
  const emoji = text.replaceAll(variations, '').replaceAll(/[\p{Emoji}--\p{Emoji_Presentation}]/gv, '$&\uFE0F');
  return /^\p{RGI_Emoji}$/v.test(emoji) ? emoji : undefined;
}
