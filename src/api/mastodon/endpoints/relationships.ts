import { blocks } from '../../../network/graph/blocks/resolvers.ts';
import { follows } from '../../../network/graph/follows/resolvers.ts';
import { locks } from '../../../network/graph/follow-requests/resolvers.ts';
import { accountOf } from '../entities/account.ts';
import { relationshipOf } from '../entities/relationship.ts';
import { anyUserAt, userIn } from '../ids.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';
import { found, lacking } from '../transport/refusal.ts';
import { write } from '../write.ts';
import type { Mutation } from '../write.ts';

const notFollowing = { following: false, requested: false };
const notFollowed = { followed_by: false, requested_by: false };

export const relationshipRoutes = [
  route('POST accounts/:id/follow', 'write:follows', follow),
  route('POST accounts/:id/unfollow', 'write:follows', change(follows.Mutation.unfollow, notFollowing)),
  route('POST accounts/:id/block', 'write:blocks', change(blocks.Mutation.block, { blocking: true, ...notFollowing, ...notFollowed })),
  route('POST accounts/:id/unblock', 'write:blocks', change(blocks.Mutation.unblock, { blocking: false })),
  route('POST accounts/:id/mute', 'write:mutes', mute),
  route('POST accounts/:id/unmute', 'write:mutes', change(blocks.Mutation.unmute, { muting: false })),
  route('POST accounts/:id/remove_from_followers', 'write:follows', change(locks.Mutation.removeFollower, notFollowed)),
  route(
    'POST follow_requests/:id/authorize',
    'write:follows',
    change(locks.Mutation.acceptFollower, { ...notFollowed, followed_by: true }),
  ),
  route('POST follow_requests/:id/reject', 'write:follows', change(locks.Mutation.refuseFollower, notFollowed)),
];

/** `outcome`: what is said where the read model is late. */
function change(mutation: Mutation<{ handle: string }>, outcome: object, input: object = {}) {
  return async (call: Call) => {
    const user = found(await anyUserAt(call.params.required('id'), call.context));
    const { isLate } = await write(call.context, mutation, { handle: user.handle, ...input });
    return { ...(await relationshipOf(user, call.context)), ...(isLate && outcome) };
  };
}

async function follow(call: Call) {
  const { params, context } = call;
  const user = await userIn(call);
  const [{ locked }, relation] = await Promise.all([accountOf(user, context), context.loaders.relations.load(user.id)]);
  // With a first follow, apps send their defaults. Later a person has asked for it.
  if (relation.follows && (params.flag('reblogs') === false || params.flag('notify') || params.has('languages')))
    throw lacking('settings for a follow: it brings all posts and boosts, without notifications');
  return change(follows.Mutation.follow, locked && !relation.follows ? { requested: true } : { following: true })(call);
}

function mute(call: Call) {
  if (call.params.flag('notifications') === false) throw lacking('mutes that let notifications through: mute those too');
  return change(blocks.Mutation.mute, { muting: true }, { seconds: call.params.count('duration') || null })(call);
}
