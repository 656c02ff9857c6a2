import { readModelTable } from '../../model/declarations/table.ts';

/** The rules of each `InteractionPolicy`. Most posts have none. */
export const interactionRules = readModelTable({
  name: 'interaction_rules',
  columns: {
    post_id: 'uuid not null',
    interaction: 'text collate "C" not null',
    place: 'bigint not null',
    author_id: 'uuid not null',
    allowed: 'text[] not null',
    on_request: 'text[] not null',
  },
  key: ['post_id', 'interaction'],
  indexes: { interaction_rules_by_author: '(author_id)' },
  addedBy: {
    InteractionPolicyChanged: ({ postId, policy }, { user }) =>
      Object.entries(policy).map(([interaction, { allowed, onRequest }]) => ({
        post_id: postId,
        interaction,
        author_id: user,
        allowed: allowed.join(' '),
        on_request: onRequest.join(' '),
      })),
  },
  removedBy: { InteractionPolicyChanged: ({ postId }) => ({ post_id: postId }), PostDeleted: ({ postId }) => ({ post_id: postId }) },
  onPostRemoval: { by: 'post_id' },
  onAccountDeletion: { deleteBy: ['author_id'] },
});

export const interactionApprovals = readModelTable({
  name: 'interaction_approvals',
  columns: {
    post_id: 'uuid not null',
    user_id: 'uuid not null',
    interaction: 'text collate "C" not null',
    place: 'bigint not null',
    approver_id: 'uuid not null',
    uri: 'text not null',
  },
  key: ['post_id', 'user_id', 'interaction'],
  indexes: { interaction_approvals_by_user: '(user_id)', interaction_approvals_by_approver: '(approver_id)' },
  addedBy: {
    InteractionApproved: ({ interaction, postId, userId, uri }, { user }) => ({
      post_id: postId,
      user_id: userId,
      interaction,
      approver_id: user,
      uri,
    }),
  },
  removedBy: {
    PostDeleted: ({ postId }) => ({ post_id: postId }),
    RepostUndone: ({ postId }, { user }) => ({ post_id: postId, user_id: user, interaction: 'repost' }),
  },
  onAccountDeletion: { deleteBy: ['user_id', 'approver_id'] },
});
