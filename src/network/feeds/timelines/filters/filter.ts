import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { Hashtag } from '../../../../text/entities.ts';
import { parseTag } from '../../../../text/tags.ts';
import type { Entry } from '../entry.ts';

/**
 * Narrows a home timeline or a channel to the entries whose post matches in its current version. It only removes entries, so a filtered
 * timeline has the same order and cursors. sql.ts selects the same entries in SQL.
 */
export interface PostFilter {
  readonly onlyMedia?: boolean | undefined;
  /** The key of a topic or hashtag. */
  readonly tag?: string | undefined;
}

export interface FilterInput {
  readonly onlyMedia?: boolean | null;
  /** A topic or a hashtag. */
  readonly topic?: string | null;
}

export function matchesFilter({ onlyMedia, tag }: PostFilter, entry: Entry): boolean {
  return (!onlyMedia || Boolean(entry.row.media?.length)) && (tag === undefined || entry.tagKeys.includes(tag));
}

export const isFiltered = ({ onlyMedia, tag }: PostFilter): boolean => onlyMedia === true || tag !== undefined;

/** @throws BAD_USER_INPUT */
export function parseFilter({ onlyMedia, topic = null }: FilterInput): PostFilter {
  return { onlyMedia: onlyMedia ?? false, tag: topic === null ? undefined : requireTag(topic).key };
}

/** @throws BAD_USER_INPUT */
export function requireTag(input: string): Hashtag {
  const tag = parseTag(input);
  if (tag === undefined) throw badUserInput(serverMessage('error.tagInvalid'));
  return tag;
}
