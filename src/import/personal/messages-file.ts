import { basename, dirname } from 'node:path';
import { isStorable } from '../../actors/decider.ts';
import type { Handle } from '../../platform/handle.ts';
import { parseHandleInput } from '../../network/model/lookups.ts';
import { limits } from '../../config/limits.ts';
import type { MessageDetails } from '../../network/messaging/direct-messages/events.ts';
import { parseAttachments } from '../archive/outbox.ts';
import { type ReadContext, readObject } from '../archive/reading.ts';
import { createFingerprinter } from '../authors.ts';
import { checkOwner, findArchives } from '../folders/find-archives.ts';
import type { Folder } from '../folders/folder.ts';
import { openFolder } from '../folders/open-folder.ts';
import type { Skipped } from '../skipped.ts';
import type { ImageReference } from '../images/files.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import { type JsonRecord, readRecords } from '../text/records.ts';
import { type FileUser, handleOf } from '../users.ts';
import { normalizeAddress } from '../../text/addresses.ts';
import { parseUrl } from '../../text/parse-url.ts';
import { asString } from '../archive/archived-post.ts';
import { readSiteId } from '../people/site-id.ts';

// An export contains both sides of a conversation, but its owner can edit it, so only the owner's own messages are trusted. Conversations
// are displayed in log order, so the exports of several users are merged by time.

export interface ArchivedMessage {
  readonly fingerprint: Buffer;
  /** The export that contains the message's images. */
  readonly folder: Folder;
  readonly time: number;
  readonly from: Handle;
  /** The sender's handle on `site`, where the recipients' handles come from too. */
  readonly formerName: Handle;
  /** Its id, or else its host. */
  readonly site: string | undefined;
  readonly to: readonly Handle[];
  readonly text: string;
  readonly details: MessageDetails;
  readonly images: readonly ImageReference[];
}

export interface ArchivedMessages {
  /** Oldest first. */
  readonly sent: readonly ArchivedMessage[];
  /** They come from a folder of exports, in which the operator has named each after its owner. */
  readonly areNamed: boolean;
  readonly leftOut: readonly Skipped[];
}

const fileName = 'messages.ndjson';

/** Detects a direct message export from the start of the file. */
export function looksLikeMessages(beginning: string): boolean {
  return /^\s*[[{]/.test(beginning) && [/"conversation"\s*:/, /"from"\s*:/, /"to"\s*:\s*\[/].every((field) => field.test(beginning));
}

/**
 * `source` is an export (a ZIP or a folder) or a folder of exports. For a single export, `author` overrides the owner's handle.
 * @throws {ImportFileError}
 */
export async function readMessages(
  source: string,
  {
    author: writer,
    posts,
    server,
  }: { readonly author?: FileUser | undefined; readonly posts?: string | undefined; readonly server?: string | undefined },
  context: ReadContext,
): Promise<ArchivedMessages> {
  const path = basename(source) === fileName ? dirname(source) : source;
  if (writer !== undefined && posts !== undefined && posts !== path && dirname(posts) !== path)
    throw new ImportFileError(
      source,
      undefined,
      'is not the folder that contains the posts, so --author is ambiguous: import the messages separately',
    );
  const sent: ArchivedMessage[] = [];
  const [own, received] = [new Set<string>(), new Set<string>()];
  const { found, areNamed } = await findExports(path, writer, context.signal);
  for (const { folder, file, owner, host } of found) {
    const from = writer === undefined ? owner : handleOf(writer);
    const site = (await readSiteId(folder)) ?? server ?? host;
    const fingerprintOf = createFingerprinter();
    for await (const { records, lineOf } of readRecords(file, '$')) {
      context.signal.throwIfAborted();
      context.count(records.length);
      for (const [at, record] of records.entries()) {
        const message = parseMessage(record);
        if (typeof message === 'string') throw new ImportFileError(file, lineOf(at), `${message}: fix or remove this line`);
        // `to` is excluded, because participants who leave disappear from it in later exports.
        const fingerprint = fingerprintOf(JSON.stringify([record['conversation'], message.from, message.time, message.text]));
        (message.from === owner ? own : received).add(context.retain(file, fingerprint.toString('base64')));
        if (message.from === owner) sent.push({ ...context.retain(file, message), fingerprint, folder, from, formerName: owner, site });
      }
    }
  }
  const missing = [...received].filter((fingerprint) => !own.has(fingerprint));
  return {
    // An export lists the newest message first.
    sent: sent.toReversed().toSorted((one, other) => one.time - other.time),
    areNamed,
    leftOut: [{ what: 'messages that others wrote, which only their own exports can bring', count: missing.length }],
  };
}

async function findExports(path: string, writer: FileUser | undefined, signal: AbortSignal) {
  const root = await openFolder(path, signal);
  const archives = root ? await findArchives(root, signal) : [];
  const exports = archives.filter(({ folder }) => folder.file(fileName) ?? folder.file('actor.json'));
  if (exports.length === 0)
    throw new ImportFileError(path, undefined, `is neither a Starling export, with ${fileName} and actor.json, nor a folder of them`);
  const areNamed = exports[0]!.entry !== undefined;
  if (areNamed && writer !== undefined)
    throw new ImportFileError(path, undefined, 'is a folder of exports, each with its own owner: omit --author');
  const found: { folder: Folder; file: InputFile; owner: Handle; host: string | undefined }[] = [];
  for (const each of exports) {
    const { folder } = each;
    const file = folder.file(fileName);
    if (file === undefined) continue;
    const actor = await readObject(folder.file('actor.json'));
    const owner = handleIn(actor['preferredUsername']);
    if (owner === undefined)
      throw new ImportFileError(folder.path, undefined, 'has no actor.json with a "preferredUsername": download the export again');
    checkOwner(each, owner);
    found.push({ folder, file, owner, host: parseUrl(asString(actor['id']) ?? '')?.host });
  }
  return { found, areNamed };
}

/** Returns the parsed message, or an error message as a string. */
function parseMessage({
  at,
  text,
  pictures,
  contentWarning = '',
  sensitive,
  from: sender,
  to: others,
}: JsonRecord): Omit<ArchivedMessage, 'fingerprint' | 'folder' | 'formerName' | 'site'> | string {
  const time = typeof at === 'string' && /^\d{4}-.+(?:Z|[+-]\d\d:\d\d)$/.test(at) ? Date.parse(at) : NaN;
  if (!(time >= 0)) return '"at" must be a timestamp, such as "2026-01-31T12:00:00Z"';
  const from = participantIn(sender);
  if (from === undefined) return '"from" is not a valid handle';
  const to = Array.isArray(others) ? [...new Set(others.map(participantIn))] : [undefined];
  if (!to.every((handle) => handle !== undefined) || to.length >= limits.conversationPeopleMax)
    return `"to" must be a list of at most ${limits.conversationPeopleMax - 1} handles`;
  if (typeof text !== 'string' || !isStorable(text) || text.length > limits.postBytesMax) return '"text" is missing, damaged or too long';
  if (typeof contentWarning !== 'string' || !isStorable(contentWarning) || contentWarning.length > limits.postBytesMax)
    return '"contentWarning" is damaged or too long';
  const details: MessageDetails = { ...(contentWarning && { contentWarning }), ...(sensitive === true && { sensitive }) };
  return { time, from, to, text, details, images: parseAttachments({ attachment: pictures }, []).images ?? [] };
}

/** Messages with remote users are valid in an export, although they are not imported. */
const participantIn = (value: unknown): Handle | undefined => handleIn(value) ?? (normalizeAddress(String(value)) as Handle | undefined);

const handleIn = (value: unknown): Handle | undefined => (typeof value === 'string' ? parseHandleInput(value) : undefined);
