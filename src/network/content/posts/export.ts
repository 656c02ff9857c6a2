import { decodeData, type DataJson } from '../../model/values/data.ts';
import { live } from '../../model/sql/live-schema.ts';
import { mergeByPlace } from '../../model/sql/merge-by-place.ts';
import type { Image } from '../../model/values/image.ts';
import { postTime, type PostId } from '../../model/values/post-id.ts';
import type { Poll } from '../../model/values/poll.ts';
import { toPollResults } from '../polls/results.ts';
import { tallySql, type Tally } from '../polls/queries.ts';
import { toQuestion } from '../polls/question.ts';
import { html, type Content } from '../../../platform/html.ts';
import { hrefOf, linkedParts } from '../../model/html/linked-text.ts';
import { renderPages, createDateFormat } from '../../model/export/pages.ts';
import { readBatches } from '../../model/export/batches.ts';
import { toCollectionFile } from '../../model/export/activity-streams.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { toImageObject, renderImage } from '../../model/export/images.ts';
import { visiblePosts, otherColumns, selectActions, exportedPostUrl, targetPostUrl, type ExportedAction } from './export-links.ts';
import type { UserId } from '../../../events/ids.ts';
import { channelUrl } from '../../model/values/channel.ts';
import { authorIndexParts } from './tables.ts';
import { hasCustomAudience, restrictedToSql, type RestrictedAudience } from '../../model/values/audience.ts';
import { shownParts } from '../../model/html/mentions.ts';
import type { ResolvedName } from '../../model/values/resolved-names.ts';
import { userColumns, userRow, type UserColumns } from '../../model/rows/user-row.ts';
import { isBlocked } from '../../visibility/accounts-sql.ts';

interface Post extends ExportedAction {
  readonly id: PostId;
  readonly migrated_id: string | null;
  readonly text: string;
  readonly content_warning: string | null;
  readonly sensitive: boolean;
  readonly language: string | null;
  readonly unlisted: boolean;
  readonly restricted_to: RestrictedAudience | null;
  readonly channel_id: UserId | null;
  readonly topics: string | null;
  readonly media: Image[] | null;
  readonly edited_at: number | null;
  readonly is_reply: boolean;
  readonly reply_rule: string | null;
  readonly quote_policy: string | null;
  readonly poll: Poll | null;
  readonly data: DataJson | null;
  readonly tally: Tally | null;
  readonly mentioned: UserColumns[] | null;
  readonly resolved_names: ResolvedName[] | null;
  readonly quoted: [handle: string, place: string] | null;
}

/** `$2` is the position below which `readBatches` continues. */
const ownRows = mergeByPlace(
  authorIndexParts.map((part) => `select * from ${live}.posts where author_id = $1 and ${part} and place < $2`),
  'desc',
);

const ownPosts = `select post.id, post.place, post.created_at::float8 as time, ${otherColumns},
    post.text, post.content_warning, post.sensitive, post.language, post.unlisted, ${restrictedToSql('post')} as restricted_to, post.media::json, post.data, post.migrated_id,
    post.channel_id, post.topics, post.edited_at::float8, post.poll::json, case when post.poll is not null then ${tallySql('post.id', '$1')} end as tally,
    post.in_reply_to is not null or post.parent_unavailable as is_reply, post.quote_policy,
    (select rule from ${live}.answer_rules rules where thread_id = post.id order by rules.place desc limit 1) as reply_rule,
    post.resolved_names::json, (select json_agg(named) from (select ${userColumns} from ${live}.mentions join ${live}.users using (user_key)
      where post_id = post.id and users.host is null and not ${isBlocked('$1', 'users.id')}) named) as mentioned,
    (select array[author.handle, other.place::text] from ${live}.quotes join ${visiblePosts} on other.id = quotes.quoted_id
      where post.quoted_id is not null and quotes.post_id = post.id) as quoted
  from (${ownRows}) post left join ${visiblePosts} on other.id = post.in_reply_to`;

const publicAudience = 'https://www.w3.org/ns/activitystreams#Public';

export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const dates = createDateFormat(source);
  yield* renderPages(source, 'posts', source.t('posts.title'), readPosts(source), (post) => renderPost(source, post, dates));
  async function* activities(): AsyncGenerator<(Post | ExportedAction)[]> {
    yield* readPosts(source, `not ${hasCustomAudience('post')}`);
    yield* readBatches<ExportedAction>(source, selectActions('reposts'));
  }
  yield toCollectionFile('outbox.json', activities(), (entry) => toActivity(source, entry));
  // No importer reads this file. In the outbox, a post with a custom audience would be published to the user's followers.
  const text = `select from ${live}.posts where author_id = $1 and ${hasCustomAudience('posts')} limit 1`;
  if ((await source.database.query({ text, values: [source.user.id] })).length > 0)
    yield toCollectionFile('channel_posts.json', readPosts(source, hasCustomAudience('post')), (entry) => toActivity(source, entry));
}

export async function* images(source: ExportSource): AsyncGenerator<Image> {
  const withMedia = `select place, media::json from (${ownRows}) post where media is not null`;
  for await (const rows of readBatches<{ media: Image[] }>(source, withMedia)) yield* rows.flatMap(({ media }) => media);
}

/** Imported posts are exported with their original date. */
async function* readPosts(source: ExportSource, condition = 'true'): AsyncGenerator<Post[]> {
  for await (const rows of readBatches<Post>(source, `${ownPosts} where ${condition}`))
    yield rows.map((post) => ({ ...post, time: postTime(post.id, post.time, post.migrated_id) }));
}

const partsOf = ({ text, mentioned, resolved_names }: Post) => shownParts(text, mentioned?.map(userRow) ?? [], resolved_names ?? undefined);

function renderPost(source: ExportSource, post: Post, dates: Intl.DateTimeFormat): Content {
  const parentUrl = targetPostUrl(source, post);
  return [
    html`<a href="${exportedPostUrl(source, source.user.handle, post.place)}">${dates.format(post.time)}</a>`,
    post.channel_id && html` · <a href="${channelUrl(source.publicUrl, post.channel_id)}">${source.t('export.inChannel')}</a>`,
    post.restricted_to === 'followers' ? ` · ${source.t('posts.followersOnly')}` : null,
    parentUrl && html` · <a href="${parentUrl}">${source.t('export.replyTo', { handle: post.other_handle! })}</a>`,
    post.content_warning && html`<p dir="auto"><strong>${post.content_warning}</strong></p>`,
    html`<p dir="auto">${linkedParts(partsOf(post), source.publicUrl)}</p>`,
    post.data && html`<p><code>${post.data}</code></p>`,
    post.tally &&
      toPollResults(post.poll!, post.tally).options.map(
        ({ text, voteCount }) => html`<p dir="auto">${text}: ${String(voteCount ?? '?')}</p>`,
      ),
    post.quoted &&
      html`<p>
        ❝ <a href="${exportedPostUrl(source, ...post.quoted)}"><bdi>@${post.quoted[0]}</bdi></a>
      </p>`,
    post.media?.map((image) => renderImage(source, image)),
  ];
}

function toActivity(source: ExportSource, entry: Post | ExportedAction): object {
  const { publicUrl, user } = source;
  const actor = `${publicUrl}/@${user.handle}`;
  const id = exportedPostUrl(source, user.handle, entry.place);
  const followers = `${actor}/followers`;
  const audience =
    'unlisted' in entry && entry.unlisted
      ? { to: [followers], cc: entry.restricted_to ? [] : [publicAudience] }
      : { to: [publicAudience], cc: [followers] };
  // Other software takes the public address literally. So a post for all members is addressed to followers, with its audience recorded beside.
  const isForMembers = source.isClosedSite && !('restricted_to' in entry && entry.restricted_to);
  const channel = 'channel_id' in entry && entry.channel_id && channelUrl(publicUrl, entry.channel_id);
  const narrower = channel || (isForMembers && followers);
  const sent = { published: new Date(entry.time).toISOString(), ...(narrower ? { to: [narrower], cc: [] } : audience) };
  const activity = { id: `${id}#activity`, actor, ...sent };
  if (!('text' in entry)) return { type: 'Announce', ...activity, object: targetPostUrl(source, entry) };
  const parts = partsOf(entry);
  const content = html`<p>${linkedParts(parts, publicUrl)}</p>`.markup;
  const object = {
    type: 'Note',
    id,
    url: id,
    attributedTo: actor,
    ...sent,
    ...(isForMembers && { membersOnly: audience }),
    inReplyTo: targetPostUrl(source, entry),
    // ActivityStreams has no terms for these five. The first marks a reply whose parent is unavailable.
    ...(entry.is_reply && entry.other_place === null && { isReply: true }),
    ...(entry.reply_rule !== null && { whoMayReply: entry.reply_rule }),
    ...(entry.quote_policy !== null && { whoMayQuote: entry.quote_policy }),
    ...(entry.data !== null && { data: decodeData(entry.data) }),
    ...(entry.topics !== null && { topics: entry.topics.split(' ') }),
    ...(entry.edited_at !== null && { updated: new Date(entry.edited_at).toISOString() }),
    ...(entry.quoted && { quote: exportedPostUrl(source, ...entry.quoted) }),
    ...(entry.tally && toQuestion(entry.poll!, entry.tally)),
    summary: entry.content_warning,
    sensitive: entry.sensitive,
    content,
    ...(entry.language !== null && { contentMap: { [entry.language]: content } }),
    attachment: entry.media?.flatMap((image) => toImageObject(source, image) ?? []) ?? [],
    tag: parts.flatMap((part) =>
      part.type === 'mention' || part.type === 'hashtag'
        ? { type: part.type === 'mention' ? 'Mention' : 'Hashtag', name: part.text, href: hrefOf(part, publicUrl) }
        : [],
    ),
  };
  return { type: 'Create', ...activity, object };
}
