import { type Skipped, skippedItem } from '../skipped.ts';
import { unescapeHtml } from '../text/markup.ts';
import type { JsonRecord } from '../text/records.ts';
import { getRecords, getRecord, asString, parseTimestamp } from './archived-post.ts';

// `tweets.js` has only the first 280 characters of a long tweet. The full text is a "note" in `note-tweet.js`. Their ids differ, so they
// are matched by timestamp and text prefix.

export interface Note {
  readonly id: string;
  readonly time: number;
  readonly text: string;
  readonly links: readonly (readonly [short: unknown, expanded: unknown])[];
}

/** The timestamps of a note and its tweet can differ by a few seconds. The smallest offsets are tried first. */
const secondOffsets = [0, -1, 1, -2, 2, -3, 3];
/** A tweet of this length may be truncated even without an ellipsis. */
const truncatedLengthMin = 100;
const comparedLengthMax = 4_000;
/** Truncation may corrupt the last characters. */
const truncationMargin = 5;
const leadingMentions = /^(?:@\w+\s+)*/;

export function parseNote(record: JsonRecord): Note {
  const note = getRecord(record, 'noteTweet');
  return {
    id: asString(note['noteTweetId']) ?? '',
    time: parseTimestamp(note['createdAt']) ?? 0,
    text: unescapeHtml(asString(getRecord(note, 'core')['text']) ?? ''),
    links: getRecords(note['core'], 'urls').map(({ shortUrl, expandedUrl }) => [shortUrl, expandedUrl]),
  };
}

export class LongTweets {
  readonly #bySecond = new Map<number, Note[]>();
  readonly #matched = new Set<Note>();

  add(note: Note): void {
    const second = Math.floor(note.time / 1000);
    if (!this.#bySecond.has(second)) this.#bySecond.set(second, []);
    this.#bySecond.get(second)!.push(note);
  }

  /** The note that completes a tweet, including the mentions that Twitter puts before a reply. */
  find(tweet: string, time: number): Note | undefined {
    const near = secondOffsets.flatMap((offset) => this.#bySecond.get(Math.floor(time / 1000) + offset) ?? []);
    if (near.length === 0) return undefined;
    const shown = normalizeForMatching(tweet);
    const prefix = shown.length >= truncatedLengthMin ? shown.slice(0, -truncationMargin) : shown.replace(/…$/, '');
    const matching = near.filter(({ text }) =>
      prefix === shown ? normalizeForMatching(text) === shown : normalizeForMatching(text).startsWith(prefix),
    );
    const note = matching.find((each) => !this.#matched.has(each)) ?? matching[0];
    if (note === undefined || prefix === '') return undefined;
    this.#matched.add(note);
    return { ...note, text: leadingMentions.exec(tweet)![0] + note.text.replace(leadingMentions, '') };
  }

  /** Unmatched notes may belong to deleted tweets, so they are never imported. */
  unmatched(): Skipped[] {
    return [...this.#bySecond.values()]
      .flat()
      .filter((note) => !this.#matched.has(note))
      .map(({ id }) => skippedItem('texts in note-tweet.js that match no tweet', id));
  }
}

/** Removes leading mentions, whitespace and links. The two files use different short URLs for the same link. */
function normalizeForMatching(text: string): string {
  return text
    .slice(0, comparedLengthMax)
    .replace(leadingMentions, '')
    .replaceAll(/https?:\/\/[^\s…]+|\s+/g, '');
}
