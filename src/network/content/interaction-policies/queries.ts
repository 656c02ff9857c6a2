import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { createPostLoader } from '../../model/loaders/post-loader.ts';
import type { Interaction, InteractionPolicy, InteractionRule } from './policy.ts';
import { forbiddenInteractions, replyAwaitsApproval, repostNeedsApproval } from './rules.ts';

/** A reply, or a user's repost of a post. */
export interface Interacted {
  readonly interaction: 'reply' | 'repost';
  readonly postId: PostId;
  readonly userId: UserId;
}

export const loadForbidden = createPostLoader<{ readonly forbidden: readonly Interaction[] }>(
  'forbidden-interactions',
  `select ${forbiddenInteractions('wanted.id', '$2::uuid')} as forbidden
  from unnest($1::uuid[]) with ordinality as wanted (id, number) order by wanted.number`,
);

export async function findInteractionPolicy(db: Queryable, postId: PostId): Promise<InteractionPolicy> {
  const text = `select interaction, allowed, on_request as "onRequest" from ${live}.interaction_rules where post_id = $1`;
  const rows = await db.query<InteractionRule & { interaction: Interaction }>({ name: 'interaction-policy', text, values: [postId] });
  return Object.fromEntries(rows.map(({ interaction, ...rule }) => [interaction, rule]));
}

export async function findApprovalUri(db: Queryable, { interaction, postId, userId }: Interacted): Promise<string | undefined> {
  const text = `select uri from ${live}.interaction_approvals where post_id = $1 and user_id = $2 and interaction = $3`;
  return (await db.query<{ uri: string }>({ name: 'interaction-approval', text, values: [postId, userId, interaction] }))[0]?.uri;
}

/** Returns the remote user who has yet to approve an interaction, if there is one. */
export async function findAwaitedApprover(db: Queryable, { interaction, postId, userId }: Interacted): Promise<UserId | undefined> {
  const text =
    interaction === 'reply'
      ? `select parent_author_id as id from ${live}.posts where id = $1 and author_id = $2 and ${replyAwaitsApproval('posts')}`
      : `select author_id as id from ${live}.posts where id = $1 and ${repostNeedsApproval('posts.id', '$2::uuid')}`;
  return (await db.query<{ id: UserId }>({ name: `awaited-approver ${interaction}`, text, values: [postId, userId] }))[0]?.id;
}
