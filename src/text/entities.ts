import { fold } from './fold.ts';
import { hashtagLengthMax, tagOf, textParts } from './text-parts.ts';

// Hashtags and mentions, taken from the text of a post. They are never stored in events, so posts of any age have them.

/** Hashtags and mentions of one post that count, each: more is a list, not a text. */
const entitiesMax = 50;

/** However it is written, it is one: `#Straße`, `#STRASSE` and `#strasse` have the same key. */
export interface Hashtag {
  readonly key: string;
  /** As somebody wrote it, in lower case and without "#". */
  readonly name: string;
}

export interface TextEntities {
  /** Each once, in the order of the text. */
  readonly hashtags: readonly Hashtag[];
  /** Handles in lower case, without "@", each once, in the order of the text. Whether they name somebody is not known here. */
  readonly handles: readonly string[];
}

const sign = /[#\uff03@\uff20]/;
const none: TextEntities = { hashtags: [], handles: [] };

export function entitiesOf(text: string): TextEntities {
  if (!sign.test(text)) return none;
  const hashtags = new Map<string, Hashtag>();
  const handles = new Set<string>();
  for (const part of textParts(text)) {
    if (part.type === 'mention' && handles.size < entitiesMax) handles.add(part.handle);
    const hashtag = part.type === 'hashtag' && hashtags.size < entitiesMax ? hashtagOf(part.tag) : undefined;
    if (hashtag && !hashtags.has(hashtag.key)) hashtags.set(hashtag.key, hashtag);
  }
  return { hashtags: [...hashtags.values()], handles: [...handles] };
}

/** A tag as somebody types it, with or without "#" in front; undefined for what is none. */
export function parseHashtag(typed: string): Hashtag | undefined {
  const name = tagOf(withoutSign(typed));
  return name === undefined ? undefined : hashtagOf(name);
}

const wholeKey = /^[\p{L}\p{M}\p{N}_]+$/u;

function hashtagOf(name: string): Hashtag | undefined {
  const key = keyOf(name);
  return wholeKey.test(key) ? { key, name } : undefined;
}

/** What the key of a tag may begin with. */
export function parseHashtagPrefix(typed: string): string | undefined {
  const prefix = keyOf(withoutSign(typed));
  return prefix.length <= hashtagLengthMax && wholeKey.test(prefix) ? prefix : undefined;
}

function withoutSign(typed: string): string {
  return typed.replace(/^[#\uff03]/u, '');
}

/** The points between letters count as little as accents. */
function keyOf(name: string): string {
  return fold(name).replace(/[\u00b7\u05f3\u05f4\u0f0b\u30a0\u30fb]/gu, '');
}
