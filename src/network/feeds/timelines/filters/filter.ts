import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { Hashtag } from '../../../../text/entities.ts';
import { parseTag } from '../../../../text/tags.ts';
import { isReply } from '../../../model/rows/post-row.ts';
import type { Entry } from '../entry.ts';

/**
 * Narrows a timeline to the entries whose post matches in its current version. It only removes entries, so a filtered
 * timeline has the same order and cursors. sql.ts selects the same entries in SQL.
 */
export interface PostFilter {
  readonly onlyMedia?: boolean | undefined;
  /** The key of a topic or hashtag. */
  readonly tag?: string | undefined;
  /** False removes every reply, also a reposted one. */
  readonly replies?: boolean | undefined;
}

export interface FilterInput {
  readonly onlyMedia?: boolean | null;
  /** A topic or a hashtag. */
  readonly topic?: string | null;
}

export function matchesFilter({ onlyMedia, tag, replies }: PostFilter, entry: Entry): boolean {
  if (replies === false && isReply(entry.row)) return false;
  return (!onlyMedia || Boolean(entry.row.media?.length)) && (tag === undefined || entry.tagKeys.includes(tag));
}

export const filtersContent = ({ onlyMedia, tag }: PostFilter): boolean => onlyMedia === true || tag !== undefined;

export const isFiltered = (filter: PostFilter): boolean => filtersContent(filter) || filter.replies === false;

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
