import { translatorOf } from '../../../i18n/catalogue.ts';
import { when } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../../network/model/context.ts';
import { matchingFilters } from '../../../network/graph/filters/service/matches.ts';
import type { UserRow } from '../../../network/model/rows/user-row.ts';
import { toMastodonLanguage } from '../languages.ts';
import { toAccount } from './account.ts';
import { toAttachments } from './attachment.ts';
import { toFilterResult } from './filter.ts';
import { toCard } from './card.ts';
import { toPoll } from './poll.ts';
import { formatTime, formatTimeOrNull } from './time.ts';
import { renderText } from './text.ts';
import { attachmentsOf, displayTextOf, postUrl, visibilityOf } from '../../../network/content/posts/presentation.ts';
import { listMentionedUsers, getPostSummary } from '../../../network/content/posts/service/read.ts';
import { getQuote } from '../../../network/content/quotes/service.ts';
import { getPostPositions } from '../../../network/content/posts/service/positions.ts';
import { getRepostTime } from '../../../network/content/reactions/service.ts';
import { canQuote, quotePolicyOf } from '../../../network/content/quotes/policy.ts';
import { toQuoteApproval } from '../quote-policy.ts';
import { writtenAt, type PostRow } from '../../../network/model/rows/post-row.ts';
import { renderQuoteLink, textToHtml } from '../../../network/model/html/text-html.ts';
import { shownPostCounts } from '../../../network/federation/stores/remote-content/counts.ts';
import { toEmojis } from './emoji.ts';
import { loadChannel } from '../../../network/content/channels/service/access.ts';
import { type ChannelRow, channelUrl } from '../../../network/model/values/channel.ts';
import { html } from '../../../platform/html.ts';
import { getShownName } from '../../../network/content/channels/service/shown-name.ts';

/** Serializes a visible post, or the repost in its `entry`. Returns null if the reposter is inactive. Queries are batched across a page. */
export function toStatus(row: PostRow, context: Context): Promise<object | null> {
  return row.entry?.repostedBy ? toRepostStatus(row, context) : toPostStatus(row, context);
}

const english = translatorOf('en');

/** A streamed status is shared between viewers, so a notice in it cannot be in each viewer's language. */
export function statusTextOf(post: Pick<PostRow, 'text' | 'data' | 'media'>): string {
  return displayTextOf(post, english);
}

export async function toPostStatus(post: PostRow, context: Context, isQuoted = false) {
  const { viewerId, clientInfo } = context;
  const { hasHandles, html: plainHtml, tags } = renderText(statusTextOf(post), context);
  const [account, summary, parent, mentioned, filters, poll, quoted, counts, attachments, card, channel] = await Promise.all([
    toAccount(post.author, context),
    getPostSummary(context, post),
    post.inReplyTo && getPostPositions(context, post.inReplyTo),
    hasHandles || post.mentions?.length || post.resolvedNames ? listMentionedUsers(context, post) : [],
    matchingFilters(post, context),
    post.poll ? toPoll(post, context) : null,
    post.quotedId ? toQuote(post, context, isQuoted) : null,
    shownPostCounts(context, post),
    toAttachments(attachmentsOf(post), context),
    toCard(post, context),
    post.channel && loadChannel(context, post.channel.id),
  ]);
  const isQuotable = post.quotePolicy ? await canQuote(context, post) : !post.restrictedTo;
  const viewerState = viewerId && summary;
  const id = context.services.numericIds.format(post.position);
  const mentions = mentioned.length === 0 ? [] : await toMentions(mentioned, context);
  return {
    id,
    created_at: formatTime(writtenAt(post)),
    edited_at: formatTimeOrNull(post.edited?.at),
    account,
    content:
      (mentions.length === 0
        ? plainHtml
        : textToHtml(post.text, clientInfo.publicUrl, { users: mentioned, resolvedNames: post.resolvedNames })) +
      (channel ? renderChannelLink({ ...channel, name: await getShownName(context, channel) }, context) : '') +
      (quoted?.line ?? ''),
    reblog: null,
    in_reply_to_id: parent && context.services.numericIds.format(parent.post),
    in_reply_to_account_id: parent && context.services.numericIds.format(parent.author),
    visibility: visibilityNames[visibilityOf(post)],
    sensitive: post.sensitive,
    spoiler_text: post.contentWarning ?? '',
    language: toMastodonLanguage(post.language),
    uri: post.remote?.uri ?? localUri(post, context),
    url: post.remote?.url ?? `${account.url}/${id}`,
    replies_count: counts.replyCount,
    reblogs_count: counts.repostCount,
    favourites_count: counts.likeCount,
    quotes_count: summary.quotes,
    card,
    poll,
    quote: quoted?.quote ?? null,
    quote_approval: toQuoteApproval(quotePolicyOf(post), isQuotable),
    application: null,
    media_attachments: attachments,
    emojis: toEmojis(post.remote, context),
    mentions,
    tags,
    // These must be omitted rather than null, or apps fail.
    favourited: viewerState?.liked,
    reblogged: viewerState?.reposted,
    bookmarked: viewerState?.bookmarked,
    muted: viewerState?.muted,
    pinned: post.author.id === viewerId ? viewerState?.pinned : undefined,
    filtered: viewerState ? filters.map(toFilterResult) : undefined,
  };
}

export const visibilityNames = { PUBLIC: 'public', UNLISTED: 'unlisted', FOLLOWERS: 'private' } as const;

/** Apps know nothing of channels, but someone who replies must see where their reply will go. An arrow needs no translation. */
function renderChannelLink({ id, name }: ChannelRow, { clientInfo }: Context): string {
  return html`<p>→ <a href="${channelUrl(clientInfo.publicUrl, id)}">${name}</a></p>`.markup;
}

const localUri = ({ id }: PostRow, { clientInfo }: Context): string => `${clientInfo.publicUrl}/objects/${id}`;

/** The fields of a status that has no content of its own. */
export const emptyContent = {
  content: '',
  spoiler_text: '',
  sensitive: false,
  language: null,
  edited_at: null,
  in_reply_to_id: null,
  in_reply_to_account_id: null,
  card: null,
  poll: null,
  quote: null,
  media_attachments: [],
  emojis: [],
  mentions: [],
  tags: [],
};

/** A nested quote is `shallow`, and contains only the quoted post's id. */
async function toQuote(post: PostRow, context: Context, shallow: boolean): Promise<{ readonly quote: object; readonly line?: string }> {
  const { state, post: quoted, isHeld } = (await getQuote(context, post))!;
  if (!quoted) return { quote: { state: isHeld ? 'pending' : state === 'REVOKED' ? 'revoked' : 'deleted', quoted_status: null } };
  const shown = shallow
    ? { quoted_status_id: context.services.numericIds.format(quoted.position) }
    : { quoted_status: await toPostStatus(quoted, context, true) };
  return { quote: { state: 'accepted', ...shown }, line: renderQuoteLink(quoted.remote?.url ?? postUrl(context, quoted)) };
}

export async function toMentions(users: readonly UserRow[], context: Context) {
  const accounts = await Promise.all(users.map((user) => toAccount(user, context)));
  return accounts.map(({ id, username, url, acct }) => ({ id, username, url, acct }));
}

export async function toRepostStatus(row: PostRow, context: Context) {
  const { position, repostedBy } = row.entry!;
  const [reblog, account, repostTime] = await Promise.all([
    toPostStatus(row, context),
    when(context.loaders.shownUser(repostedBy!), (user) => user && toAccount(user, context)),
    getRepostTime(context, repostedBy!, position),
  ]);
  const id = context.services.numericIds.format(position);
  // A subscription event may be ahead of the read model.
  const own = {
    id,
    account,
    created_at: formatTime(repostTime?.at ?? context.services.clock.now()),
    uri: `${localUri(row, context)}?repost=${id}`,
  };
  return account && { ...reblog, ...emptyContent, ...own, reblog, pinned: undefined };
}
