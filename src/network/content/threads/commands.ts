import { accept, defineCommand, reject } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import type { PostsState } from '../posts/commands.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { parseReplyRule } from './events.ts';

// The gateway has already looked up the post's thread. These commands need no actor state of their own, because the tables tolerate
// duplicate events.
//
// "Answer" in the names of commands and events means a reply. The names are part of the stored and wire formats.

const rejections = ['not-your-thread', 'post-not-found'] as const;

const changeReplyRule = defineCommand('ChangeAnswerRule', {
  rateLimit: 'own-counter',
  format: 6,
  fields: { postId: field.id(parsePostId), rule: field.parsedBy(parseReplyRule) },
  fingerprint: ['postId', 'rule'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, rule }, state: PostsState) {
    if (state.deletedPosts?.has(postId)) return reject('post-not-found');
    return state.posts?.has(postId) ? accept({ type: 'AnswerRuleChanged', postId, rule }) : reject('not-your-thread');
  },
});

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the inferred return type uses it
function alwaysAccepted<const Type extends string>(type: Type, event: 'AnswerHidden' | 'AnswerUnhidden' | 'ThreadLeft' | 'ThreadRejoined') {
  return defineCommand(type, {
    format: 6,
    fields: { postId: field.id(parsePostId) },
    fingerprint: ['postId'],
    conflictKey: ({ postId }) => postId,
    decide: ({ postId }) => accept({ type: event, postId }),
  });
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
