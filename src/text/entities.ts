import { fold } from './fold.ts';
import { composeTag, hashtagLengthMax, normalizeTag, tagPunctuation, textParts } from './text-parts.ts';

// Extracts hashtags and mentions from a post's text. They are derived rather than stored in events, so this also works for old posts.

/** The most hashtags, and the most mentions, that are recognized in one post. */
const entitiesMax = 50;

/** All spellings of a hashtag have the same `key`, for example `#Straße`, `#STRASSE` and `#strasse`. */
export interface Hashtag {
  readonly key: string;
  /** The author's spelling, in lower case and without "#". */
  readonly name: string;
}

export interface WrittenHashtag extends Hashtag {
  /** `name` with the author's capitals. */
  readonly spelling: string;
}

export interface TextEntities {
  /** Deduplicated, in text order. */
  readonly hashtags: readonly WrittenHashtag[];
  /** In lower case and without "@", deduplicated, in text order. The accounts may not exist. */
  readonly handles: readonly string[];
}

const sign = /[#\uff03@\uff20]/;
const none: TextEntities = { hashtags: [], handles: [] };

export function extractEntities(text: string): TextEntities {
  if (!sign.test(text)) return none;
  const hashtags = new Map<string, WrittenHashtag>();
  const handles = new Set<string>();
  for (const part of textParts(text)) {
    if (part.type === 'mention' && handles.size < entitiesMax) handles.add(part.handle);
    const hashtag = part.type === 'hashtag' && hashtags.size < entitiesMax ? toHashtag(part.tag) : undefined;
    if (hashtag && !hashtags.has(hashtag.key)) hashtags.set(hashtag.key, { ...hashtag, spelling: spellingOf(part.text) });
  }
  return { hashtags: [...hashtags.values()], handles: [...handles] };
}

/** A valid hashtag with its capitals, which screen readers need to tell its words apart. */
export const spellingOf = (input: string): string => composeTag(withoutHash(input));

/** How many of a hashtag's latest posts decide its usual spelling. */
export const spellingSampleSize = 5;

/**
 * Finds a hashtag in `texts`, which are newest first. Its `spelling` is the most common one. In a tie, one with capitals wins, and then the
 * newest.
 */
export function findUsualSpelling(key: string, texts: readonly string[]): WrittenHashtag | undefined {
  const uses = texts.flatMap((text) => extractEntities(text).hashtags.find((hashtag) => hashtag.key === key) ?? []);
  const score = ({ name, spelling }: WrittenHashtag) =>
    2 * uses.filter((use) => use.spelling === spelling).length + Number(spelling !== name);
  return uses.toSorted((a, b) => score(b) - score(a))[0];
}

/** Parses user input, with or without a leading "#". Returns undefined if it is not a valid hashtag. */
export function parseHashtag(input: string): Hashtag | undefined {
  const name = normalizeTag(withoutHash(input));
  return name === undefined ? undefined : toHashtag(name);
}

const validKey = /^[\p{L}\p{M}\p{N}_]+$/u;

function toHashtag(name: string): Hashtag | undefined {
  const key = keyOf(name);
  return validKey.test(key) ? { key, name } : undefined;
}

/** Normalizes a partial hashtag to a prefix of its key. */
export function parseHashtagPrefix(input: string): string | undefined {
  const prefix = keyOf(spellingOf(input));
  return prefix.length <= hashtagLengthMax && validKey.test(prefix) ? prefix : undefined;
}

function withoutHash(input: string): string {
  return input.replace(/^[#\uff03]/u, '');
}

const punctuation = new RegExp(tagPunctuation, 'gu');

/** Word-internal punctuation, such as the middle dot, is ignored in the same way as accents. */
function keyOf(name: string): string {
  return fold(name).replace(punctuation, '');
}
