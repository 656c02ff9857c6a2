import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { isInteractionPolicy } from './policy.ts';
import { repeatForPost } from '../../model/declarations/withdrawal.ts';

// All of these are appended to the stream of the remote user whose post is replied to or reposted.

export const approvalFields = {
  interaction: field.oneOf(['reply', 'repost']),
  /** The reply, or the reposted post. */
  postId: field.id(parsePostId),
  /** The user who replied or reposted. */
  userId: field.userId,
  /** Where other servers can verify the approval. */
  uri: field.nonEmptyText,
};

export const interactionEvents = {
  InteractionPolicyChanged: defineEvent('InteractionPolicyChanged', {
    generation: 6,
    fields: { postId: field.id(parsePostId), policy: field.matching(isInteractionPolicy) },
    affects: ['subscriptions'],
    ifUndone: repeatForPost('reply rule'),
    ifLost: 'precaution',
    redaction: { placeholder: true },
  }),
  InteractionApproved: defineEvent('InteractionApproved', {
    generation: 6,
    fields: approvalFields,
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  /** The reply `postId` was rejected, and is a post of its own from now on. */
  ReplyDetached: defineEvent('ReplyDetached', {
    generation: 6,
    fields: { postId: field.id(parsePostId) },
    affects: ['cache', 'timelines'],
    ifUndone: repeatForPost('hidden thread post'),
    ifLost: 'precaution',
  }),
};
