import { getMuteExpiry } from '../../../network/graph/blocks/service.ts';
import type { Context } from '../../../network/model/context.ts';
import type { UserRow } from '../../../network/model/user-row.ts';
import { accountOf } from './account.ts';
import { timeOrNull } from './time.ts';

export async function relationshipOf(user: UserRow, context: Context) {
  const [{ id }, relation, mutedUntil] = await Promise.all([
    accountOf(user, context),
    context.loaders.relations.load(user.id),
    getMuteExpiry(context, user.id),
  ]);
  return {
    id,
    following: relation.follows,
    showing_reblogs: relation.follows,
    notifying: false,
    languages: null,
    followed_by: relation.followedBy,
    blocking: relation.blocks,
    // As in GraphQL, nobody is told of being blocked.
    blocked_by: false,
    muting: relation.mutes,
    muting_notifications: relation.mutes,
    muting_expires_at: timeOrNull(mutedUntil),
    requested: relation.requested,
    requested_by: relation.requestedBy,
    domain_blocking: false,
    endorsed: false,
    note: '',
  };
}
