import { blockUser, muteUser, unblockUser, unmuteUser } from '../../../network/graph/blocks/service.ts';
import { acceptFollower, removeFollower } from '../../../network/graph/follow-requests/service.ts';
import { followUser, unfollowUser } from '../../../network/graph/follows/service.ts';
import { setPrivateNote } from '../../../network/graph/private-notes/service.ts';
import type { ChangeRelationship } from '../../../network/graph/relationships/service.ts';
import { toRelationship } from '../entities/relationship.ts';
import { findAnyUserByNumericId, requireUser } from '../ids.ts';
import { route, type Call } from '../route.ts';
import { orNotFound, unsupported } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';
import { pickOptions } from '../../../network/graph/follow-options/commands.ts';
import { getFollowOptions, setFollowOptions } from '../../../network/graph/follow-options/service.ts';

const notFollowing = { following: false, requested: false, notifying: false, showing_reblogs: false };
const notFollowed = { followed_by: false, requested_by: false };

export const relationshipRoutes = [
  route('POST accounts/:id/follow', 'write:follows', follow),
  route('POST accounts/:id/unfollow', 'write:follows', change(unfollowUser, notFollowing)),
  route('POST accounts/:id/block', 'write:blocks', change(blockUser, { blocking: true, ...notFollowing, ...notFollowed })),
  route('POST accounts/:id/unblock', 'write:blocks', change(unblockUser, { blocking: false })),
  route('POST accounts/:id/mute', 'write:mutes', mute),
  route('POST accounts/:id/unmute', 'write:mutes', change(unmuteUser, { muting: false })),
  route('POST accounts/:id/note', 'write:accounts', setNote),
  route('POST accounts/:id/remove_from_followers', 'write:follows', change(removeFollower, notFollowed)),
  route('POST follow_requests/:id/authorize', 'write:follows', change(acceptFollower, { ...notFollowed, followed_by: true })),
  route('POST follow_requests/:id/reject', 'write:follows', change(removeFollower, notFollowed)),
];

/** `outcome` goes into the response if the read model is behind. */
function change(useCase: ChangeRelationship, outcome: object) {
  return async (call: Call) => {
    const user = orNotFound(await findAnyUserByNumericId(call.params.required('id'), call.context));
    const { isLate } = await completeWrite(call.context, useCase(call.context, { handle: user.id }));
    return { ...(await toRelationship(user, call.context)), ...(isLate && outcome) };
  };
}

async function follow(call: Call) {
  const { params, context } = call;
  const user = await requireUser(call);
  const [reblogs, notify] = [params.flag('reblogs'), params.flag('notify')];
  const { locked, follows } = await context.loaders.relations.load(user.id);
  // On a new follow, the languages are just the app's default. On an existing follow, the user chose them and should see an error.
  if (follows && params.has('languages')) throw unsupported('following an account in only some languages');
  const before = await change(followUser, locked && !follows ? { requested: true } : { following: true })(call);
  // Apps send their defaults with every follow. Those need no command.
  const current = (await getFollowOptions(context, user.id)) ?? { notify: false, hideReposts: false };
  const changes = pickOptions({
    notify: notify === !current.notify ? notify : undefined,
    hideReposts: reblogs === current.hideReposts ? !reblogs : undefined,
  });
  if (Object.keys(changes).length > 0) await completeWrite(context, setFollowOptions(context, { handle: user.id, ...changes }));
  return { ...before, notifying: notify ?? current.notify, showing_reblogs: reblogs ?? !current.hideReposts };
}

async function setNote({ params, context }: Call) {
  const user = orNotFound(await findAnyUserByNumericId(params.required('id'), context));
  const { text } = await completeWrite(context, setPrivateNote(context, { handle: user.id, text: params.text('comment') ?? '' }));
  return { ...(await toRelationship(user, context)), note: text };
}

function mute(call: Call) {
  if (call.params.flag('notifications') === false) throw unsupported('muting an account without also muting its notifications');
  const seconds = call.params.count('duration') || null;
  return change((context, input) => muteUser(context, { ...input, seconds }), { muting: true })(call);
}
