import { RestPage } from '../endpoint.ts';
import type { Endpoint, GraphqlData } from '../endpoint.ts';
import { findAccount } from '../users.ts';

export const lockEndpoints: readonly Endpoint[] = [
  changeLock('POST', 'lockAccount', 'Makes your account private: a follow is a request, and tweets are for followers by default.'),
  changeLock('DELETE', 'unlockAccount', 'Ends that, and accepts all who wait.'),
  {
    method: 'GET',
    path: '/follow_requests',
    description: 'Who waits to follow you, the latest first.',
    signedIn: true,
    isList: true,
    example: { user_id: '5f0c2d4e-…', name: 'ada' },
    async run({ graphql, page }) {
      const { followRequests } = await graphql(
        'query ($first: Int, $after: String) { followRequests(first: $first, after: $after) { edges { node { id handle } } pageInfo { hasNextPage endCursor } } }',
        page,
      );
      const { edges, pageInfo } = followRequests;
      const entries = (edges as GraphqlData[]).map(({ node }) => ({ user_id: node.id, name: node.handle }));
      return new RestPage(entries, pageInfo.hasNextPage ? pageInfo.endCursor : undefined);
    },
  },
  changeFollower('POST', 'acceptFollower', 'Accepts a request.'),
  changeFollower('DELETE', 'removeFollower', 'Refuses a request, or removes a follower.'),
];

function changeLock(method: 'POST' | 'DELETE', mutation: string, description: string): Endpoint {
  const document = `mutation ($input: LockInput) { done: ${mutation}(input: $input) { viewer { locked } userErrors { code message } } }`;
  return {
    method,
    path: '/lock',
    description,
    signedIn: true,
    example: { locked: method === 'POST' },
    run: async ({ graphql, commandId }) => (await graphql(document, { input: { commandId } }))['done'].viewer,
  };
}

function changeFollower(method: 'POST' | 'DELETE', mutation: string, description: string): Endpoint {
  const document = `mutation ($input: FollowInput!) { done: ${mutation}(input: $input) { user { followsViewer } userErrors { code message } } }`;
  return {
    method,
    path: '/followers',
    description,
    signedIn: true,
    input: { user_id: { description: 'The id or the handle of a user.', required: true, example: 'ada' } },
    example: { follows: method === 'POST' },
    async run(call) {
      const { handle } = await findAccount(call, call.input['user_id']!);
      const { done } = await call.graphql(document, { input: { handle, commandId: call.commandId } });
      return { follows: done.user?.followsViewer ?? false };
    },
  };
}
