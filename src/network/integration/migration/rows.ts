import { limits } from '../../../config/limits.ts';
import { isStorable } from '../../../events/fields.ts';
import { badUserInput, hasCode } from '../../../gateway/errors.ts';
import type { PostDetails } from '../../content/posts/details.ts';
import { parsePostOptions, type PostVisibility } from '../../content/posts/input.ts';
import { importedTextRejection } from '../../content/posts/text-rules.ts';
import { parseBio, toValidName } from '../../identity/accounts/names.ts';
import { externalIdRule, parseExternalId } from '../../identity/external-users/external-id.ts';
import { encodeData } from '../../model/values/data-input.ts';
import type { DataJson } from '../../model/values/data.ts';
import { parseHandleInput } from '../../model/lookups.ts';
import { parseDate } from './dates.ts';
import type { Rejected } from './outcome.ts';
import { parseRecord } from '../../../platform/json.ts';
import type { Handle } from '../../../platform/handle.ts';

// The format of a migration, as docs/building/migration.md describes it. Users and posts are named by the product's own ids.

interface Dated {
  readonly line: number;
  /** Milliseconds since the epoch. */
  readonly createdAt: number | undefined;
}

export interface MigratedUser extends Dated {
  readonly type: 'user';
  readonly id: string;
  readonly handle: Handle | undefined;
  readonly name: string | undefined;
  readonly bio: string | undefined;
  readonly locked: boolean | undefined;
  readonly data: DataJson | undefined;
}

export interface MigratedPost extends Dated {
  readonly type: 'post';
  readonly id: string;
  readonly author: string;
  readonly createdAt: number;
  readonly text: string;
  readonly inReplyTo: string | undefined;
  readonly mentions: readonly string[];
  readonly visibility: PostVisibility | undefined;
  readonly details: Pick<PostDetails, 'contentWarning' | 'sensitive' | 'language' | 'data' | 'visibility'>;
}

export interface MigratedFollow extends Dated {
  readonly type: 'follow';
  readonly follower: string;
  readonly followee: string;
}

export interface MigratedLike extends Dated {
  readonly type: 'like';
  readonly user: string;
  readonly post: string;
}

export type MigrationRow = MigratedUser | MigratedPost | MigratedFollow | MigratedLike;

type Fields = Readonly<Record<string, unknown>>;

/** In the order in which they must be written. */
export const rowTypes = ['user', 'follow', 'post', 'like'] as const;

const fieldsByType: Readonly<Record<MigrationRow['type'], readonly string[]>> = {
  user: ['id', 'handle', 'name', 'bio', 'locked', 'data', 'createdAt'],
  post: ['id', 'author', 'text', 'createdAt', 'inReplyTo', 'mentions', 'visibility', 'contentWarning', 'language', 'data'],
  follow: ['follower', 'followee', 'createdAt'],
  like: ['user', 'post', 'createdAt'],
};

/** Skips blank lines. `now` is in milliseconds since the epoch. */
export function parseLines(lines: readonly string[], firstLine: number, now: number): { rows: MigrationRow[]; invalid: Rejected[] } {
  const [rows, invalid]: [MigrationRow[], Rejected[]] = [[], []];
  for (const [index, text] of lines.entries()) {
    const line = firstLine + index;
    try {
      if (text.trim() !== '') rows.push(parseRow(text, line, now));
    } catch (error) {
      if (!hasCode(error, 'BAD_USER_INPUT')) throw error;
      invalid.push({ line, code: 'row-invalid', message: (error as Error).message });
    }
  }
  return { rows, invalid };
}

/** The users and the posts that a row refers to. */
export function referencesOf(row: MigrationRow): { readonly users: readonly string[]; readonly posts: readonly string[] } {
  if (row.type === 'post') return { users: [row.author, ...row.mentions], posts: row.inReplyTo === undefined ? [] : [row.inReplyTo] };
  if (row.type === 'follow') return { users: [row.follower, row.followee], posts: [] };
  return row.type === 'like' ? { users: [row.user], posts: [row.post] } : { users: [], posts: [] };
}

function parseRow(text: string, line: number, now: number): MigrationRow {
  const fields = parseRecord(text);
  if (fields === undefined)
    throw badUserInput('The line is not a complete JSON object. Write each row on one line, without an enclosing array.');
  const type = rowTypes.find((each) => each === fields['type']);
  if (type === undefined) throw badUserInput(`"type" must be one of ${rowTypes.join(', ')}.`);
  // Ignoring a field such as `is_private` or `deleted_at` would publish what must stay hidden.
  const unknown = Object.keys(fields).find((name) => name !== 'type' && !fieldsByType[type].includes(name));
  if (unknown !== undefined)
    throw badUserInput(`Unknown field ${JSON.stringify(unknown.slice(0, 50))}. A ${type} has the fields ${fieldsByType[type].join(', ')}.`);
  const dated = { line, createdAt: readDate(fields, now) };
  if (type === 'user') return parseUser(fields, dated);
  if (type === 'post') return parsePost(fields, dated);
  if (type === 'like') return { type, ...dated, user: readId(fields, 'user'), post: readId(fields, 'post') };
  const [follower, followee] = [readId(fields, 'follower'), readId(fields, 'followee')];
  if (follower === followee) throw badUserInput('A user cannot follow themselves.');
  return { type, ...dated, follower, followee };
}

function parseUser(fields: Fields, dated: Dated): MigratedUser {
  const [wanted, name, bio] = [readText(fields, 'handle'), readText(fields, 'name'), readText(fields, 'bio')];
  const handle = wanted === undefined ? undefined : parseHandleInput(wanted);
  if (wanted !== undefined && handle === undefined)
    throw badUserInput(`"handle" must have 1 to ${limits.handleLengthMax} characters from a-z, 0-9 and _. Omit it to get a generated one.`);
  const locked = fields['locked'] ?? undefined;
  if (locked !== undefined && typeof locked !== 'boolean') throw badUserInput('"locked" must be true or false.');
  const data = fields['data'] == null ? undefined : encodeData(fields['data'], limits.userDataBytesMax);
  return {
    type: 'user',
    ...dated,
    id: readId(fields, 'id'),
    handle,
    name: toValidName(name ?? ''),
    bio: bio && parseBio(bio),
    locked,
    data,
  };
}

function parsePost(fields: Fields, { line, createdAt }: Dated): MigratedPost {
  const [id, author, text = ''] = [readId(fields, 'id'), readId(fields, 'author'), readText(fields, 'text')];
  if (createdAt === undefined) throw badUserInput('"createdAt" is missing.');
  const data = fields['data'] == null ? undefined : encodeData(fields['data']);
  const rejection = importedTextRejection(text);
  if (rejection === 'post-too-long') throw badUserInput(`"text" can have at most ${limits.historyPostBytesMax} bytes.`);
  if (rejection === 'post-empty' && data === undefined) throw badUserInput('A post needs "text" or "data".');
  const named = readText(fields, 'visibility')?.toUpperCase();
  const visibility = (['PUBLIC', 'UNLISTED', 'FOLLOWERS'] as const).find((each) => each === named);
  if (named !== undefined && visibility === undefined) throw badUserInput('"visibility" must be PUBLIC, UNLISTED or FOLLOWERS.');
  const mentions = fields['mentions'] ?? [];
  if (!Array.isArray(mentions) || mentions.length > limits.mentionsMax)
    throw badUserInput(`"mentions" must be a list of up to ${limits.mentionsMax} ids of users.`);
  const inReplyTo = fields['inReplyTo'] == null ? undefined : readId(fields, 'inReplyTo');
  if (inReplyTo === id) throw badUserInput('A post cannot reply to itself.');
  const [contentWarning, language] = [readText(fields, 'contentWarning') || null, readText(fields, 'language') || null];
  const details = { ...parsePostOptions({ contentWarning, language, visibility: visibility ?? null }), ...(data && { data }) };
  const mentioned = [...new Set(mentions.map((user) => toId(user, 'mentions')))];
  return { type: 'post', line, id, author, createdAt, text, inReplyTo, mentions: mentioned, visibility, details };
}

const readId = (fields: Fields, name: string): string => toId(fields[name], name);

/** A larger number may have been rounded when it was parsed. */
function toId(value: unknown, name: string): string {
  if (value === undefined || value === null) throw badUserInput(`"${name}" is missing.`);
  const text = typeof value === 'number' && Number.isSafeInteger(value) ? String(value) : value;
  if (typeof text !== 'string') throw badUserInput(`"${name}" must be a string, or an integer below 2^53.`);
  const id = parseExternalId(text);
  if (id === undefined) throw badUserInput(`"${name}" ${externalIdRule}.`);
  return id;
}

function readText(fields: Fields, name: string): string | undefined {
  const value = fields[name] ?? undefined;
  if (value === undefined || (typeof value === 'string' && isStorable(value))) return value;
  throw badUserInput(`"${name}" must be a string without NUL or unpaired surrogates.`);
}

function readDate({ createdAt = null }: Fields, now: number): number | undefined {
  if (createdAt === null) return undefined;
  const time = typeof createdAt === 'string' ? parseDate(createdAt) : undefined;
  if (time === undefined || time < 0)
    throw badUserInput('"createdAt" must be an ISO 8601 string such as "2019-03-04T10:00:00Z", from 1970 or later.');
  if (time > now + limits.migrationClockSkewMs) throw badUserInput('"createdAt" is in the future. A time without a zone means UTC.');
  return time;
}
