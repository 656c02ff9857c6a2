import type { Handle } from '../../platform/handle.ts';
import { escapeFormulas } from '../../network/model/export/csv.ts';
import { parseFilter } from '../../network/graph/filters/parse-filter.ts';
import { parseReplyPolicy } from '../../network/feeds/lists/events.ts';
import { htmlToText } from '../../network/model/html/html-text.ts';
import { getRecords, getRecord, asString, parseTimestamp } from '../archive/archived-post.ts';
import { type ReadContext, readObject } from '../archive/reading.ts';
import type { Folder } from '../folders/folder.ts';
import type { Skipped } from '../skipped.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { JsonRecord } from '../text/records.ts';
import { quote } from '../users.ts';
import { toLocalHandle, skippedAddress, readAddresses } from './addresses-file.ts';
import type { AccountData, Profile } from './archived-account.ts';
import { siteIdOf } from '../people/site-id.ts';
import { readLists, requireListTitle } from './lists-file.ts';
import type { AddressListKind } from './remote-accounts.ts';
import { parseFollowedTag } from '../../text/tags.ts';

/**
 * Reads the files next to an `outbox.json`.
 * @throws {ImportFileError}
 */
export async function readAccount(
  folder: Folder,
  actor: JsonRecord,
  server: string | undefined,
  reading: ReadContext,
): Promise<{ account: AccountData; siteId: string | undefined; leftOut: Skipped[] }> {
  const privateFile = folder.file('private.json');
  const privateData = await readObject(privateFile);
  function stringList(name: string): string[] {
    const list = privateData[name] ?? [];
    if (Array.isArray(list) && list.every((each) => typeof each === 'string')) return list;
    throw new ImportFileError(privateFile!, undefined, `"${name}" must be a list of strings, such as ["birds"]`);
  }
  const tags = stringList('followedTags').map((text) => {
    const tag = parseFollowedTag(text.trim());
    if (tag === undefined)
      throw new ImportFileError(privateFile!, undefined, `${quote(text)} is not a valid hashtag: remove it from "followedTags"`);
    return tag.name;
  });

  // Only private.json has the empty lists, and the titles as they were before formulas were escaped.
  const lists = new Map(stringList('lists').map((title) => [requireListTitle(privateFile!, undefined, title), new Set<Handle>()]));
  const originalTitles = new Map([...lists.keys()].map((title) => [escapeFormulas(title), title]));
  const listsFile = folder.file('lists.csv');
  const leftOut: Skipped[] = [];
  for (const { title, address } of listsFile ? await readLists(listsFile, originalTitles, reading) : []) {
    if (!lists.has(title)) lists.set(title, new Set());
    const member = toLocalHandle(server, address, reading);
    if (member !== undefined) lists.get(title)!.add(member);
    else leftOut.push(skippedAddress('list members', server, address));
  }

  const read = (name: string, kind: AddressListKind) => readAddresses(folder.file(name), kind, server, reading);
  const following = await read('following_accounts.csv', 'followed accounts');
  const followers = await read('followers.csv', 'followers');
  const blocked = await read('blocked_accounts.csv', 'blocked accounts');
  const muted = await read('muted_accounts.csv', 'muted accounts');
  const { orderedItems: pins } = await readObject(folder.file('featured.json'));
  const locked = actor['manuallyApprovesFollowers'];
  const account: AccountData = {
    ...(typeof locked === 'boolean' && { locked }),
    ...(folder.names.includes('followers.csv') && { followers: new Set(followers.handles) }),
    profile: parseProfile(actor),
    lists,
    listReplyPolicies: new Map(
      [...lists.keys()].map((title) => [title, parseReplyPolicy(getRecord(privateData, 'listReplyPolicies')[title])]),
    ),
    filters: getRecords(privateData, 'filters').flatMap((filter) => parseFilter(filter) ?? []),
    tags,
    following: following.handles,
    followOptions: following.followOptions,
    blocked: blocked.handles,
    muted: muted.handles.map((handle) => ({ handle, until: parseTimestamp(getRecord(privateData, 'mutedAccountsUntil')[handle]) })),
    mutedWords: stringList('mutedWords').map((word) => ({ word, until: parseTimestamp(getRecord(privateData, 'mutedWordsUntil')[word]) })),
    // An export has the newest pin first.
    pins: [pins]
      .flat()
      .flatMap((pin) => asString(pin) ?? asString(getRecord(pin)['id']) ?? [])
      .toReversed(),
    hiddenReplies: stringList('hiddenReplies'),
  };
  leftOut.push({ what: 'filters that are not valid here', count: getRecords(privateData, 'filters').length - account.filters.length });
  return { account, siteId: siteIdOf(privateData), leftOut: [leftOut, following.leftOut, blocked.leftOut, muted.leftOut].flat() };
}

function parseProfile(actor: JsonRecord): Profile {
  return {
    name: asString(actor['name']) ?? '',
    bio: htmlToText(asString(actor['summary']) ?? '', { qualifyMentions: true }),
    fields: getRecords(actor, 'attachment')
      .filter(({ type }) => type === 'PropertyValue')
      .map(({ name, value }) => ({ name: asString(name) ?? '', value: htmlToText(asString(value) ?? '', { qualifyMentions: true }) })),
    bot: actor['type'] === 'Service' || actor['type'] === 'Application',
    avatar: asString(getRecord(actor, 'icon')['url']),
    header: asString(getRecord(actor, 'image')['url']),
  };
}
