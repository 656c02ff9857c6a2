import { SetsByKey } from '../../platform/collections/large-collections.ts';
import type { Origin } from '../personal/archived-account.ts';
import { asString } from '../archive/archived-post.ts';
import type { Folder } from '../folders/folder.ts';
import { readObject } from '../archive/reading.ts';
import type { JsonRecord } from '../text/records.ts';

/** The id by which an export names its Starling site. Undefined for other archives, and for the exports of releases up to 0.6.0. */
export const siteIdOf = (privateData: JsonRecord): string | undefined => asString(privateData['siteId']);

/** For a reader that needs nothing else from `private.json`. */
export async function readSiteId(folder: Folder): Promise<string | undefined> {
  return siteIdOf(await readObject(folder.file('private.json')));
}

export type Site = Pick<Origin, 'server' | 'siteId'>;

/** Returns a function that finds the archive of the person whom another archive's site knows by that username. */
export function indexByUsername<Item extends Site>(
  items: readonly Item[],
  usernameOf: (item: Item) => string | undefined,
): (username: string, site: Site) => Item | undefined {
  const namesakes = new SetsByKey<string | undefined, Item>();
  for (const item of items) namesakes.add(usernameOf(item), item);
  return (username, { server, siteId }) =>
    [...namesakes.get(username)].find((item) => (siteId && item.siteId ? item.siteId === siteId : item.server === server));
}
