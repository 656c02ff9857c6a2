import { followUser, unfollowUser } from '../../../network/graph/follows/service.ts';
import { hasRelationship, userConnection, type ChangeRelationship } from '../../../network/graph/relationships/service.ts';
import { loadUserAt } from '../../../network/model/read-your-writes.ts';
import { defineEndpoint, toPage, type Endpoint } from '../endpoint.ts';
import { unwrap } from '../errors.ts';
import { formatUser, requireAccount, requireSelf, requireUser, userExample, userInput } from '../users.ts';

export const followEndpoints: readonly Endpoint[] = [
  defineEndpoint({
    method: 'GET',
    path: '/follow/:follower_id',
    description: 'Lists the accounts that a user follows, most recently followed first.',
    requiresLogin: false,
    isList: true,
    example: userExample,
    async run(context, { path, page }) {
      const { id } = await requireUser(context, path.follower_id);
      return toPage(await userConnection(context, 'following', id, page), (user) => formatUser(context, user));
    },
  }),
  changeFollow(
    'POST',
    followUser,
    'Follows a user. For a private account, this sends a follow request and the response includes "requested": true.',
  ),
  changeFollow('DELETE', unfollowUser, 'Unfollows a user, or cancels a follow request.'),
];

function changeFollow(method: 'POST' | 'DELETE', change: ChangeRelationship, description: string): Endpoint {
  return defineEndpoint({
    method,
    path: '/follow/:follower_id',
    scope: 'FOLLOWS',
    description,
    requiresLogin: true,
    input: { followee_id: userInput },
    example: userExample,
    async run(context, { path, input, commandId }) {
      await requireSelf(context, path.follower_id);
      const account = await requireAccount(context, input.followee_id);
      const { position } = await unwrap(change(context, { handle: account.id, commandId }));
      const user = await loadUserAt(context, account.id, position);
      const requested = user !== null && (await hasRelationship(context, user.id, 'requested'));
      return { ...formatUser(context, user ?? account), ...(requested && { requested }) };
    },
  });
}
