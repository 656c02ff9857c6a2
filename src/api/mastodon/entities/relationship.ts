import { getMuteExpiry } from '../../../network/graph/blocks/service.ts';
import { getPrivateNote } from '../../../network/graph/private-notes/service.ts';
import type { Context } from '../../../network/model/context.ts';
import type { UserRow } from '../../../network/model/rows/user-row.ts';
import { hasScope } from '../transport/access.ts';
import { toAccount } from './account.ts';
import { formatTimeOrNull } from './time.ts';
import { getFollowOptions } from '../../../network/graph/follow-options/service.ts';
import { hasBlockedDomain } from '../../../network/graph/domain-blocks/service.ts';

export async function toRelationship(user: UserRow, context: Context) {
  // Writes also respond with a relationship, which must not reveal the note to a write-only token.
  const canReadNote = context.session !== null && hasScope(context.session, 'read:follows');
  const [{ id }, relation, options, mutedUntil, blocksDomain, note] = await Promise.all([
    toAccount(user, context),
    context.loaders.relations.load(user.id),
    getFollowOptions(context, user.id),
    getMuteExpiry(context, user.id),
    hasBlockedDomain(context, user),
    canReadNote ? getPrivateNote(context, user.id) : null,
  ]);
  return {
    id,
    following: relation.follows,
    showing_reblogs: options !== null && !options.hideReposts,
    notifying: options?.notify ?? false,
    languages: null,
    followed_by: relation.followedBy,
    blocking: relation.blocks,
    // As in GraphQL, users cannot see who has blocked them.
    blocked_by: false,
    muting: relation.mutes,
    muting_notifications: relation.mutes,
    muting_expires_at: formatTimeOrNull(mutedUntil),
    requested: relation.requested,
    requested_by: relation.requestedBy,
    domain_blocking: blocksDomain,
    endorsed: false,
    note: note ?? '',
  };
}
