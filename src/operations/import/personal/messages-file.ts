import { basename, dirname } from 'node:path';
import { isStorable } from '../../../actors/decider.ts';
import { type Handle } from '../../../platform/handle.ts';
import { parseHandle } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { MessageDetails, MessageId } from '../../../network/messaging/direct-messages/events.ts';
import { mediaOf } from '../archive/outbox.ts';
import { type Reading, readObject } from '../archive/reading.ts';
import { createFingerprints, importedPostId } from '../authors.ts';
import { checkOwner, findArchives } from '../folders/find-archives.ts';
import type { Folder } from '../folders/folder.ts';
import { openFolder } from '../folders/open-folder.ts';
import type { LeftOut } from '../left-out.ts';
import type { NamedPicture } from '../pictures/files.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import { type JsonRecord, readRecords } from '../text/records.ts';
import { type FileUser, handleOf } from '../users.ts';

// An export has both sides of a conversation, and its owner can change it. So each one speaks for its owner alone. A conversation stands in the order
// of the log, so the exports of several people are merged by time.

export interface ArchivedMessage {
  readonly id: MessageId;
  /** The export that contains its pictures. */
  readonly folder: Folder;
  readonly time: number;
  readonly from: Handle;
  readonly to: readonly Handle[];
  readonly text: string;
  readonly details: MessageDetails;
  readonly pictures: readonly NamedPicture[];
}

export interface ArchivedMessages {
  /** The oldest first. */
  readonly sent: readonly ArchivedMessage[];
  readonly leftOut: readonly LeftOut[];
}

const fileName = 'messages.ndjson';

/** By how a file begins. */
export function holdsMessages(beginning: string): boolean {
  return /^\s*[[{]/.test(beginning) && [/"conversation"\s*:/, /"from"\s*:/, /"to"\s*:\s*\[/].every((field) => field.test(beginning));
}

/** `named`: an export, packed or unpacked, or a folder of them. `author` is the handle here of the owner of a single one. @throws {ImportFileError} */
export async function readMessages(
  named: string,
  { author: writer, posts }: { readonly author?: FileUser | undefined; readonly posts?: string | undefined },
  context: Reading,
): Promise<ArchivedMessages> {
  const path = basename(named) === fileName ? dirname(named) : named;
  if (writer !== undefined && posts !== undefined && posts !== path && dirname(posts) !== path)
    throw new ImportFileError(
      named,
      undefined,
      'is not the folder of the posts, whose --author may be another: import the messages by themselves',
    );
  const sent: ArchivedMessage[] = [];
  const [own, received] = [new Set<string>(), new Set<string>()];
  for (const { folder, file, owner } of await findExports(path, writer, context.signal)) {
    const from = writer === undefined ? owner : handleOf(writer);
    const fingerprintOf = createFingerprints();
    for await (const { records, lineOf } of readRecords(file, '$')) {
      context.signal.throwIfAborted();
      context.count(records.length);
      for (const [at, record] of records.entries()) {
        const message = parseMessage(record);
        if (typeof message === 'string') throw new ImportFileError(file, lineOf(at), `${message}: fix or remove this line`);
        // Without `to`, which loses those who leave from one export to the next.
        const fingerprint = fingerprintOf(JSON.stringify([record['conversation'], message.from, message.time, message.text]));
        const id = importedPostId(`message of ${from}`, fingerprint, message.time) as string as MessageId;
        (message.from === owner ? own : received).add(context.retain(file, fingerprint.toString('base64')));
        if (message.from === owner) sent.push({ ...context.retain(file, message), id, folder, from });
      }
    }
  }
  const missing = [...received].filter((fingerprint) => !own.has(fingerprint));
  return {
    // An export has the newest first.
    sent: sent.toReversed().toSorted((one, other) => one.time - other.time),
    leftOut: [{ what: 'messages that others wrote, which only their own exports can bring', count: missing.length }],
  };
}

async function findExports(path: string, writer: FileUser | undefined, signal: AbortSignal) {
  const root = await openFolder(path, signal);
  const archives = root ? await findArchives(root, signal) : [];
  const exports = archives.filter(({ folder }) => folder.file(fileName) ?? folder.file('actor.json'));
  if (exports.length === 0)
    throw new ImportFileError(path, undefined, `is neither a Starling export, with ${fileName} and actor.json, nor a folder of them`);
  if (exports[0]!.entry !== undefined && writer !== undefined)
    throw new ImportFileError(path, undefined, 'is a folder of exports, which name their owners: leave out --author');
  const found: { folder: Folder; file: InputFile; owner: Handle }[] = [];
  for (const each of exports) {
    const { folder } = each;
    const file = folder.file(fileName);
    if (file === undefined) continue;
    const owner = handleIn((await readObject(folder.file('actor.json')))['preferredUsername']);
    if (owner === undefined)
      throw new ImportFileError(folder.path, undefined, 'has no actor.json with a "preferredUsername": download the export again');
    checkOwner(each, owner);
    found.push({ folder, file, owner });
  }
  return found;
}

/** The message, or what is wrong with it. */
function parseMessage({
  at,
  text,
  pictures,
  contentWarning = '',
  sensitive,
  from: sender,
  to: others,
}: JsonRecord): Omit<ArchivedMessage, 'id' | 'folder'> | string {
  const time = typeof at === 'string' && /^\d{4}-.+(?:Z|[+-]\d\d:\d\d)$/.test(at) ? Date.parse(at) : NaN;
  if (!(time >= 0)) return '"at" is no time, such as "2026-01-31T12:00:00Z"';
  const from = handleIn(sender);
  if (from === undefined) return '"from" is no handle';
  const to = Array.isArray(others) ? [...new Set(others.map(handleIn))] : [undefined];
  if (!to.every((handle) => handle !== undefined) || to.length >= limits.conversationPeopleMax)
    return `"to" is no list of at most ${limits.conversationPeopleMax - 1} handles`;
  if (typeof text !== 'string' || !isStorable(text) || text.length > limits.postBytesMax) return '"text" is missing, damaged or too long';
  if (typeof contentWarning !== 'string' || !isStorable(contentWarning) || contentWarning.length > limits.postBytesMax)
    return '"contentWarning" is damaged or too long';
  const details: MessageDetails = { ...(contentWarning && { contentWarning }), ...(sensitive === true && { sensitive }) };
  return { time, from, to, text, details, pictures: mediaOf({ attachment: pictures }, []).pictures ?? [] };
}

const handleIn = (value: unknown): Handle | undefined => (typeof value === 'string' ? parseHandle(value) : undefined);
