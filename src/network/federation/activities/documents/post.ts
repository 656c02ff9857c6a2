import assert from 'node:assert/strict';
import type { UserId } from '../../../../events/ids.ts';
import { translatorOf } from '../../../../i18n/catalogue.ts';
import { toIsoTime } from '../../../../platform/iso-time.ts';
import { readVersions } from '../../../content/edits/versions.ts';
import { findTallies } from '../../../content/polls/queries.ts';
import { toQuestion } from '../../../content/polls/question.ts';
import { displayTextOf, postUrl } from '../../../content/posts/presentation.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import type { Context } from '../../../model/context.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { writtenAt, type PostRow } from '../../../model/rows/post-row.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { canViewPost } from '../../../visibility/sql.ts';
import { findObjectUri } from '../../stores/objects/queries.ts';
import type { Document } from '../../protocol/document.ts';
import { objectUri } from '../../protocol/local-uris.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { writeContent } from './content.ts';
import { quotePolicyOf } from '../../../content/quotes/policy.ts';
import { writeGroupAudience } from './group-audience.ts';
import { writeReplies } from './replies.ts';
import { writeQuote } from './quote.ts';
import { uriOfUser } from '../../server/local-users.ts';
import { writeQuotePolicy, type Audience } from '../../protocol/vocabulary/audience.ts';
import { findApprovalUri } from '../../../content/interaction-policies/queries.ts';
import { writeInteractionPolicy } from '../../protocol/vocabulary/interaction-policy.ts';
import { writeReplyRule } from './reply-policy.ts';
import { isCustomAudience } from '../../../model/values/audience.ts';

/** Writes a local post. The result is the same for every reader, so the caller must check who may see it. Its `data` never leaves. */
export async function writePost(services: FederatingServices, post: PostRow): Promise<Document> {
  assert(!isCustomAudience(post.restrictedTo), 'a post with a custom audience must not reach other servers');
  const { origin } = services.federation;
  const context = contextFor(services, post.author.id);
  const [audience, addressees, inReplyTo, { language }] = await Promise.all([
    audienceOf(services, post),
    findAddressees(context, post),
    post.inReplyTo ? findObjectUri(services, post.inReplyTo) : undefined,
    services.about.read(),
  ]);
  const note = await writeContent(services, { ...post, text: displayTextOf(post, translatorOf(language)), audience, addressees });
  const [tally] = post.poll ? await findTallies(services.database, null, [post.id]) : [];
  const quote = post.quotedId && (await writeQuote(services, post.id, post.quotedId));
  const author = uriOfUser(origin, post.author);
  const policy = {
    reply: await writeReplyRule(services, post),
    ...(audience === 'followers' && { repost: { automatic: [author], manual: [] } }),
  };
  const reply = { interaction: 'reply', postId: post.id, userId: post.author.id } as const;
  // A migration's update is not shown as an edit here, but other servers keep the earlier text unless the new one has a date.
  const updatedAt = post.edited && (post.edited.at ?? (await readVersions(services, post.id, 1))[0]?.createdAt);
  const content = note.content + (quote?.html ?? '');
  return {
    ...note,
    ...quote?.properties,
    content,
    interactionPolicy: { ...writeInteractionPolicy(policy), ...writeQuotePolicy(quotePolicyOf(post), author) },
    approvedBy: post.inReplyTo ? await findApprovalUri(services.database, reply) : undefined,
    id: objectUri(origin, post.id),
    url: postUrl(context, post),
    published: toIsoTime(writtenAt(post)),
    updated: updatedAt == null ? undefined : toIsoTime(updatedAt),
    // A reply to a post that is kept local must still look like a reply, so it names a parent that does not exist.
    inReplyTo: post.inReplyTo ? (inReplyTo ?? `${objectUri(origin, post.id)}/parent`) : undefined,
    ...(audience !== 'followers' && { replies: writeReplies(origin, post.id), ...(await writeGroupAudience(services, post, note)) }),
    ...(post.language && { contentMap: { [post.language]: content } }),
    ...(post.poll && tally && toQuestion(post.poll, tally)),
  };
}

/** A post that visitors cannot see, such as one of a limited account, is followers-only elsewhere. */
export async function audienceOf(services: FederatingServices, post: PostRow): Promise<Audience> {
  if (post.restrictedTo || (await contextFor(services, null).loaders.posts.load(post.id)) === null) return 'followers';
  return post.unlisted ? 'unlisted' : 'public';
}

/** The users who are replied to, mentioned or part of the thread, if they may see the post. */
export async function findAddressees({ services, loaders }: Context, { id }: PostRow): Promise<UserRow[]> {
  const rows = await services.database.query<{ id: UserId }>({
    name: 'federated-addressees',
    text: `select addressee.id from ${live}.posts, lateral (
        select parent_author_id as id
        union select users.id from ${live}.mentions join ${live}.users using (user_key) where post_id = posts.id
        union select unnest(participants::uuid[]) from ${live}.reply_addressees where post_id = posts.id) addressee
      where posts.id = $1 and addressee.id <> author_id and ${canViewPost('addressee.id')} and not ${hasChosen('addressee.id', 'localOnly')} order by 1`,
    values: [id],
  });
  return (await Promise.all(rows.map((row) => loaders.users.load(row.id)))).filter((user) => user !== null);
}
