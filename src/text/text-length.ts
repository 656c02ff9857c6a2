import { textParts } from './text-parts.ts';
import { graphemesOf } from './graphemes.ts';

// The length of a post or direct message. The server and the web client's counter both use this file, so they cannot disagree.

/** A longer link counts as this many characters. Mastodon clients assume the same number. */
export const linkLengthMax = 23;

/** The number of graphemes, with each link counted as at most `linkLengthMax`. */
export function textLength(text: string): number {
  return [...countedOffsets(text)].length;
}

/** The offset of the first character that exceeds a length of `max`, or undefined if the text fits. */
export function overflowOffset(text: string, max: number): number | undefined {
  if (text.length <= max) return undefined;
  let length = 0;
  for (const offset of countedOffsets(text)) if (++length > max) return offset;
  return undefined;
}

export function isLongerThan(text: string, max: number): boolean {
  return overflowOffset(text, max) !== undefined;
}

/** Segments the whole text rather than each part, so that a grapheme at the edge of a link never counts twice. */
function* countedOffsets(text: string): Generator<number> {
  const parts = textParts(text);
  let [partIndex, partEnd, countInPart] = [-1, 0, 0];
  for (const { index } of graphemesOf(text)) {
    while (index >= partEnd) {
      partEnd += parts[++partIndex]!.text.length;
      countInPart = 0;
    }
    if (parts[partIndex]!.type !== 'link' || ++countInPart <= linkLengthMax) yield index;
  }
}
