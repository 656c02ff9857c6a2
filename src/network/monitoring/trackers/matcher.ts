import { extractEntities, parseHashtag } from '../../../text/entities.ts';
import { tokenizeInOrder } from '../../../text/search-words.ts';
import type { Message } from './message.ts';

export const keywordsMax = 100;
export const keywordLengthMax = 100;

/** Normalizes keywords. Returns undefined if there are none or too many, or if one is too long or has no letter or digit. */
export function parseKeywords(input: readonly string[]): readonly string[] | undefined {
  const keywords = [...new Set(input.map((each) => each.trim().replaceAll(/\s+/gu, ' ')))];
  if (keywords.length === 0 || keywords.length > keywordsMax) return undefined;
  const isValid = (keyword: string) =>
    keyword.length <= keywordLengthMax &&
    (/^[#\uff03]/u.test(keyword) ? parseHashtag(keyword) !== undefined : tokenizeInOrder(keyword).length > 0);
  return keywords.every(isValid) ? keywords : undefined;
}

interface Phrase {
  readonly words: readonly string[];
  readonly trackers: Set<string>;
}

/**
 * Finds the trackers whose keywords occur in a message. Keywords are case-insensitive words, phrases or hashtags. Each word of the message
 * is looked up once, so the cost barely grows with the number of keywords.
 */
export class Matcher {
  /** Keyed by first word. */
  private readonly phrases = new Map<string, Phrase[]>();
  private readonly hashtags = new Map<string, Set<string>>();

  constructor(trackers: readonly { readonly id: string; readonly track: readonly string[] }[]) {
    for (const { id, track } of trackers) for (const keyword of track) this.add(keyword, id);
  }

  private add(keyword: string, tracker: string): void {
    if (/^[#\uff03]/u.test(keyword)) {
      const { key: tag } = parseHashtag(keyword)!;
      this.hashtags.set(tag, (this.hashtags.get(tag) ?? new Set()).add(tracker));
      return;
    }
    const words = tokenizeInOrder(keyword);
    const candidates = this.phrases.get(words[0]!) ?? [];
    this.phrases.set(words[0]!, candidates);
    const known = candidates.find((phrase) => phrase.words.join(' ') === words.join(' '));
    if (known === undefined) candidates.push({ words, trackers: new Set([tracker]) });
    else known.trackers.add(tracker);
  }

  /** Returns the ids of the matching trackers. */
  match({ text }: Pick<Message, 'text'>): ReadonlySet<string> {
    const found = new Set<string>();
    const words = tokenizeInOrder(text);
    for (const [at, word] of words.entries()) {
      for (const phrase of this.phrases.get(word) ?? [])
        if (phrase.words.every((each, index) => words[at + index] === each)) for (const tracker of phrase.trackers) found.add(tracker);
    }
    if (this.hashtags.size > 0)
      for (const { key } of extractEntities(text).hashtags) for (const tracker of this.hashtags.get(key) ?? []) found.add(tracker);
    return found;
  }
}
