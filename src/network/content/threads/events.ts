import { defineEvent, eventAbout, isId } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';

// A thread is named by its first post.

const replyRules = ['everybody', 'followed', 'mentioned', 'nobody'] as const;
/** Who may answer in a thread, besides who began it. `followed` includes `mentioned`. */
export type ReplyRule = (typeof replyRules)[number];

export const parseReplyRule = (value: unknown): ReplyRule | undefined => replyRules.find((rule) => rule === value);

type About<Type> = { readonly type: Type; readonly postId: PostId };
export type AnswerRuleChanged = About<'AnswerRuleChanged'> & { readonly rule: ReplyRule };

export const threadEvents = {
  AnswerRuleChanged: defineEvent<AnswerRuleChanged, [PostId, ReplyRule]>({
    version: 1,
    generation: 4,
    personal: [],
    toFields: ({ postId, rule }) => [postId, rule],
    fits: ([postId, rule, ...rest]) => isId(postId) && parseReplyRule(rule) !== undefined && rest.length === 0,
    fromFields: ([postId, rule]) => ({ type: 'AnswerRuleChanged', postId, rule }),
  }),
  AnswerHidden: eventAbout<About<'AnswerHidden'>>('AnswerHidden', 'postId', 4),
  AnswerUnhidden: eventAbout<About<'AnswerUnhidden'>>('AnswerUnhidden', 'postId', 4),
  ThreadLeft: eventAbout<About<'ThreadLeft'>>('ThreadLeft', 'postId', 4),
  ThreadRejoined: eventAbout<About<'ThreadRejoined'>>('ThreadRejoined', 'postId', 4),
};
