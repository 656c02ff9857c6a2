import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Handle } from '../../../events/ids.ts';
import { parseUrl } from '../../../words/parse-url.ts';
import { parseHashtag } from '../../../words/entities.ts';
import type { ArchivedAccount } from '../posts-file.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import { type JsonRecord, readRecords } from '../text/records.ts';
import { type FileUser, quote } from '../users.ts';
import { readLists, titleIn } from './lists-file.ts';

/** @throws {ImportFileError} */
export async function readAccount(folder: string, owner: FileUser): Promise<ArchivedAccount> {
  const beside = await readdir(folder);
  const read = async (name: string): Promise<JsonRecord> => (beside.includes(name) ? readObject(join(folder, name)) : {});
  const [actor, own] = [await read('actor.json'), await read('private.json')];
  const ownPath = join(folder, 'private.json');
  function texts(name: string): string[] {
    const list = own[name] ?? [];
    if (Array.isArray(list) && list.every((each) => typeof each === 'string')) return list;
    throw new ImportFileError(ownPath, undefined, `"${name}" is no list of texts, such as ["birds"]`);
  }
  const tags = texts('followedTags').map((text) => {
    const tag = parseHashtag(text.trim());
    if (tag === undefined) throw new ImportFileError(ownPath, undefined, `${quote(text)} is no hashtag: take it out of "followedTags"`);
    return tag.name;
  });
  // Only this file has the empty lists.
  const lists = new Map(texts('lists').map((title) => [titleIn(ownPath, undefined, title), new Set<Handle>()]));
  const leftOut = [{ what: 'muted words, which their owner has to set again', count: texts('mutedWords').length }];
  const home = parseUrl(String(actor['id']))?.host;
  for (const { title, member } of beside.includes('lists.csv') ? await readLists(join(folder, 'lists.csv'), home) : []) {
    if (!lists.has(title)) lists.set(title, new Set());
    if (member !== undefined) lists.get(title)!.add(member);
    else leftOut.push({ what: 'members of lists whose server is not the one that actor.json names', count: 1 });
  }
  const formerName = String(actor['preferredUsername']).toLowerCase();
  return { owner, formerName, locked: actor['manuallyApprovesFollowers'] === true, lists, tags, leftOut };
}

/** @throws {ImportFileError} */
export async function readObject(path: string): Promise<JsonRecord> {
  for await (const { records } of readRecords(path, '$')) return records[0]!;
  throw new ImportFileError(path, undefined, 'holds no object of JSON: unpack the archive again');
}
