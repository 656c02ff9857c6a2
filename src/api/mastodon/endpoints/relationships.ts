import { blockUser, muteUser, unblockUser, unmuteUser } from '../../../network/graph/blocks/service.ts';
import { acceptFollower, removeFollower } from '../../../network/graph/follow-requests/service.ts';
import { followUser, unfollowUser } from '../../../network/graph/follows/service.ts';
import { setPrivateNote } from '../../../network/graph/private-notes/service.ts';
import type { ChangeRelationship } from '../../../network/graph/relationships/service.ts';
import { toAccount } from '../entities/account.ts';
import { toRelationship } from '../entities/relationship.ts';
import { findAnyUserByNumericId, requireUser } from '../ids.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';
import { orNotFound, unsupported } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';

const notFollowing = { following: false, requested: false };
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
    const { isLate } = await completeWrite(call.context, useCase(call.context, { handle: user.handle }));
    return { ...(await toRelationship(user, call.context)), ...(isLate && outcome) };
  };
}

async function follow(call: Call) {
  const { params, context } = call;
  const user = await requireUser(call);
  const [{ locked }, relation] = await Promise.all([toAccount(user, context), context.loaders.relations.load(user.id)]);
  // On a new follow, these options are just the app's defaults. On an existing follow, the user chose them and should see an error.
  if (relation.follows && (params.flag('reblogs') === false || params.flag('notify') || params.has('languages')))
    throw unsupported('per-follow settings. Following an account shows all its posts and boosts, without notifications');
  return change(followUser, locked && !relation.follows ? { requested: true } : { following: true })(call);
}

async function setNote({ params, context }: Call) {
  const user = orNotFound(await findAnyUserByNumericId(params.required('id'), context));
  const { text } = await completeWrite(context, setPrivateNote(context, { handle: user.handle, text: params.text('comment') ?? '' }));
  return { ...(await toRelationship(user, context)), note: text };
}

function mute(call: Call) {
  if (call.params.flag('notifications') === false) throw unsupported('muting an account without also muting its notifications');
  const seconds = call.params.count('duration') || null;
  return change((context, input) => muteUser(context, { ...input, seconds }), { muting: true })(call);
}
