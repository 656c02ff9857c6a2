import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { limits } from '../../config/limits.ts';
import { ImportStopped } from '../../network/reporting/import/importer.ts';
import { hasTweets } from '../archive/twitter.ts';
import type { ImportFiles } from '../check-files.ts';
import { findArchives } from '../folders/find-archives.ts';
import { openFolder } from '../folders/open-folder.ts';
import type { ReaderJob } from './protocol.ts';

/** The second column tells a follow list from the lists of followers, mutes and notes. */
const followListHeader = /^"?Account address"?[,;]"?Show boosts/i;

/**
 * Accepts only one person's ZIP or follow list. The importer's other formats name their own authors, or put posts into timelines.
 * @throws {ImportFileError}
 * @throws {ImportStopped}
 */
export async function identifyUpload({ path, server, host, followersOnly }: ReaderJob, signal: AbortSignal): Promise<ImportFiles> {
  const root = await openFolder(path, signal);
  if (root === undefined) {
    if (!followListHeader.test(await text(createReadStream(path, { end: 63 })))) throw new ImportStopped('unrecognized');
    if ((await stat(path)).size > limits.ownImportListBytesMax) throw new ImportStopped('too-complex');
    return { follows: path, server: server ?? host };
  }
  const [archive, ...others] = await findArchives(root, signal).catch(() => []);
  if (!archive || others.length > 0 || !(archive.folder.file('outbox.json') ?? hasTweets(archive.folder)))
    throw new ImportStopped('unrecognized');
  return { posts: path, followersOnly, ...(archive.folder.file('following_accounts.csv') && { follows: path }) };
}
