import { asString } from '../archive/archived-post.ts';
import type { Folder } from '../folders/folder.ts';
import { readObject } from '../archive/reading.ts';

/** The id by which an export names its Starling site. Undefined for other archives, and for the exports of releases up to 0.6.0. */
export async function readSiteId(folder: Folder): Promise<string | undefined> {
  return asString((await readObject(folder.file('private.json')))['siteId']);
}
