import { readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { readAccount } from '../personal/account-files.ts';
import { type PostsArchive, whyNoPost } from '../posts-file.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import { readRecords } from '../text/records.ts';
import { type FileUser, parseUser } from '../users.ts';
import { type ArchivedPost, type ArchiveKind, tooLong } from './archived-post.ts';
import { outbox } from './outbox.ts';
import { twitter } from './twitter.ts';

// What a network hands out to one person who asks for their data. It says when each post was written and what it answers. Posts of others are not in it.

/** Undefined for a file that is no archive. `writer`: who gets the posts, if the operator says so. @throws {ImportFileError} */
export async function openArchive(path: string, beginning: string, writer: FileUser | undefined): Promise<PostsArchive | undefined> {
  const kind = [twitter, outbox].find(({ begins }) => begins(beginning));
  if (kind === undefined) return undefined;
  const found: ArchivedPost[] = [];
  const leftOut = new Map<string, number>();
  let name: string | undefined;
  const beside: readonly string[] = await readdir(dirname(path)).catch(() => []);
  for (const file of await partsOf(path)) {
    for await (const { records } of readRecords(file, kind.path)) {
      for (const record of records) {
        const read = kind.read(record, beside);
        if (read === undefined) continue;
        name ??= kind.nameOf(record);
        // Nobody can mend what another network has taken.
        const what = typeof read === 'string' || read.text === '' || whyNoPost(read.text) === undefined ? read : tooLong;
        if (typeof what === 'string') leftOut.set(what, (leftOut.get(what) ?? 0) + 1);
        else found.push(what);
      }
    }
  }
  // Who only reads has lists all the same.
  const mayBeEmpty = basename(path) === 'outbox.json' && beside.includes(outbox.about);
  if (found.length === 0 && leftOut.size === 0 && !mayBeEmpty)
    throw new ImportFileError(
      path,
      undefined,
      'has no posts: in an archive of Twitter they are in data/tweets.js, in one of Mastodon in outbox.json',
    );
  const author = writer ?? parseUser((await nameBeside(path, kind)) ?? name, 'handles');
  if (author === undefined)
    throw new ImportFileError(path, undefined, `does not say whose posts these are: leave ${kind.about} beside it, or say --author HANDLE`);
  const posts = found.toSorted(inOrder).map((post) => ({ ...post, author, key: post.id }));
  const account = kind === outbox && { account: await readAccount(dirname(path), author) };
  return { path, format: 'archive', posts, ...account, leftOut: [...leftOut].map(([what, count]) => ({ what, count })) };
}

/** Those of a thread may have the same second. Later ids are greater, as numbers. */
function inOrder(one: ArchivedPost, other: ArchivedPost): number {
  return one.time! - other.time! || one.id.length - other.id.length || (one.id < other.id ? -1 : 1);
}

/** Twitter cuts a long archive into `tweets.js`, `tweets-part1.js` and so on. */
async function partsOf(path: string): Promise<readonly string[]> {
  const [, stem] = /^(tweets?)\.js$/.exec(basename(path)) ?? [];
  if (stem === undefined) return [path];
  const parts = (await readdir(dirname(path))).filter((name) => name.startsWith(`${stem}-part`) && name.endsWith('.js'));
  return [path, ...parts.toSorted().map((name) => join(dirname(path), name))];
}

async function nameBeside(path: string, { about, nameIn }: ArchiveKind): Promise<string | undefined> {
  const file = join(dirname(path), about);
  if (!(await readdir(dirname(path))).includes(about)) return undefined;
  for await (const { records } of readRecords(file, about.endsWith('.js') ? '$.*' : '$')) return nameIn(records[0]!);
  return undefined;
}
