import { createHash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Following } from '../personal/following-file.ts';
import type { ArchivedMessages } from '../personal/messages-file.ts';
import type { PostsArchive } from '../posts-file.ts';
import type { PersonOrigin } from './origin.ts';

/** The node may be serving requests. */
const itemsPerTurn = 512;

/**
 * Anyone can edit the address in an archive. So unless the operator says whose it is, its content stands for its owner, which lets an
 * import be repeated but not be continued by other files. Returns undefined for a folder of archives, whose file names say whose they are.
 */
export async function findContentOrigin(
  archive: PostsArchive | undefined,
  following: Following | undefined,
  messages: ArchivedMessages | undefined,
): Promise<PersonOrigin | undefined> {
  const { accounts = [], posts = [] } = archive ?? {};
  const isSingleFile = accounts.length === 1 || accounts.some(({ network }) => network === 'api');
  if (!isSingleFile && following === undefined && (messages === undefined || messages.areNamed)) return undefined;
  const digest = createHash('sha256');
  const postContents = posts.map(({ details, ...post }) => [post, { ...details }]);
  for (const [at, item] of [following ?? null, ...accounts, ...postContents, ...(messages?.sent ?? [])].entries()) {
    if (at % itemsPerTurn === 0) await nextTurn();
    digest.update(JSON.stringify(item, toContent));
  }
  return `content ${digest.digest('base64url')}`;
}

/** These depend on where the archive lies, or on options such as `--followers-only`. */
const ignoredKeys = new Set(['folder', 'leftOut', 'visibility', 'isPresumedPrivate', 'locked']);

function toContent(key: string, value: unknown): unknown {
  if (ignoredKeys.has(key)) return undefined;
  return value instanceof Map || value instanceof Set ? [...value] : value;
}
