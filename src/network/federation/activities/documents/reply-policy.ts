import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { ReplyRule } from '../../../content/threads/events.ts';
import { threadOf } from '../../../content/threads/rules.ts';
import { findLocalOnly } from '../../../identity/privacy/queries.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { publicCollection, type Document } from '../../protocol/document.ts';
import { objectUri } from '../../protocol/local-uris.ts';
import { uriOfUser } from '../../server/local-users.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import type { StatedRule } from '../../protocol/vocabulary/interaction-policy.ts';
import { hiddenWith } from './missing.ts';
import { isInLockedThread } from '../../../content/thread-locks/queries.ts';

interface ThreadRule {
  readonly rule: ReplyRule;
  readonly starter: UserId;
  /** The users whom the first post mentions, unless that would reveal them to other readers than its own. */
  readonly mentioned: readonly UserId[];
}

/** Returns undefined if the post's thread has never had reply controls. */
export async function findThreadRule(db: Queryable, postId: PostId): Promise<ThreadRule | undefined> {
  const text = `select rule, starter, array(
      select users.id::text from ${live}.posts join ${live}.mentions on post_id = posts.id join ${live}.users using (user_key)
      where posts.id = thread_id and (posts.id = $1::uuid or not closed) order by number) as mentioned
    from ${live}.answer_rules where thread_id = ${threadOf('$1::uuid')} order by place desc limit 1`;
  return (await db.query<ThreadRule>({ name: 'federated-thread-rule', text, values: [postId] }))[0];
}

/** The reply controls of a post's thread. Returns undefined if everyone can reply. */
export async function writeReplyRule(services: FederatingServices, post: PostRow): Promise<StatedRule | undefined> {
  const [found, isLocked] = await Promise.all([findThreadRule(services.database, post.id), isInLockedThread(services.database, post.id)]);
  // This is how a policy says "nobody".
  if (isLocked) return { automatic: [uriOfUser(services.federation.origin, post.author)], manual: [] };
  if (found === undefined || found.rule === 'everybody') return undefined;
  const { rule, starter, mentioned } = found;
  const ids = [starter, ...(rule === 'nobody' ? [] : mentioned)];
  const [{ users }, localOnly] = [contextFor(services, null).loaders, await findLocalOnly(services.database, ids)];
  const named = await Promise.all(ids.filter((id) => !localOnly.has(id)).map((id) => users.load(id)));
  const automatic = [post.author, ...named].flatMap((user) => (user ? uriOfUser(services.federation.origin, user) : []));
  if (rule !== 'followed') return { automatic: [...new Set(automatic)], manual: [] };
  // A rule can name only the collections of the post's own author. Anyone may ask instead, and is answered at once.
  return post.author.id === starter
    ? { automatic: [...new Set(automatic), `${automatic[0]!}/following`], manual: [] }
    : { automatic: [...new Set(automatic)], manual: [publicCollection] };
}

/** The Accept of a remote reply to a local post. GoToSocial fetches it before it shows a reply that needed approval. */
export async function getReplyApproval(services: FederatingServices, id: string): Promise<Document | 'hidden' | undefined> {
  const { origin } = services.federation;
  const text = `select uri, in_reply_to as "parentId", parent_author_id as "approverId"
    from ${live}.posts join ${live}.remote_objects using (id) where id = $1 and in_reply_to is not null`;
  const [reply] = await services.database.query<{ uri: string; parentId: PostId; approverId: UserId }>({
    text,
    values: [parsePostId(id) ?? null],
  });
  const parent = reply && (await contextFor(services, reply.approverId).loaders.posts.load(reply.parentId));
  if (!parent) return hiddenWith(services.database, reply?.parentId);
  if (parent.remote || (await isLocalOnly(services, parent.author.id))) return undefined;
  if ((await findThreadRule(services.database, parent.id)) === undefined) return undefined;
  return {
    id: `${origin}/reply-approvals/${id}`,
    type: 'Accept',
    actor: uriOfUser(origin, parent.author),
    object: reply.uri,
    target: objectUri(origin, parent.id),
  };
}
