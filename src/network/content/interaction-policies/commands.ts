import { accept, defineCommand } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import type { PostsState } from '../posts/commands.ts';
import { approvalFields } from './events.ts';
import { isInteractionPolicy } from './policy.ts';

// The gateway has already checked that an interaction concerns one of the user's posts. The tables tolerate duplicate events.

const setInteractionPolicy = defineCommand('SetInteractionPolicy', {
  format: 8,
  fields: { postId: field.id(parsePostId), policy: field.matching(isInteractionPolicy) },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId, policy }, { posts }: PostsState) =>
    posts?.has(postId) ? accept({ type: 'InteractionPolicyChanged', postId, policy }) : accept(),
});

const approveInteraction = defineCommand('ApproveInteraction', {
  format: 8,
  fields: approvalFields,
  fingerprint: ['interaction', 'postId', 'userId'],
  conflictKey: ({ postId }) => postId,
  decide: ({ interaction, postId, userId, uri }) => accept({ type: 'InteractionApproved', interaction, postId, userId, uri }),
});

const detachReply = defineCommand('DetachReply', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { postId: field.id(parsePostId) },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId }) => accept({ type: 'ReplyDetached', postId }),
});

export const interactionCommands = {
  initial: {},
  rejections: [],
  commands: [setInteractionPolicy, approveInteraction, detachReply],
  handlers: {},
} as const;
