import { overflowOffset, textLength } from '../../../../../src/text/text-length.ts';
import { textParts } from '../../../../../src/text/text-parts.ts';

// `max` is the site's post length.

/** The byte limit counts links at their full length. */
const bytesFor = (max: number): number => Math.max(8_192, 8 * max);

const graphemes = new Intl.Segmenter(undefined, { granularity: 'grapheme' });
const sentences = new Intl.Segmenter(undefined, { granularity: 'sentence' });
const words = new Intl.Segmenter(undefined, { granularity: 'word' });

/** Leading and trailing whitespace is not posted, so it does not count. */
export function graphemesLeft(text: string, max: number): number {
  return max - textLength(text.trim());
}

/** Returns the index of the first character over the limit, or undefined if the text fits. */
export function overflowIndex(text: string, max: number): number | undefined {
  const posted = text.trim();
  const { read: withinBytes } = new TextEncoder().encodeInto(posted, new Uint8Array(bytesFor(max)));
  const end = Math.min(withinBytes, overflowOffset(posted, max) ?? Infinity);
  return end < posted.length ? end + text.search(/\S/) : undefined;
}

/** Splits text into posts, never inside a link, mention or hashtag. Returns undefined if a link is too long for one post. */
export function splitIntoPosts(text: string, max: number): string[] | undefined {
  const posts: string[] = [];
  let rest = text.trim();
  for (let end; (end = overflowIndex(rest, max)) !== undefined;) {
    const cut = bestCut(rest, end);
    if (cut === undefined) return undefined;
    posts.push(rest.slice(0, cut).trimEnd());
    rest = rest.slice(cut).trimStart();
  }
  return [...posts, rest];
}

/**
 * Prefers a boundary between paragraphs, then sentences, spaces, words and characters. It skips any that would leave a post under a third
 * full.
 */
function bestCut(text: string, end: number): number | undefined {
  const near = text.slice(0, 2 * end);
  let offset = 0;
  const unbreakable = textParts(near).flatMap((part) => {
    const from = offset;
    offset += part.text.length;
    return part.type === 'text' ? [] : { from, to: offset };
  });
  const last = (boundaries: Iterable<{ readonly index: number }>) =>
    [...boundaries].findLast(({ index }) => index > 0 && index <= end && !unbreakable.some(({ from, to }) => from < index && index < to))
      ?.index;
  const cuts = [near.matchAll(/\n\s*\n/g), sentences.segment(near), near.matchAll(/ /g), words.segment(near)].map(last);
  return cuts.find((cut = 0) => cut > end / 3) ?? last(graphemes.segment(near));
}
