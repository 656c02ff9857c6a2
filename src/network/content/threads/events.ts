import { defineEvent, defineIdEvent, isId } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';

// A thread's id is the id of its first post. "Answer" in the stored event names means a reply.

const replyRules = ['everybody', 'followed', 'mentioned', 'nobody'] as const;
/** Who can reply in a thread, besides the user who started it. `followed` includes `mentioned`. */
export type ReplyRule = (typeof replyRules)[number];

export const parseReplyRule = (value: unknown): ReplyRule | undefined => replyRules.find((rule) => rule === value);

type PostEvent<Type> = { readonly type: Type; readonly postId: PostId };
export type AnswerRuleChanged = PostEvent<'AnswerRuleChanged'> & { readonly rule: ReplyRule };

export const threadEvents = {
  AnswerRuleChanged: defineEvent<AnswerRuleChanged, [PostId, ReplyRule]>({
    version: 1,
    generation: 4,
    personal: [],
    toFields: ({ postId, rule }) => [postId, rule],
    fits: ([postId, rule, ...rest]) => isId(postId) && parseReplyRule(rule) !== undefined && rest.length === 0,
    fromFields: ([postId, rule]) => ({ type: 'AnswerRuleChanged', postId, rule }),
  }),
  AnswerHidden: defineIdEvent<PostEvent<'AnswerHidden'>>('AnswerHidden', 'postId', 4, { placeholder: true }),
  AnswerUnhidden: defineIdEvent<PostEvent<'AnswerUnhidden'>>('AnswerUnhidden', 'postId', 4, { placeholder: true }),
  ThreadLeft: defineIdEvent<PostEvent<'ThreadLeft'>>('ThreadLeft', 'postId', 4, { placeholder: true }),
  ThreadRejoined: defineIdEvent<PostEvent<'ThreadRejoined'>>('ThreadRejoined', 'postId', 4, { placeholder: true }),
};
