import { isRecord } from '../../platform/json.ts';
import type { Poll } from '../../network/model/values/poll.ts';
import { htmlToText } from '../../network/model/html/html-text.ts';
import { parseUrl } from '../../text/parse-url.ts';
import type { Folder } from '../folders/folder.ts';
import { emptyAccount } from '../personal/archived-account.ts';
import { toPostDetails, parseAudience } from '../post-details.ts';
import type { JsonRecord, RecordPath } from '../text/records.ts';
import {
  type Archive,
  type ArchivedPost,
  getRecords,
  skipReasons,
  getRecord,
  asString,
  parseTimestamp,
  withPoll,
} from './archived-post.ts';
import { type ReadContext, readAllRecords } from './reading.ts';
import { checkFields } from './check-fields.ts';

// Statuses saved from Mastodon's API, and notes from Misskey's export or API. These files contain no media, and may have several authors.

const knownFields = new Set(
  `id uri url account created_at edited_at content text spoiler_text sensitive language visibility in_reply_to_id in_reply_to_account_id reblog
  quote poll media_attachments mentions tags user userId createdAt updatedAt cw replyId renoteId fileIds files`.split(/\s+/),
);

const isNote = (record: JsonRecord): boolean => 'createdAt' in record && 'renoteId' in record;

export function isStatusOrNote(record: JsonRecord): boolean {
  const isStatus = 'created_at' in record && 'content' in record && ('spoiler_text' in record || isRecord(record['account']));
  return 'id' in record && 'visibility' in record && (isStatus || isNote(record));
}

export function findUsername(record: JsonRecord): string | undefined {
  const { username, acct } = getRecord(record, isNote(record) ? 'user' : 'account');
  return asString(username ?? acct);
}

/**
 * Returns one archive for each author.
 * @throws {ImportFileError}
 */
export async function readStatuses(
  folder: Folder,
  file: string,
  path: RecordPath,
  reading: ReadContext,
  server?: string,
): Promise<Archive[]> {
  const archives = new Map<string | undefined, Archive & { posts: ArchivedPost[] }>();
  for await (const record of readAllRecords([file], path, reading)) {
    const username = findUsername(record)?.toLowerCase();
    const status = isNote(record) ? noteToStatus(record) : record;
    if (!archives.has(username)) {
      const { url, locked } = getRecord(status, 'account');
      const host = server ?? parseUrl(asString(url ?? status['url'] ?? status['uri']) ?? '')?.host;
      const account = { ...emptyAccount, ...(typeof locked === 'boolean' && { locked }) };
      archives.set(username, { folder, network: 'api', server: host, username, posts: [], account, leftOut: [] });
    }
    const leftOut = checkFields(record, knownFields, file, reading);
    archives.get(username)!.posts.push(reading.retain(file, { ...parseStatus(status), ...(leftOut && { leftOut }) }));
  }
  return [...archives.values()];
}

function parseStatus(status: JsonRecord): ArchivedPost {
  const [id = '', replyTo] = [status['id'], status['in_reply_to_id']].map((each) =>
    typeof each === 'number' ? String(each) : asString(each),
  );
  const [time, editedAt] = [parseTimestamp(status['created_at']), parseTimestamp(status['edited_at'])];
  const [html, plain] = [asString(status['content']), asString(status['text'])];
  const url = asString(status['url']);
  const base = { id, text: '', tableKey: (plain ?? html ?? '').trim(), ...(url && { url }), ...(replyTo && { replyTo }) };
  if (id === '' || time === undefined) return { ...base, leftOut: skipReasons.unreadable };
  if (isRecord(status['reblog'])) return { ...base, leftOut: skipReasons.repost };
  const audience = parseAudience(asString(status['visibility'])?.trim() ?? '');
  if (audience === undefined) return { ...base, time, leftOut: skipReasons.direct };
  const quoted = getRecord(status, 'quote', 'quoted_status');
  const [quotes, quoteUrl] = [asString(quoted['id']), asString(quoted['url'])];
  const post: ArchivedPost = {
    ...base,
    time,
    text: html === undefined ? (plain ?? '').trim() : htmlToText(html, { qualifyMentions: true }),
    details: toPostDetails(audience, status['spoiler_text'], status['sensitive'], status['language']),
    otherMedia: getRecords(status, 'media_attachments').length,
    ...(editedAt && { editedAt }),
    ...(quotes && { quotes, quoteUrl: quoteUrl ?? null }),
  };
  return withPoll(post, parsePoll(getRecord(status, 'poll'), time));
}

function parsePoll(poll: JsonRecord, createdAt: number): Poll | undefined {
  const options = getRecords(poll, 'options');
  if (options.length === 0) return undefined;
  const votes = options.map(({ votes_count: count }) => Number(count ?? 0));
  const voters = Number(poll['voters_count'] ?? votes.reduce((sum, count) => sum + count, 0));
  return {
    options: options.map(({ title }) => asString(title)?.trim() ?? ''),
    endsAt: parseTimestamp(poll['expires_at']) ?? createdAt,
    ...(poll['multiple'] === true && { multiple: true }),
    ...(options.some(({ votes_count: count }) => count === null) ? { hidesTotals: true } : { imported: { votes, voters } }),
  };
}

/** Renames the fields of a Misskey note to those of a Mastodon status. */
function noteToStatus(note: JsonRecord): JsonRecord {
  const { id, text, url, uri, visibility, renoteId, fileIds } = note;
  const { choices, votes, multiple, expiresAt } = getRecord(note, 'poll');
  // The export has two parallel lists, whereas the API has one object for each choice.
  const options = [choices ?? []]
    .flat()
    .map((choice: unknown, index) =>
      isRecord(choice) ? { title: choice['text'], votes_count: choice['votes'] } : { title: choice, votes_count: [votes].flat()[index] },
    );
  const files = [fileIds ?? []].flat().map((fileId) => ({ id: fileId }));
  const addsNothing = !text && files.length === 0 && options.length === 0;
  return {
    id,
    text,
    url: url ?? uri,
    visibility,
    created_at: note['createdAt'],
    edited_at: note['updatedAt'],
    in_reply_to_id: note['replyId'],
    spoiler_text: note['cw'],
    sensitive: getRecords(note, 'files').some(({ isSensitive }) => isSensitive === true),
    media_attachments: files,
    poll: { options, multiple, expires_at: expiresAt },
    ...(typeof renoteId === 'string' && (addsNothing ? { reblog: { id: renoteId } } : { quote: { quoted_status: { id: renoteId } } })),
  };
}
