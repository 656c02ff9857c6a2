import { accept, defineCommand } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId } from '../../model/values/post-id.ts';

// The gateway has looked up the thread. The actor keeps no state, because the tables tolerate duplicate events.

const fields = { threadId: field.id(parsePostId) };

/** Also unmutes the thread, because following it would otherwise have no effect. */
const followThread = defineCommand('FollowThread', {
  format: 10,
  fields,
  fingerprint: ['threadId'],
  conflictKey: ({ threadId }) => threadId,
  decide: ({ threadId }) => accept({ type: 'ThreadRejoined', postId: threadId }, { type: 'ThreadFollowed', threadId }),
});

const unfollowThread = defineCommand('UnfollowThread', {
  format: 10,
  fields,
  fingerprint: ['threadId'],
  conflictKey: ({ threadId }) => threadId,
  decide: ({ threadId }) => accept({ type: 'ThreadUnfollowed', threadId }),
});

export const threadFollowCommands = { initial: {}, rejections: [], commands: [followThread, unfollowThread], handlers: {} } as const;
