import { isStorable } from '../actors/decider.ts';
import { limits } from '../config/limits.ts';
import type { PostDetails } from '../network/content/posts/details.ts';
import type { Layout } from './text/layout.ts';
import { isMissing, parseBoolean, normalizeName } from '../text/cells.ts';
import type { Row } from './text/rows.ts';
import { quote } from './users.ts';

export type Audience = 'public' | 'unlisted' | 'followers';

/** Parses the visibility values of Mastodon, GoToSocial, Pleroma and Misskey. Returns undefined for a narrower or unknown audience. */
export function parseAudience(word: string): Audience | undefined {
  if (/^(?:public|everyone|everybody)$/i.test(word)) return 'public';
  if (/^(?:unlisted|unlocked|home)$/i.test(word)) return 'unlisted';
  return /^(?:private|followers(?:[ _-]only)?)$/i.test(word) ? 'followers' : undefined;
}

/** Omits empty and default values. */
export function toPostDetails(audience: Audience, warning: unknown, sensitive: unknown, language?: unknown): PostDetails {
  return {
    ...(typeof warning === 'string' && warning.trim() !== '' && { contentWarning: warning.trim() }),
    ...(sensitive === true && { sensitive }),
    ...(typeof language === 'string' && /^[a-z]{2,3}(?:-\w{2,8}){0,3}$/i.test(language) && { language }),
    ...(audience !== 'public' && { visibility: audience }),
  };
}

export function hasValidWarning({ contentWarning = '' }: PostDetails = {}): boolean {
  return isStorable(contentWarning) && contentWarning.length <= limits.postBytesMax;
}

const columnNames = {
  visibility: /^visibility(?: (?:id|name))?$/,
  protected: /^(?:(?:(?:user|author|account) )?(?:is )?(?:protected|followers only)|(?:user|author|account) (?:is )?private)$/,
  warning: /^(?:content warning|spoiler text|cw)$/,
  sensitive: /^(?:possibly )?sensitive$/,
};

/** The columns of a table that may hold each detail. */
export type DetailColumns = Readonly<Record<keyof typeof columnNames, readonly number[]>>;

/** The header of a JSON file comes from its first records, but these fields must be noticed in any record. */
export function withDetailFields(layout: Layout): Layout {
  const fields = ['visibility', 'protected', 'user.protected', 'content_warning', 'contentWarning', 'spoiler_text', 'cw', 'sensitive'];
  return { ...layout, header: [...new Set([...layout.header!, ...fields])] };
}

/** Undefined if the table has none. */
export function findDetailColumns(header: Row): DetailColumns | undefined {
  const find = (name: keyof DetailColumns) => header.flatMap((cell, at) => (columnNames[name].test(normalizeName(cell)) ? at : []));
  const columns = { visibility: find('visibility'), protected: find('protected'), warning: find('warning'), sensitive: find('sensitive') };
  return Object.values(columns).some((found) => found.length > 0) ? columns : undefined;
}

export const isFilled = (cell = ''): boolean => cell.trim() !== '' && !isMissing(cell);

/** Returns the details in a row, undefined if it has none, or an error message. */
export function parseDetailCells(row: Row, columns: DetailColumns): PostDetails | string | undefined {
  const cells = (name: keyof DetailColumns) => columns[name].map((at) => row[at]?.trim() ?? '');
  const cell = (name: keyof DetailColumns) => cells(name).find(isFilled);
  const isSet = (name: keyof DetailColumns) => cells(name).some((text) => isFilled(text) && parseBoolean(text) !== false);
  // Here, "None" can also mean that nobody may see the post.
  const words = cells('visibility').filter((text) => isFilled(text) || text === 'None');
  const word = words.find((text) => parseAudience(text) === undefined);
  if (word !== undefined)
    return `the visibility ${quote(word)} is not supported: change it to public, unlisted or followers, or skip such posts with --skip-values ${quote(`visibility=${word}`)}`;
  const stated = words.map(parseAudience);
  const narrowest = (['followers', 'unlisted'] as const).find((audience) => stated.includes(audience)) ?? 'public';
  const details = toPostDetails(isSet('protected') ? 'followers' : narrowest, cell('warning'), isSet('sensitive'));
  if (!hasValidWarning(details)) return 'the content warning is too long or damaged';
  return Object.keys(details).length > 0 ? details : undefined;
}
