import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { limits } from '../../config/limits.ts';
import { ImportStopped } from '../../network/integration/import/importer.ts';
import { hasTweets } from '../archive/twitter.ts';
import type { ImportFiles } from '../check-files.ts';
import { findArchives } from '../folders/find-archives.ts';
import { openFolder } from '../folders/open-folder.ts';
import type { ReaderInput } from './protocol.ts';
import { readAccountList } from '../../text/account-list.ts';
import { decodeFile, encodingOf } from '../../text/decoder.ts';
import { csvParser } from '../text/rows.ts';

/** Enough for a header below a few titles. The bytes are read as they are, so that a compressed list is not accepted. */
const beginningBytes = 4_096;

/**
 * Accepts only one person's ZIP or follow list. The importer's other formats name their own authors, or put posts into timelines.
 * @throws {ImportFileError}
 * @throws {ImportStopped}
 */
export async function identifyUpload(
  { path, server, host, followersOnly, wasPublic, listsFollows }: ReaderInput,
  signal: AbortSignal,
): Promise<ImportFiles> {
  const root = await openFolder(path, signal);
  if (root === undefined) {
    const bytes = await buffer(createReadStream(path, { end: limits.ownImportListBytesMax }));
    const beginning = new TextDecoder(encodingOf(bytes)).decode(bytes.subarray(0, beginningBytes));
    const { kind } = readAccountList(beginning, csvParser);
    if (kind === undefined || kind === 'mutes') throw new ImportStopped('unrecognized');
    if (kind === 'plain' && !listsFollows) throw new ImportStopped('ambiguous-list');
    if (bytes.length > limits.ownImportListBytesMax) throw new ImportStopped('too-complex');
    if (decodeFile(bytes) === undefined) throw new ImportStopped('encoding');
    return { follows: path, listsFollows: true, server: server ?? host };
  }
  const [archive, ...others] = await findArchives(root, signal).catch(() => []);
  if (!archive || others.length > 0 || !(archive.folder.file('outbox.json') ?? hasTweets(archive.folder)))
    throw new ImportStopped('unrecognized');
  return { posts: path, followersOnly, wasPublic, ...(archive.folder.file('following_accounts.csv') && { follows: path }) };
}
