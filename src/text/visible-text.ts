import { graphemesOf } from './graphemes.ts';

/** Any character except white space, control characters, joiners, fillers and the blank Braille pattern. */
const visibleCharacter = /[^\p{White_Space}\p{Cc}\p{Default_Ignorable_Code_Point}\u2800]/u;

/** Whether the text has at least one visible character. */
export function isVisible(text: string): boolean {
  return visibleCharacter.test(text);
}

/** Stops counting as soon as `max` is exceeded. */
export function hasMoreGraphemes(text: string, max: number): boolean {
  let count = 0;
  for (const _ of graphemesOf(text)) if (++count > max) return true;
  return false;
}

/** Returns as many whole graphemes from the start of the text as fit both limits. */
export function shorten(text: string, graphemesMax: number, bytesMax: number): string {
  let [count, bytes] = [0, 0];
  const encoder = new TextEncoder();
  for (const { segment, index } of graphemesOf(text)) {
    bytes += encoder.encode(segment).length;
    if (++count > graphemesMax || bytes > bytesMax) return text.slice(0, index);
  }
  return text;
}
