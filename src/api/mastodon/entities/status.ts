import DataLoader from 'dataloader';
import { numberOf, placeText } from '../../../events/position.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import { entitiesOf } from '../../../text/entities.ts';
import type { Context } from '../../../network/model/context.ts';
import { matchingFilters } from '../../../network/graph/filters/matches.ts';
import { live } from '../../../network/model/live-schema.ts';
import { maySee } from '../../../network/visibility/sql.ts';
import type { PostRow, UserRow } from '../../../network/model/rows.ts';
import { threadOf } from '../../../network/content/threads/rules.ts';
import { loaderOfPosts } from '../../../network/model/post-loader.ts';
import { numberOfPlace } from '../ids.ts';
import { toMastodonLanguage } from '../languages.ts';
import { accountOf } from './account.ts';
import { attachmentOf } from './attachment.ts';
import { filterResultOf } from './filter.ts';
import { htmlOf, quoteLineOf } from './html.ts';
import { pollOf } from './poll.ts';
import { timeOf, timeOrNull } from './time.ts';
import { tagLinkOf } from './words.ts';
import { sharedStatement } from '../../../network/model/shared-statement.ts';
import type { PostId } from '../../../network/model/post-id.ts';
import { attachmentsOf, postUrl } from '../../../network/content/posts/presentation.ts';
import { listMentionedUsers } from '../../../network/content/posts/service/read.ts';
import { getQuote } from '../../../network/content/quotes/service.ts';
import { timeOfPost } from '../../../network/model/post-id.ts';

/** A post that the viewer may see, or the repost that its `entry` names. Null if who reposted has gone. The rows of a page share their statements. */
export function statusOf(row: PostRow, context: Context): Promise<object | null> {
  return row.entry?.repostedBy ? repostOf(row, context) : originalOf(row, context);
}

export async function originalOf(post: PostRow, context: Context, isQuoted = false) {
  const { viewerId, clientInfo } = context;
  const { handles, hashtags } = entitiesOf(post.text);
  const [account, facts, parent, mentions, filters, poll, quoted] = await Promise.all([
    accountOf(post.author, context),
    loadFacts(post.id, context),
    post.inReplyTo && loadParent(post.inReplyTo, context),
    handles.length === 0 ? [] : listMentionedUsers(context, post).then((users) => mentionsOf(users, context)),
    matchingFilters(post, context),
    post.poll ? pollOf(post, context) : null,
    post.quotedId ? quoteOf(post, context, isQuoted) : null,
  ]);
  const marks = viewerId && facts;
  const id = numberOf(post.position);
  return {
    id,
    created_at: timeOf(timeOfPost(post.id, post.createdAt)),
    edited_at: timeOrNull(post.edited?.at),
    account,
    content: htmlOf(post.text, clientInfo.publicUrl, (handle) => mentions.some(({ acct }) => acct === handle)) + (quoted?.line ?? ''),
    reblog: null,
    in_reply_to_id: parent?.place ? numberOfPlace(parent.place, context) : null,
    in_reply_to_account_id: parent?.place ? numberOfPlace(parent.author_place, context) : null,
    visibility: post.closed ? 'private' : post.unlisted ? 'unlisted' : 'public',
    sensitive: post.sensitive,
    spoiler_text: post.contentWarning ?? '',
    language: toMastodonLanguage(post.language),
    uri: `${clientInfo.publicUrl}/objects/${post.id}`,
    url: `${account.url}/${id}`,
    replies_count: post.replyCount,
    reblogs_count: post.repostCount,
    favourites_count: post.likeCount,
    quotes_count: facts.quotes,
    card: null,
    poll,
    quote: quoted?.quote ?? null,
    quote_approval: post.closed ? notQuotable : quotable,
    application: null,
    media_attachments: attachmentsOf(post).map((picture) => attachmentOf(picture, context)),
    emojis: [],
    mentions,
    tags: hashtags.map(({ name }) => tagLinkOf(name, context)),
    // What is undefined is left out: apps fail over null here.
    favourited: marks?.liked,
    reblogged: marks?.reposted,
    bookmarked: marks?.bookmarked,
    muted: marks?.muted,
    pinned: post.author.id === viewerId ? marks?.pinned : undefined,
    filtered: marks ? filters.map(filterResultOf) : undefined,
  };
}

/** The fields of a status that has no content of its own. */
export const emptyContent = {
  content: '',
  spoiler_text: '',
  sensitive: false,
  language: null,
  edited_at: null,
  in_reply_to_id: null,
  in_reply_to_account_id: null,
  poll: null,
  quote: null,
  media_attachments: [],
  mentions: [],
  tags: [],
};

const quotable = { automatic: ['public'], manual: [], current_user: 'automatic' };
const notQuotable = { automatic: [], manual: [], current_user: 'denied' };

/** A quote in a quote is `shallow`: it has the id alone. */
async function quoteOf(post: PostRow, context: Context, shallow: boolean): Promise<{ readonly quote: object; readonly line?: string }> {
  const { state, post: quoted } = (await getQuote(context, post))!;
  if (!quoted) return { quote: { state: state === 'REVOKED' ? 'revoked' : 'deleted', quoted_status: null } };
  const shown = shallow ? { quoted_status_id: numberOf(quoted.position) } : { quoted_status: await originalOf(quoted, context, true) };
  return { quote: { state: 'accepted', ...shown }, line: quoteLineOf(postUrl(context, quoted)) };
}

export async function mentionsOf(users: readonly UserRow[], context: Context) {
  const accounts = await Promise.all(users.map((user) => accountOf(user, context)));
  return accounts.map(({ id, username, url, acct }) => ({ id, username, url, acct }));
}

export async function repostOf(row: PostRow, context: Context) {
  const { position, repostedBy } = row.entry!;
  const [reblog, account, { at }] = await Promise.all([
    originalOf(row, context),
    context.loaders.users.load(repostedBy!).then((user) => user && accountOf(user, context)),
    loadRepostTime(placeText(position), context),
  ]);
  const id = numberOf(position);
  // A push may be ahead of the read model.
  const own = { id, account, created_at: timeOf(at ?? context.services.clock.now()), uri: `${reblog.uri}?repost=${id}` };
  return account && { ...reblog, ...emptyContent, ...own, reblog, pinned: undefined };
}

const wanted = 'unnest($1::uuid[]) with ordinality as wanted (id, number)';
const has = (table: string) => `exists (select from ${live}.${table} where user_id = asked.viewer and post_id = wanted.id)`;

/** Each status has them all, so they come in one statement. */
const readFacts = sharedStatement<Record<'liked' | 'reposted' | 'bookmarked' | 'pinned' | 'muted', boolean> & { quotes: number }, 'ids'>(
  'status-facts',
  ['ids'],
  `select ${has('likes')} as liked, ${has('reposts')} as reposted, ${has('bookmarks')} as bookmarked, ${has('pins')} as pinned,
    (select count(*)::int from ${live}.quotes where quoted_id = wanted.id) as quotes,
    exists (select from ${live}.left_threads where user_id = asked.viewer)
      and exists (select from ${live}.left_threads where user_id = asked.viewer and thread_id = ${threadOf('wanted.id')}) as muted
  from unnest(asked.ids::uuid[]) with ordinality as wanted (id, number) order by number`,
);

function loadFacts(id: PostId, { loaders, services, viewerId: viewer }: Context) {
  return loaders
    .once('status facts', () => new DataLoader((ids: readonly PostId[]) => readFacts(services.database, { viewer, ids })))
    .load(id);
}

const loadParent = loaderOfPosts<{ place: string | null; author_place: string }>(
  'status-parents',
  `select parent.* from ${wanted} left join lateral (
    select place, (select place from ${live}.users where id = posts.author_id) as author_place
    from ${live}.posts where id = wanted.id and ${maySee('$2::uuid')} limit 1) parent on true order by number`,
);

function loadRepostTime(place: string, { loaders, services }: Context) {
  const text = `select (select reacted_at::float8 from ${live}.reposts where place = wanted.place) as at
    from unnest($1::bigint[]) with ordinality as wanted (place, number) order by number`;
  const read = (places: readonly string[]) =>
    services.database.query<{ at: number | null }>({ name: 'repost-times', text, values: [plainArray(places)] });
  return loaders.once('repost times', () => new DataLoader(read)).load(place);
}
