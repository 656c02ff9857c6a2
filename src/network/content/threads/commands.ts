import { accept, parsed, reject } from '../../../actors/decider.ts';
import type { CommandEntry } from '../../../actors/decider.ts';
import type { PostsState } from '../posts/commands.ts';
import { parsePostId } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';
import { parseReplyRule } from './events.ts';
import type { ReplyRule } from './events.ts';

// Where a post stands in its thread was looked up by the gateway. Actors remember nothing of this: the tables do not mind what is said twice.

type About<Type> = { readonly type: Type; readonly postId: PostId };

const rejections = ['not-your-thread', 'post-not-found'] as const;
type Entry<Command extends { readonly type: string }> = CommandEntry<Command, PostsState, (typeof rejections)[number]>;

const changeReplyRule: Entry<About<'ChangeAnswerRule'> & { readonly rule: ReplyRule }> = {
  type: 'ChangeAnswerRule',
  rateLimit: 'own-counter',
  format: 6,
  parse(body) {
    const [postId, rule] = [parsed(body['postId'], parsePostId), parseReplyRule(body['rule'])];
    return postId && rule && { type: 'ChangeAnswerRule', postId, rule };
  },
  fingerprintFields: ({ postId, rule }) => [postId, rule],
  conflictKey: ({ postId }) => postId,
  decide({ postId, rule }, state) {
    if (state.deletedPosts?.has(postId)) return reject('post-not-found');
    return state.posts?.has(postId) ? accept({ type: 'AnswerRuleChanged', postId, rule }) : reject('not-your-thread');
  },
};

function recording<const Type extends string>(
  type: Type,
  event: 'AnswerHidden' | 'AnswerUnhidden' | 'ThreadLeft' | 'ThreadRejoined',
): Entry<About<Type>> {
  return {
    type,
    format: 6,
    parse(body) {
      const postId = parsed(body['postId'], parsePostId);
      return postId && { type, postId };
    },
    fingerprintFields: ({ postId }) => [postId],
    conflictKey: ({ postId }) => postId,
    decide: ({ postId }) => accept({ type: event, postId }),
  };
}

export const threadCommands = {
  initial: {},
  rejections,
  commands: [
    changeReplyRule,
    { ...recording('HideAnswer', 'AnswerHidden'), rateLimit: 'own-counter' },
    recording('UnhideAnswer', 'AnswerUnhidden'),
    { ...recording('LeaveThread', 'ThreadLeft'), rateLimit: 'own-counter' },
    recording('RejoinThread', 'ThreadRejoined'),
  ],
  changes: {},
} as const;
