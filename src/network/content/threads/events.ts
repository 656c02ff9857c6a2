import { defineEvent, eventAbout, isId } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';

// A thread is named by its first post.

const answerRules = ['everybody', 'followed', 'mentioned', 'nobody'] as const;
/** Who may answer in a thread, besides who began it. `followed` includes `mentioned`. */
export type AnswerRule = (typeof answerRules)[number];

export const parseAnswerRule = (value: unknown): AnswerRule | undefined => answerRules.find((rule) => rule === value);

type About<Type> = { readonly type: Type; readonly postId: PostId };
export type AnswerRuleChanged = About<'AnswerRuleChanged'> & { readonly rule: AnswerRule };

export const threadEvents = {
  AnswerRuleChanged: defineEvent<AnswerRuleChanged, [PostId, AnswerRule]>({
    version: 1,
    generation: 4,
    personal: [],
    toFields: ({ postId, rule }) => [postId, rule],
    fits: ([postId, rule, ...rest]) => isId(postId) && parseAnswerRule(rule) !== undefined && rest.length === 0,
    fromFields: ([postId, rule]) => ({ type: 'AnswerRuleChanged', postId, rule }),
  }),
  AnswerHidden: eventAbout<About<'AnswerHidden'>>('AnswerHidden', 'postId', 4),
  AnswerUnhidden: eventAbout<About<'AnswerUnhidden'>>('AnswerUnhidden', 'postId', 4),
  ThreadLeft: eventAbout<About<'ThreadLeft'>>('ThreadLeft', 'postId', 4),
  ThreadRejoined: eventAbout<About<'ThreadRejoined'>>('ThreadRejoined', 'postId', 4),
};
