import { findAddress } from '../../identity/email/table.ts';
import { listFilters, plainFilter } from '../../graph/filters/list-filters.ts';
import { findFollowedTags } from '../../graph/followed-tags/queries.ts';
import { findLists } from '../../feeds/lists/queries.ts';
import { findRelations } from '../../graph/follows/queries.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import { html } from '../../../platform/html.ts';
import { linkedText } from '../../model/linked-text.ts';
import { pageOf } from '../../model/export/pages.ts';
import { activityStreams } from '../../model/export/part.ts';
import type { ExportedFile, Source } from '../../model/export/part.ts';
import { imageOf, imageTagOf } from './pictures.ts';
import { findHiddenReplies } from './posts.ts';

/** Nothing in it opens the account. What is private stands apart, since `actor.json` is handed to other networks. */
export async function* account(source: Source): AsyncGenerator<ExportedFile> {
  const { user, publicUrl, database } = source;
  const id = `${publicUrl}/@${user.handle}`;
  yield jsonFile('actor.json', {
    '@context': activityStreams,
    type: 'Person',
    id,
    url: id,
    preferredUsername: user.handle,
    name: user.name,
    summary: html`<p>${linkedText(user.bio, publicUrl)}</p>`.markup,
    published: new Date(user.createdAt).toISOString(),
    icon: imageOf(source, user.avatar),
    image: imageOf(source, user.header),
    manuallyApprovesFollowers: (await findRelations(database, null, [user.id]))[0]!.locked,
    followers: `${id}/followers`,
    following: `${id}/following`,
    outbox: 'outbox.json',
    likes: 'likes.json',
    bookmarks: 'bookmarks.json',
    featured: 'featured.json',
  });
  const filters = await listFilters(database, user.id);
  const mutedWords = filters.filter(({ storedAs }) => storedAs === 'muted word');
  const lists = await findLists(database, user.id);
  const timedMutes = await database.query<{ handle: string; until: number }>({
    text: `select handle, until::float8 from ${live}.mute_ends join ${live}.users on users.id = muted where muter = $1 and not ${isInactive('users.id')}`,
    values: [user.id],
  });
  yield jsonFile('private.json', {
    email: (await findAddress(database, user.id))?.address ?? null,
    followedTags: (await findFollowedTags(database, user.id)).map(({ name }) => name),
    lists: lists.map(({ title }) => title),
    listReplyPolicies: Object.fromEntries(lists.map(({ title, replyPolicy }) => [title, replyPolicy])),
    mutedWords: mutedWords.map(({ title }) => title),
    filters: filters.filter(({ storedAs }) => storedAs !== 'muted word').map(plainFilter),
    mutedWordsUntil: Object.fromEntries(
      mutedWords.flatMap(({ title, expiresAt }) => (expiresAt === null ? [] : [[title, new Date(expiresAt)]])),
    ),
    mutedAccountsUntil: Object.fromEntries(timedMutes.map(({ handle, until }) => [handle, new Date(until)])),
    hiddenReplies: await findHiddenReplies(source),
  });
}

/** `titles`: by the names of files. */
export function firstPage(source: Source, titles: ReadonlyMap<string, string>): ExportedFile {
  const { user, publicUrl, t } = source;
  const body = html`${imageTagOf(source, user.header)}
    <div class="face">${imageTagOf(source, user.avatar)}</div>
    <p dir="auto">${linkedText(user.bio, publicUrl)}</p>
    <ul>
      ${[...titles].map(([name, title]) => html`<li><a href="${name}">${title}</a></li>`)}
    </ul>
    <p>${t('The JSON and CSV files in this folder are for other networks.')}</p>`;
  return { name: 'index.html', content: pageOf(source, user.name, body) };
}

const jsonFile = (name: string, value: object): ExportedFile => ({ name, content: `${JSON.stringify(value, null, 2)}\n` });
