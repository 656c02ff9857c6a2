import { viewerOf } from '../../../gateway/context.ts';
import { acceptFollower, removeFollower, setAccountLocked } from '../../../network/graph/follow-requests/service.ts';
import { hasRelationship, ownUserConnection, type ChangeRelationship } from '../../../network/graph/relationships/service.ts';
import { loadUserAt, waitForAtLeast } from '../../../network/model/read-your-writes.ts';
import { defineEndpoint, toPage, type Endpoint } from '../endpoint.ts';
import { unwrap } from '../errors.ts';
import { requireAccount, userInput } from '../users.ts';

export const followRequestEndpoints: readonly Endpoint[] = [
  changeLock('POST', 'Makes your account private. New followers need your approval, and your posts are followers-only by default.'),
  changeLock('DELETE', 'Makes your account public, and accepts all pending follow requests.'),
  defineEndpoint({
    method: 'GET',
    path: '/follow_requests',
    description: 'Lists pending requests to follow you, newest first.',
    requiresLogin: true,
    isList: true,
    example: { user_id: '5f0c2d4e-…', name: 'ada' },
    async run(context, { page }) {
      return toPage(await ownUserConnection(context, 'requests', page), ({ id, handle }) => ({ user_id: id, name: handle }));
    },
  }),
  changeFollower('POST', acceptFollower, 'Accepts a follow request.'),
  changeFollower('DELETE', removeFollower, 'Rejects a follow request, or removes a follower.'),
];

function changeLock(method: 'POST' | 'DELETE', description: string): Endpoint {
  const locked = method === 'POST';
  return defineEndpoint({
    method,
    path: '/lock',
    scope: 'PROFILE',
    description,
    requiresLogin: true,
    example: { locked },
    async run(context, { commandId }) {
      const { position } = await unwrap(setAccountLocked(context, { locked, commandId }));
      await waitForAtLeast(context, ['network'], position);
      return { locked: await context.loaders.shownRelation(viewerOf(context), 'locked') };
    },
  });
}

function changeFollower(method: 'POST' | 'DELETE', change: ChangeRelationship, description: string): Endpoint {
  return defineEndpoint({
    method,
    path: '/followers',
    scope: 'FOLLOWS',
    description,
    requiresLogin: true,
    input: { user_id: userInput },
    example: { follows: method === 'POST' },
    async run(context, { input, commandId }) {
      const { id } = await requireAccount(context, input.user_id);
      const { position } = await unwrap(change(context, { handle: id, commandId }));
      const user = await loadUserAt(context, id, position);
      return { follows: user !== null && (await hasRelationship(context, id, 'followedBy')) };
    },
  });
}
