const segmenter = new Intl.Segmenter('und', { granularity: 'grapheme' });

/** Anything that leaves a mark. White space, controls, joiners, fillers and the blank of Braille leave none. */
const mark = /[^\p{White_Space}\p{Cc}\p{Default_Ignorable_Code_Point}\u2800]/u;

/** Does a reader see anything of this text? */
export function isVisible(text: string): boolean {
  return mark.test(text);
}

/** Does a reader count more than `max` characters? Looks no further than it must. */
export function hasMoreGraphemes(text: string, max: number): boolean {
  let count = 0;
  for (const _ of segmenter.segment(text)) if (++count > max) return true;
  return false;
}
