import { basename } from 'node:path';
import type { Handle } from '../../platform/handle.ts';
import { guessListKind, type AccountList } from '../../text/account-list.ts';
import { parseUrl } from '../../text/parse-url.ts';
import { asString } from '../archive/archived-post.ts';
import { type ReadContext, readObject } from '../archive/reading.ts';
import { findArchives } from '../folders/find-archives.ts';
import type { Folder } from '../folders/folder.ts';
import { openFolder, parentFolder } from '../folders/open-folder.ts';
import type { Skipped } from '../skipped.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import { type FileUser, parseUser } from '../users.ts';
import { findListKind, readAddresses, type FollowOptionsByHandle } from './addresses-file.ts';
import { readSiteId } from '../people/site-id.ts';

export interface FollowingFile {
  readonly file: InputFile;
  readonly folder: Folder;
}

/** The accounts that one person follows. */
export interface Following {
  readonly owner: FileUser;
  /** The id or else the host of the site that the list comes from. */
  readonly site: string | undefined;
  readonly handles: readonly Handle[];
  readonly followOptions: FollowOptionsByHandle;
  readonly leftOut: readonly Skipped[];
}

/**
 * Finds `following_accounts.csv` from its own path or its archive's. Returns undefined for a table of followers and followees.
 * @throws {ImportFileError}
 */
export async function findFollowingFile(path: string, signal: AbortSignal, listsFollows = false): Promise<FollowingFile | undefined> {
  const root = await openFolder(path, signal);
  if (root === undefined) {
    const kind = await findListKind(path);
    if (kind === undefined) return undefined;
    if (!listsFollows) requireFollows(path, kind);
    return { file: path, folder: await parentFolder(path) };
  }
  const [archive, ...others] = await findArchives(root, signal);
  if (others.length > 0) throw new ImportFileError(path, undefined, 'contains several archives: --posts imports the follows among them');
  const file = archive?.folder.file('following_accounts.csv');
  if (file !== undefined) return { file, folder: archive!.folder };
  const advice = 'Mastodon offers that file as a separate download. If this is a workbook, save the sheet as "CSV UTF-8"';
  throw new ImportFileError(path, undefined, `contains no following_accounts.csv: ${advice}`);
}

/** Following the accounts in a list of blocks would notify them all, so the header or the name must show that it is none. */
function requireFollows(path: string, kind: AccountList['kind']): void {
  if (kind === 'follows') return;
  const name = basename(path);
  const named = guessListKind(name);
  if (kind === 'mutes' || named === 'BLOCKS' || named === 'MUTES' || name.startsWith('followers.'))
    throw new ImportFileError(
      path,
      undefined,
      'does not list followed accounts, by its name or header. If it does, rename it to following_accounts.csv',
    );
  if (kind === 'plain' && named !== 'FOLLOWS')
    throw new ImportFileError(path, undefined, 'could be a list of blocks: to follow these accounts, add the first line "Account address"');
}

/**
 * The file identifies neither its owner nor their server. Both come from `overrides`, or else from the adjacent `actor.json`.
 * @throws {ImportFileError}
 */
export async function readFollowing(
  { file, folder }: FollowingFile,
  overrides: { readonly owner: FileUser | undefined; readonly server: string | undefined },
  reading: ReadContext,
): Promise<Following> {
  const { id, preferredUsername } = await readObject(folder.file('actor.json'));
  const owner = overrides.owner ?? parseUser(asString(preferredUsername), 'handles');
  if (owner === undefined) throw new ImportFileError(file, undefined, 'does not say who follows these accounts: add --author HANDLE');
  const server = overrides.server ?? parseUrl(asString(id) ?? '')?.host;
  return { owner, site: (await readSiteId(folder)) ?? server, ...(await readAddresses(file, 'followed accounts', server, reading)) };
}
