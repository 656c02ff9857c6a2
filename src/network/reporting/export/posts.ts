import { numberOf, positionOf } from '../../../events/position.ts';
import { textParts } from '../../../text/text-parts.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { maySee } from '../../visibility/sql.ts';
import { live } from '../../model/live-schema.ts';
import type { Picture } from '../../model/picture.ts';
import { timeOfPost } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';
import type { Poll } from '../../model/poll.ts';
import { resultOf, tallyOf } from '../../content/polls/queries.ts';
import type { Tally } from '../../content/polls/queries.ts';
import { questionOf } from '../../content/polls/question.ts';
import { html } from '../../../platform/html.ts';
import type { Content } from '../../../platform/html.ts';
import { hrefOf, linkedText } from '../../model/linked-text.ts';
import { pagesOf } from '../../model/export/pages.ts';
import { batchesOf, collectionOf, linesOf } from '../../model/export/part.ts';
import type { ExportedFile, Source } from '../../model/export/part.ts';
import { imageOf, imageTagOf } from './pictures.ts';

/** Something that the user did. `other_…`: the post that it answers or marks, if the user may see that. */
interface Entry {
  readonly place: string;
  readonly time: number;
  readonly other_handle: string | null;
  readonly other_place: string | null;
}

interface Post extends Entry {
  readonly id: PostId;
  readonly text: string;
  readonly content_warning: string | null;
  readonly sensitive: boolean;
  readonly language: string | null;
  readonly unlisted: boolean;
  readonly closed: boolean;
  readonly media: Picture[] | null;
  readonly edited_at: number | null;
  readonly is_reply: boolean;
  readonly reply_rule: string | null;
  readonly poll: Poll | null;
  readonly tally: Tally | null;
  readonly quoted: [handle: string, place: string] | null;
}

const other = `(${live}.posts other join ${live}.users author on author.id = other.author_id and ${maySee('$1', 'other')})`;
const otherColumns = 'author.handle as other_handle, other.place as other_place';

const ownPosts = `select post.id, post.place, post.created_at::float8 as time, ${otherColumns},
    post.text, post.content_warning, post.sensitive, post.language, post.unlisted, post.closed, post.media::json,
    post.edited_at::float8, post.poll::json, case when post.poll is not null then ${tallyOf('post.id', '$1')} end as tally,
    post.in_reply_to is not null or post.parent_unavailable as is_reply,
    (select rule from ${live}.answer_rules rules where thread_id = post.id order by rules.place desc limit 1) as reply_rule,
    (select array[author.handle, other.place::text] from ${live}.quotes join ${other} on other.id = quotes.quoted_id
      where post.quoted_id is not null and quotes.post_id = post.id) as quoted
  from ${live}.posts post left join ${other} on other.id = post.in_reply_to where post.author_id = $1`;

const marked = (table: string, time = 'mark.reacted_at') => `select mark.place, ${time}::float8 as time, ${otherColumns}
  from ${live}.${table} mark join ${other} on other.id = mark.post_id where mark.user_id = $1`;

const everybody = 'https://www.w3.org/ns/activitystreams#Public';

export async function* posts(source: Source): AsyncGenerator<ExportedFile> {
  const dates = datesOf(source);
  yield* pagesOf(source, 'posts', source.t('Posts'), postsOf(source), (post) => shown(source, post, dates));
  async function* activities(): AsyncGenerator<(Post | Entry)[]> {
    yield* postsOf(source);
    yield* batchesOf<Entry>(source, marked('reposts'));
  }
  yield collectionOf('outbox.json', activities(), (entry) => activityOf(source, entry));
}

/** Only the addresses: what others wrote is theirs to delete. */
export async function* marks(source: Source): AsyncGenerator<ExportedFile> {
  const { t } = source;
  const dates = datesOf(source);
  const read = (...list: Parameters<typeof marked>) => batchesOf<Entry>(source, marked(...list));
  const link = (entry: Entry) => otherUrlOf(source, entry)!;
  const show = (entry: Entry) => html`<a href="${link(entry)}"><bdi>@${entry.other_handle}</bdi> · ${dates.format(entry.time)}</a>`;
  for (const [table, title] of Object.entries({ reposts: t('Reposts'), likes: t('Likes'), bookmarks: t('Bookmarks') }))
    yield* pagesOf(source, table, title, read(table), show);
  yield collectionOf('likes.json', read('likes'), link);
  yield collectionOf('bookmarks.json', read('bookmarks'), link);
  yield collectionOf('featured.json', read('pins', 'other.created_at'), link);
  yield { name: 'bookmarks.csv', content: linesOf(read('bookmarks'), link) };
}

/** The URLs of the replies that the user has hidden, so that they stay hidden when both people's exports are imported. */
export async function findHiddenReplies(source: Source): Promise<string[]> {
  const rows = await source.database.query<{ handle: string; place: string }>({
    text: `select handle, posts.place from ${live}.hidden_answers join ${live}.posts on posts.id = post_id
      join ${live}.users on users.id = author_id where user_id = $1 and hides and not ${isInactive('users.id')} order by posts.place`,
    values: [source.user.id],
  });
  return rows.map(({ handle, place }) => urlOf(source, handle, place));
}

/** Those that were imported keep the time when they were written. */
async function* postsOf(source: Source): AsyncGenerator<Post[]> {
  for await (const rows of batchesOf<Post>(source, ownPosts)) yield rows.map((post) => ({ ...post, time: timeOfPost(post.id, post.time) }));
}

function shown(source: Source, post: Post, dates: Intl.DateTimeFormat): Content {
  const answered = otherUrlOf(source, post);
  return [
    html`<a href="${urlOf(source, source.user.handle, post.place)}">${dates.format(post.time)}</a>`,
    post.closed ? ` · ${source.t('Followers only')}` : null,
    answered && html` · <a href="${answered}">${source.t('An answer to @{handle}', { handle: post.other_handle! })}</a>`,
    post.content_warning && html`<p dir="auto"><strong>${post.content_warning}</strong></p>`,
    html`<p dir="auto">${linkedText(post.text, source.publicUrl)}</p>`,
    post.tally &&
      resultOf(post.poll!, post.tally).options.map(({ text, voteCount }) => html`<p dir="auto">${text}: ${String(voteCount ?? '?')}</p>`),
    post.quoted &&
      html`<p>
        ❝ <a href="${urlOf(source, ...post.quoted)}"><bdi>@${post.quoted[0]}</bdi></a>
      </p>`,
    post.media?.map((picture) => imageTagOf(source, picture)),
  ];
}

function activityOf(source: Source, entry: Post | Entry): object {
  const { publicUrl, user } = source;
  const actor = `${publicUrl}/@${user.handle}`;
  const id = urlOf(source, user.handle, entry.place);
  const followers = `${actor}/followers`;
  const audience =
    'unlisted' in entry && entry.unlisted ? { to: [followers], cc: entry.closed ? [] : [everybody] } : { to: [everybody], cc: [followers] };
  const sent = { published: new Date(entry.time).toISOString(), ...audience };
  const activity = { id: `${id}#activity`, actor, ...sent };
  if (!('text' in entry)) return { type: 'Announce', ...activity, object: otherUrlOf(source, entry) };
  const content = html`<p>${linkedText(entry.text, publicUrl)}</p>`.markup;
  const object = {
    type: 'Note',
    id,
    url: id,
    attributedTo: actor,
    ...sent,
    inReplyTo: otherUrlOf(source, entry),
    // ActivityStreams has no terms for these two. The first marks a reply whose parent is unavailable.
    ...(entry.is_reply && entry.other_place === null && { isReply: true }),
    ...(entry.reply_rule !== null && { whoMayReply: entry.reply_rule }),
    ...(entry.edited_at !== null && { updated: new Date(entry.edited_at).toISOString() }),
    ...(entry.quoted && { quote: urlOf(source, ...entry.quoted) }),
    ...(entry.tally && questionOf(entry.poll!, entry.tally)),
    summary: entry.content_warning,
    sensitive: entry.sensitive,
    content,
    ...(entry.language !== null && { contentMap: { [entry.language]: content } }),
    attachment: entry.media?.flatMap((picture) => imageOf(source, picture) ?? []) ?? [],
    tag: textParts(entry.text).flatMap((part) =>
      part.type === 'mention' || part.type === 'hashtag'
        ? { type: part.type === 'mention' ? 'Mention' : 'Hashtag', name: part.text, href: hrefOf(part, publicUrl) }
        : [],
    ),
  };
  return { type: 'Create', ...activity, object };
}

export const urlOf = ({ publicUrl, logId }: Source, handle: string, place: string) =>
  `${publicUrl}/@${handle}/${numberOf(positionOf(logId, place))}`;
const otherUrlOf = (source: Source, entry: Entry) => entry.other_place && urlOf(source, entry.other_handle!, entry.other_place);
const datesOf = ({ language }: Source) => new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'long', timeZone: 'UTC' });
