import { isRecord } from '../../platform/json.ts';
import { parseQuestion } from '../../network/content/polls/question.ts';
import type { PostDetails } from '../../network/content/posts/details.ts';
import { htmlToText } from '../../network/model/html/html-text.ts';
import { parseUrl } from '../../text/parse-url.ts';
import type { Folder } from '../folders/folder.ts';
import { readAccount } from '../personal/account-files.ts';
import type { PostImages } from '../images/columns.ts';
import { type Audience, toPostDetails } from '../post-details.ts';
import type { InputFile } from '../text/input-file.ts';
import type { JsonRecord } from '../text/records.ts';
import {
  type Archive,
  type ArchivedPost,
  toPostImages,
  skipReasons,
  getRecord,
  asString,
  parseTimestamp,
  withPoll,
} from './archived-post.ts';
import { type ReadContext, readObject, readAllRecords } from './reading.ts';
import { checkFields } from './check-fields.ts';

// The `outbox.json` of Mastodon, Starling and others is an ActivityPub OrderedCollection, with a `Create` for each post and an `Announce`
// for each repost.

const knownFields = new Set(
  `@context id type url attributedTo published updated to cc audience membersOnly inReplyTo isReply summary sensitive content contentMap attachment tag
  quote quoteUrl quoteUri whoMayReply whoMayQuote interactionPolicy oneOf anyOf endTime closed votersCount atomUri inReplyToAtomUri
  conversation context replies`.split(/\s+/),
);

const publicAddresses = new Set<unknown>(['https://www.w3.org/ns/activitystreams#Public', 'as:Public', 'Public']);

/**
 * `serverOverride` takes precedence over the server in the archive.
 * @throws {ImportFileError}
 */
export async function readOutboxArchive(folder: Folder, file: InputFile, reading: ReadContext, serverOverride?: string): Promise<Archive> {
  const actor = forThisSite(await readObject(folder.file('actor.json')), reading);
  let actorId = asString(actor['id']);
  const posts: ArchivedPost[] = [];
  const deleted = new Set<string>();
  for await (const activity of readAllRecords([file], '$.orderedItems.*', reading)) {
    actorId ??= asString(activity['actor']);
    if (activity['type'] === 'Delete') deleted.add(reading.retain(file, idOf(activity['object']) ?? ''));
    const note = forThisSite(getRecord(activity, 'object'), reading);
    const post = parseActivity(activity, note, folder, asString(actor['followers']));
    if (post === undefined) continue;
    const leftOut = post.leftOut ?? checkFields(note, knownFields, file, reading);
    const isNarrowed = 'membersOnly' in note && !reading.isClosedSite;
    posts.push(reading.retain(file, { ...post, ...(leftOut && { leftOut }), ...(isNarrowed && { isNarrowed }) }));
  }
  const server = serverOverride ?? parseUrl(actorId ?? '')?.host;
  const username = asString(actor['preferredUsername']) ?? /\/(?:users\/|@)(\w+)$/.exec(actorId ?? '')?.[1];
  const network = folder.names.includes('private.json') ? 'starling' : 'activitypub';
  const marked = posts.map((post) => (deleted.has(post.id) ? { leftOut: skipReasons.deleted, ...post } : post));
  return { folder, network, server, username, posts: marked, ...(await readAccount(folder, actor, server, reading)) };
}

/** A members-only site exports the narrower audience. The original one applies only where it again means "all members". */
function forThisSite(record: JsonRecord, { isClosedSite }: ReadContext): JsonRecord {
  return isClosedSite ? { ...record, ...getRecord(record, 'membersOnly') } : record;
}

function parseActivity(activity: JsonRecord, note: JsonRecord, folder: Folder, followersUrl: string | undefined): ArchivedPost | undefined {
  const { type, actor, object, published } = activity;
  if (type === 'Announce') return { id: '', url: idOf(object) ?? '', text: '', leftOut: skipReasons.repost };
  if (type !== 'Create') return undefined;
  const [id, time] = [idOf(object), parseTimestamp(note['published'] ?? published)];
  if (id === undefined || time === undefined || !isRecord(object)) return { id: id ?? '', text: '', leftOut: skipReasons.unreadable };
  const parent = idOf(note['inReplyTo']) ?? (note['isReply'] === true ? `${id}#unavailable-parent` : undefined);
  const base = { id, time, ...(parent && { replyTo: parent }) };
  const audience = audienceOf(note, [followersUrl, `${idOf(actor)}/followers`]);
  if (audience === undefined) return { ...base, text: '', leftOut: skipReasons.direct };

  const translations = Object.entries(getRecord(note, 'contentMap'));
  const language = translations.length === 1 ? translations[0]![0] : undefined;
  const quotes = idOf(note['quote'] ?? note['quoteUrl'] ?? note['quoteUri']);
  const editedAt = parseTimestamp(note['updated']) ?? 0;
  const post: ArchivedPost = {
    ...base,
    text: htmlToText(asString(note['content'] ?? translations[0]?.[1]) ?? '', { qualifyMentions: true }),
    details: {
      ...toPostDetails(audience, note['summary'], note['sensitive'], language),
      ...parseReplyControls(note),
      ...(audience !== 'followers' && parseQuotePolicy(note)),
    },
    ...parseAttachments(note, folder.names),
    ...(editedAt > time && { editedAt }),
    ...(quotes && { quotes, quoteUrl: quotes }),
  };
  return withPoll(post, parseQuestion(note, time));
}

export function parseAttachments({ attachment }: JsonRecord, siblingNames: readonly string[]): PostImages {
  // Some servers prefix the path inside the archive with their bucket or folder names.
  const prefix = siblingNames.includes('media_attachments') ? /^.*\/(?=media_attachments\/)|^\// : /^\//;
  return toPostImages(
    [attachment]
      .flat()
      .filter(isRecord)
      .map(({ mediaType, url, name: description, focalPoint }) => {
        const [x, y] = [focalPoint].flat();
        return {
          name: /^(?:image|video|audio)\//.test(String(mediaType)) ? asString(url)?.replace(prefix, '') : undefined,
          description,
          focus: { x, y },
        };
      }),
  );
}

function audienceOf({ to, cc }: JsonRecord, followersUrls: readonly unknown[]): Audience | undefined {
  if ([to].flat().some((each) => publicAddresses.has(each))) return 'public';
  if ([cc].flat().some((each) => publicAddresses.has(each))) return 'unlisted';
  return [to, cc].flat().some((each) => each !== undefined && followersUrls.includes(each)) ? 'followers' : undefined;
}

/** Reads Starling's `whoMayQuote`, or Mastodon's `interactionPolicy`. An unknown policy is treated as the most restrictive one. */
function parseQuotePolicy(note: JsonRecord): PostDetails {
  const policy = note['whoMayQuote'] ?? getRecord(note, 'interactionPolicy', 'canQuote')['automaticApproval'];
  const allowed = [policy].flat();
  if (policy === undefined || allowed.some((each) => each === 'everybody' || publicAddresses.has(each))) return {};
  return { quotePolicy: allowed.some((each) => /(?:^|\/)followers$/.test(asString(each) ?? '')) ? 'followers' : 'nobody' };
}

/** Starling exports this field. An unknown rule is treated as the most restrictive one. */
function parseReplyControls({ whoMayReply: rule }: JsonRecord): PostDetails {
  if (typeof rule !== 'string' || rule === 'everybody') return {};
  return { answers: rule === 'followed' || rule === 'mentioned' ? rule : 'nobody' };
}

/** A reference is either an id or the object itself. */
function idOf(reference: unknown): string | undefined {
  return asString(isRecord(reference) ? reference['id'] : reference);
}
