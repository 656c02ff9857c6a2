import { person } from '../../model/documents.ts';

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

export const revokeHiddenQuotes = 'mutation ($id: ID!) { result: revokeHiddenQuotes(id: $id) { userErrors { code message } } }';

const suspended = '{ handle followsViewer requestedViewer viewerFollows viewerRequested viewerBlocks viewerMutes }';
export const suspendedAccount = `query ($handle: String!) { account: suspendedAccount(idOrHandle: $handle) ${suspended} }`;
export const suspendedAccounts = `query ($among: SuspendedRelation!, $first: Int, $after: String) {
  accounts: suspendedAccounts(among: $among, first: $first, after: $after) ${suspended} }`;

const aboutSuspended = (field: string, input: string) =>
  `mutation ($input: ${input}!) { result: ${field}(input: $input) { viewer { followerCount followingCount } userErrors { code message } } }`;
export const suspendedActions = {
  remove: aboutSuspended('removeFollower', 'FollowInput'),
  unfollow: aboutSuspended('unfollow', 'FollowInput'),
  mute: aboutSuspended('mute', 'MuteInput'),
  unmute: aboutSuspended('unmute', 'MuteInput'),
  block: aboutSuspended('block', 'BlockInput'),
  unblock: aboutSuspended('unblock', 'BlockInput'),
};
