import { overflowOffset, textLength } from '../../../../../src/text/text-length.ts';
import { textParts } from '../../../../../src/text/text-parts.ts';

export const graphemesMax = 500;
/** With links in full. */
const bytesMax = 8_192;

const graphemes = new Intl.Segmenter(undefined, { granularity: 'grapheme' });
const sentences = new Intl.Segmenter(undefined, { granularity: 'sentence' });
const words = new Intl.Segmenter(undefined, { granularity: 'word' });

/** Space around a text is not posted, so it does not count. */
export function graphemesLeft(text: string): number {
  return graphemesMax - textLength(text.trim());
}

/** The index of the first character that does not fit into a post. Undefined if all do. */
export function excessAt(text: string): number | undefined {
  const posted = text.trim();
  const { read: withinBytes } = new TextEncoder().encodeInto(posted, new Uint8Array(bytesMax));
  const end = Math.min(withinBytes, overflowOffset(posted, graphemesMax) ?? Infinity);
  return end < posted.length ? end + text.search(/\S/) : undefined;
}

/** Cuts a text into posts, never inside a link, mention or hashtag. Undefined if a link is longer than a post. */
export function splitIntoPosts(text: string): string[] | undefined {
  const posts: string[] = [];
  let rest = text.trim();
  for (let end; (end = excessAt(rest)) !== undefined;) {
    const cut = bestCut(rest, end);
    if (cut === undefined) return undefined;
    posts.push(rest.slice(0, cut).trimEnd());
    rest = rest.slice(cut).trimStart();
  }
  return [...posts, rest];
}

/** At a paragraph, else at a sentence, a space, a word or a character; but no post shall be a mere scrap for that. */
function bestCut(text: string, end: number): number | undefined {
  const near = text.slice(0, 2 * end);
  let offset = 0;
  const whole = textParts(near).flatMap((part) => {
    const from = offset;
    offset += part.text.length;
    return part.type === 'text' ? [] : { from, to: offset };
  });
  const last = (places: Iterable<{ readonly index: number }>) =>
    [...places].findLast(({ index }) => index > 0 && index <= end && !whole.some(({ from, to }) => from < index && index < to))?.index;
  const cuts = [near.matchAll(/\n\s*\n/g), sentences.segment(near), near.matchAll(/ /g), words.segment(near)].map(last);
  return cuts.find((cut = 0) => cut > end / 3) ?? last(graphemes.segment(near));
}
