import { accept, parseString, reject, type CommandDefinition } from '../../../actors/decider.ts';
import type { PostsState } from '../posts/commands.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';
import { parseReplyRule, type ReplyRule } from './events.ts';

// The gateway has already looked up the post's thread. These commands need no actor state of their own, because the tables tolerate
// duplicate events.
//
// "Answer" in the names of commands and events means a reply. The names are part of the stored and wire formats.

type PostCommand<Type> = { readonly type: Type; readonly postId: PostId };

const rejections = ['not-your-thread', 'post-not-found'] as const;
type ThreadCommandDefinition<Command extends { readonly type: string }> = CommandDefinition<
  Command,
  PostsState,
  (typeof rejections)[number]
>;

const changeReplyRule: ThreadCommandDefinition<PostCommand<'ChangeAnswerRule'> & { readonly rule: ReplyRule }> = {
  type: 'ChangeAnswerRule',
  rateLimit: 'own-counter',
  format: 6,
  parse(body) {
    const [postId, rule] = [parseString(body['postId'], parsePostId), parseReplyRule(body['rule'])];
    return postId && rule && { type: 'ChangeAnswerRule', postId, rule };
  },
  fingerprintFields: ({ postId, rule }) => [postId, rule],
  conflictKey: ({ postId }) => postId,
  decide({ postId, rule }, state) {
    if (state.deletedPosts?.has(postId)) return reject('post-not-found');
    return state.posts?.has(postId) ? accept({ type: 'AnswerRuleChanged', postId, rule }) : reject('not-your-thread');
  },
};

function alwaysAccepted<const Type extends string>(
  type: Type,
  event: 'AnswerHidden' | 'AnswerUnhidden' | 'ThreadLeft' | 'ThreadRejoined',
): ThreadCommandDefinition<PostCommand<Type>> {
  return {
    type,
    format: 6,
    parse(body) {
      const postId = parseString(body['postId'], parsePostId);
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
    { ...alwaysAccepted('HideAnswer', 'AnswerHidden'), rateLimit: 'own-counter' },
    alwaysAccepted('UnhideAnswer', 'AnswerUnhidden'),
    { ...alwaysAccepted('LeaveThread', 'ThreadLeft'), rateLimit: 'own-counter' },
    alwaysAccepted('RejoinThread', 'ThreadRejoined'),
  ],
  handlers: {},
} as const;
