import { basename } from 'node:path';
import { checkOwner, findArchives } from '../folders/find-archives.ts';
import type { Folder } from '../folders/folder.ts';
import { openFolder, parentFolder } from '../folders/open-folder.ts';
import type { PostsArchive } from '../posts-file.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import { readBeginning } from '../text/lines.ts';
import { readRecords, detectRecordPath } from '../text/records.ts';
import { type FileUser, handleOf, type Naming, parseUser, quote } from '../users.ts';
import type { Archive } from './archived-post.ts';
import { type AudienceOptions, mergeArchives, type OwnedArchive } from './merge.ts';
import { readOutboxArchive } from './outbox.ts';
import type { ReadContext } from './reading.ts';
import { isStatusOrNote, readStatuses, findUsername } from './statuses.ts';
import { hasTweets, readTwitterArchive } from './twitter.ts';
import { findTweetsHeader, readTweetsTable } from './tweets-table.ts';

export interface ArchiveOptions extends AudienceOptions {
  /** The local user to import the posts for. Overrides the archive's owner. */
  readonly writer?: FileUser | undefined;
  /** The server that the files come from. */
  readonly server?: string | undefined;
  /** How the follows table names users, if there is one. */
  readonly naming?: Naming | undefined;
}

const noPosts = 'has no posts: a Twitter/X archive has them in data/tweets.js, and a Mastodon or Starling archive in outbox.json';

/**
 * Reads a personal archive: its ZIP, its unpacked folder, its main file, or a directory of several archives. Returns undefined for any
 * other file. This function has no side effects and does not need a running node.
 * @throws {ImportFileError}
 */
export async function openArchive(path: string, options: ArchiveOptions, reading: ReadContext): Promise<PostsArchive | undefined> {
  const root = await openFolder(path, reading.signal);
  const archives = root ? await readFolder(root, options, reading) : await readFile(path, options, reading);
  return archives && mergeArchives(path, archives, options, reading);
}

async function readFolder(root: Folder, options: ArchiveOptions, reading: ReadContext): Promise<OwnedArchive[]> {
  if (root.names.some((name) => ['[Content_Types].xml', 'content.xml', 'Index'].includes(name)))
    throw new ImportFileError(root.path, undefined, 'is a workbook: save the sheet as "CSV UTF-8", and import that file');
  const found = await findArchives(root, reading.signal);
  if (found.length === 0) throw new ImportFileError(root.path, undefined, `${noPosts}. To import a table, name the unpacked file itself`);
  if (found.length > 1 && options.writer !== undefined)
    throw new ImportFileError(root.path, undefined, 'contains several archives, each with its own owner: omit --author');
  const archives: OwnedArchive[] = [];
  for (const each of found) {
    const { folder } = each;
    const outbox = folder.file('outbox.json');
    if (outbox === undefined && !hasTweets(folder)) throw new ImportFileError(folder.path, undefined, noPosts);
    const read = outbox ? await readOutboxArchive(folder, outbox, reading, options.server) : await readTwitterArchive(folder, reading);
    const archive = withOwner(read, folder.path, options);
    if (found.length > 1) checkOwner(each, handleOf(archive.owner));
    archives.push(archive);
  }
  return archives;
}

async function readFile(path: string, options: ArchiveOptions, reading: ReadContext): Promise<OwnedArchive[] | undefined> {
  const beginning = await readBeginning(path);
  if (beginning === '' && /\.js(?:on)?$/i.test(path)) throw new ImportFileError(path, undefined, 'is empty: download it again');
  const recordPath = detectRecordPath(beginning);
  if (recordPath === undefined) {
    const layout = await findTweetsHeader(path);
    return layout && [withOwner(await readTweetsTable(await parentFolder(path), path, layout, reading), path, options)];
  }
  const folder = await parentFolder(path);
  const isTwitter = /^\s*window\.YTD\./.test(beginning);
  if (isTwitter || recordPath === '$.orderedItems.*') {
    const archive = isTwitter
      ? await readTwitterArchive(folder, reading, path)
      : await readOutboxArchive(folder, path, reading, options.server);
    // A user who never posted may still have lists.
    const mayBeEmpty = basename(path) === 'outbox.json' && folder.names.includes('actor.json');
    if (archive.posts.length === 0 && !mayBeEmpty) throw new ImportFileError(path, undefined, noPosts);
    return [withOwner(archive, path, options)];
  }
  for await (const { records } of readRecords(path, recordPath)) {
    // Statuses are read as a table instead if users are identified by number, or if authors have to be chosen at random.
    const hasOwner = options.writer !== undefined || (options.naming !== 'numbers' && findUsername(records[0]!) !== undefined);
    if (!hasOwner || !isStatusOrNote(records[0]!)) return undefined;
    const archives = await readStatuses(folder, path, recordPath, reading, options.server);
    if (archives.length > 1 && options.writer !== undefined)
      throw new ImportFileError(path, undefined, 'contains posts by several authors: omit --author');
    return archives.map((archive) => withOwner(archive, path, options));
  }
  return undefined;
}

function withOwner(archive: Archive, path: string, { writer }: ArchiveOptions): OwnedArchive {
  const { username, network } = archive;
  const owner = writer ?? parseUser(username && `@${username}`, 'handles');
  if (owner !== undefined) return { ...archive, owner };
  const advice =
    network === 'api' || /\.csv$/i.test(path) ? '' : `put ${network === 'twitter' ? 'account.js' : 'actor.json'} next to it, or `;
  const reason = username ? `${quote(username)} is not a valid handle here: ` : `does not identify the author of its posts: ${advice}`;
  throw new ImportFileError(path, undefined, `${reason}pass --author HANDLE`);
}
