import { person } from '../data/documents.ts';

const aboutFollower = (field: string) => `mutation ($input: FollowInput!) {
  result: ${field}(input: $input) { user { ...Person followsViewer } viewer { followerCount } userErrors { code message } } } ${person}`;
const aboutLock = (field: string) =>
  `mutation ($input: LockInput) { result: ${field}(input: $input) { viewer { locked followerCount } userErrors { code message } } }`;

export const acceptFollower = aboutFollower('acceptFollower');
export const removeFollower = aboutFollower('removeFollower');
export const lockAccount = aboutLock('lockAccount');
export const unlockAccount = aboutLock('unlockAccount');

export const anyRequest = `{ followRequests(first: 1) { edges { cursor } } }`;
export const requests = `query ($first: Int, $after: String) {
  page: followRequests(first: $first, after: $after) { edges { cursor node { ...Person bio } } pageInfo { hasNextPage endCursor position } }
} ${person}`;
