import { limits } from '../../../../config/limits.ts';
import { badUserInput, hasCode } from '../../../../gateway/errors.ts';
import { parseRecord } from '../../../../platform/json.ts';
import { parsePostOptions } from '../../../content/posts/input.ts';
import { importedTextRejection } from '../../../content/posts/text-rules.ts';
import { parseTopics } from '../../../content/posts/topics.ts';
import { parseRecordKey } from '../../../content/records/service.ts';
import { parseBio, toValidName } from '../../../identity/accounts/names.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { channelAccesses, channelPostings } from '../../../model/values/channel.ts';
import { encodeData } from '../../../model/values/data-input.ts';
import { heart, parseEmoji } from '../../../../text/emoji.ts';
import type { Rejected } from '../outcome.ts';
import { readBoolean, readChoice, readDate, readId, readOptionalId, readText, required, toId, type Fields } from './fields.ts';
import {
  memberRoles,
  postIdMark,
  rowTypes,
  type ChannelRow,
  type Common,
  type LikeRow,
  type MigrationRow,
  type PostRow,
  type RecordRow,
  type RowType,
  type UserRow,
} from './types.ts';
import { parsePostState, postStateFields } from './post-state.ts';

const commonFields = ['createdAt', 'updatedAt', 'deleted', 'permanent'];

const fieldsByType: Readonly<Record<RowType, readonly string[]>> = {
  user: ['id', 'handle', 'name', 'bio', 'locked', 'bot', 'data'],
  channel: ['id', 'name', 'description', 'access', 'posting'],
  block: ['blocker', 'blocked'],
  follow: ['follower', 'followee'],
  membership: ['user', 'channel', 'role'],
  post: [
    'id',
    'author',
    'text',
    'inReplyTo',
    'channel',
    'topics',
    'mentions',
    'visibility',
    'contentWarning',
    'language',
    'data',
    ...postStateFields,
  ],
  repost: ['user', 'post'],
  like: ['user', 'post', 'emoji'],
  record: ['user', 'collection', 'key', 'post', 'data'],
};

/** A deleted row's content is never stored, so a fault in it must not hold up the deletion. */
const noContent = Object.fromEntries(
  ['handle', 'name', 'bio', 'description', 'text', 'topics', 'mentions', 'contentWarning', 'language', 'data', 'role', 'bot', 'emoji'].map(
    (name) => [name, undefined],
  ),
);

const uuidLength = 36;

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

function parseRow(text: string, line: number, now: number): MigrationRow {
  const fields = parseRecord(text);
  if (fields === undefined)
    throw badUserInput('The line is not a complete JSON object. Write each row on one line, without an enclosing array.');
  const type = rowTypes.find((each) => each === fields['type']);
  if (type === undefined) throw badUserInput(`"type" must be one of ${rowTypes.join(', ')}.`);
  const known = [...fieldsByType[type], ...commonFields];
  // Ignoring a field such as `is_private` or `deleted_at` would publish what must stay hidden.
  const unknown = Object.keys(fields).find((name) => name !== 'type' && !known.includes(name));
  if (unknown !== undefined)
    throw badUserInput(`Unknown field ${JSON.stringify(unknown.slice(0, 50))}. A ${type} has the fields ${known.join(', ')}.`);
  const [updatedAt, deleted] = [readDate(fields, 'updatedAt', now), readBoolean(fields, 'deleted')];
  const common = {
    line,
    createdAt: readDate(fields, 'createdAt', now),
    ...(updatedAt !== undefined && { updatedAt }),
    ...(deleted && { deleted }),
    ...(readBoolean(fields, 'permanent') && deleted && { permanent: deleted }),
  };
  return parseFields(type, deleted ? { ...fields, ...noContent } : fields, common, now);
}

function parseFields(type: RowType, fields: Fields, common: Common, now: number): MigrationRow {
  const id = (name: string) => readId(fields, name);
  switch (type) {
    case 'user':
      return parseUser(fields, common);
    case 'channel':
      return parseChannel(fields, common);
    case 'block':
      if (id('blocker') === id('blocked')) throw badUserInput('A user cannot block themselves.');
      return { type, ...common, blocker: id('blocker'), blocked: id('blocked') };
    case 'follow':
      if (id('follower') === id('followee')) throw badUserInput('A user cannot follow themselves.');
      return { type, ...common, follower: id('follower'), followee: id('followee') };
    case 'membership':
      return { type, ...common, user: id('user'), channel: id('channel'), role: readChoice(fields, 'role', memberRoles) ?? 'MEMBER' };
    case 'post':
      return parsePost(fields, common, now);
    case 'repost':
      return { type, ...common, user: id('user'), post: id('post') };
    case 'like':
      return { type, ...common, user: id('user'), post: id('post'), ...readEmoji(fields) };
    case 'record':
      return parseRecordRow(fields, common);
  }
}

/** The emoji need not be on the site's list, so that a product loses nothing by migrating first. */
function readEmoji(fields: Fields): Pick<LikeRow, 'emoji'> {
  if (fields['emoji'] === undefined) return {};
  const emoji = parseEmoji(readText(fields, 'emoji') ?? heart);
  if (emoji === undefined) throw badUserInput('"emoji" must be exactly one Unicode emoji, such as 👍. Use null for a plain like.');
  return { emoji };
}

function parseUser(fields: Fields, common: Common): UserRow {
  const [wanted, name, bio] = [readText(fields, 'handle'), readText(fields, 'name'), readText(fields, 'bio')];
  const handle = wanted === undefined ? undefined : parseHandleInput(wanted);
  if (wanted !== undefined && handle === undefined)
    throw badUserInput(
      `"handle" must have 1 to ${limits.handleLengthMax} characters from a-z, 0-9 and _, with single dots inside. Omit it to get a generated one.`,
    );
  const { data } = fields;
  return {
    type: 'user',
    ...common,
    id: readId(fields, 'id'),
    handle,
    name: toValidName(name ?? ''),
    bio: fields['bio'] === null ? null : bio && parseBio(bio),
    locked: readBoolean(fields, 'locked'),
    bot: readBoolean(fields, 'bot'),
    data: data === null || data === undefined ? data : encodeData(data, limits.userDataBytesMax),
  };
}

function parseChannel(fields: Fields, common: Common): ChannelRow {
  const row = {
    id: readId(fields, 'id'),
    name: toValidName(readText(fields, 'name') ?? ''),
    description: fields['description'] === undefined ? undefined : parseBio(readText(fields, 'description') ?? '', 'description'),
    access: readChoice(fields, 'access', channelAccesses),
    posting: readChoice(fields, 'posting', channelPostings),
  };
  if (!common.deleted) for (const name of ['name', 'access'] as const) required(row[name], name);
  return { type: 'channel', ...common, ...row };
}

function parsePost(fields: Fields, common: Common, now: number): PostRow {
  const [id, author, text = ''] = [readId(fields, 'id'), readOptionalId(fields, 'author'), readText(fields, 'text')];
  const data = fields['data'] == null ? undefined : encodeData(fields['data']);
  if (!common.deleted) {
    required(author, 'author');
    required(common.createdAt, 'createdAt');
    const rejection = importedTextRejection(text);
    if (rejection === 'post-too-long') throw badUserInput(`"text" can have at most ${limits.historyPostBytesMax} bytes.`);
    if (rejection === 'post-empty' && data === undefined) throw badUserInput('A post needs "text" or "data".');
  }
  const visibility = readChoice(fields, 'visibility', ['PUBLIC', 'UNLISTED', 'FOLLOWERS']);
  const [inReplyTo, channel] = [readOptionalId(fields, 'inReplyTo'), readOptionalId(fields, 'channel')];
  if (inReplyTo === id) throw badUserInput('A post cannot reply to itself.');
  const [contentWarning, language] = [readText(fields, 'contentWarning') || null, readText(fields, 'language') || null];
  const topics = readTopics(fields);
  const state = common.deleted ? {} : parsePostState(fields, now);
  const options = parsePostOptions({ contentWarning, sensitive: state.sensitive ?? null, language, visibility: visibility ?? null });
  const details = { ...options, ...(data && { data }), ...(topics && { topics }) };
  return { type: 'post', ...common, ...state, id, author, text, inReplyTo, channel, mentions: readMentions(fields), visibility, details };
}

function readMentions(fields: Fields): string[] {
  const mentions = fields['mentions'] ?? [];
  if (!Array.isArray(mentions) || mentions.length > limits.mentionsMax)
    throw badUserInput(`"mentions" must be a list of up to ${limits.mentionsMax} ids of users.`);
  return [...new Set(mentions.map((user) => toId(user, 'mentions')))];
}

function readTopics(fields: Fields): readonly string[] | null | undefined {
  const topics = fields['topics'] ?? [];
  if (!Array.isArray(topics) || !topics.every((topic) => typeof topic === 'string'))
    throw badUserInput('"topics" must be a list of strings.');
  return parseTopics({ hasServerKey: true }, topics);
}

function parseRecordRow(fields: Fields, common: Common): RecordRow {
  const [collection, key] = [required(readText(fields, 'collection'), 'collection'), required(readText(fields, 'key'), 'key')];
  parseRecordKey({ collection, key: key.replaceAll(postIdMark, '0'.repeat(uuidLength)) });
  const post = key.includes(postIdMark) ? readId(fields, 'post') : readOptionalId(fields, 'post');
  const data = fields['data'] == null ? undefined : encodeData(fields['data']);
  return { type: 'record', ...common, user: readId(fields, 'user'), collection, key, post, data };
}
