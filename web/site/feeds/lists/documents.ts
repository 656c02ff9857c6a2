import { groupedTimeline, liveTimeline, person } from '../../model/documents.ts';

// Asking for the list waits until the change can be read.
const aboutList = (field: string, input: string) =>
  `mutation ($input: ${input}!) { result: ${field}(input: $input) { list { id title } userErrors { code message } } }`;
const aboutTag = (field: string) =>
  `mutation ($input: FollowTagInput!) { result: ${field}(input: $input) { userErrors { code message } } }`;

export const createList = aboutList('createList', 'CreateListInput');
export const renameList = aboutList('renameList', 'RenameListInput');
export const setListReplyPolicy = aboutList('setListReplyPolicy', 'SetListReplyPolicyInput');
export const deleteList = aboutList('deleteList', 'DeleteListInput');
export const addToList = aboutList('addToList', 'ListMemberInput');
export const removeFromList = aboutList('removeFromList', 'ListMemberInput');
export const followTag = aboutTag('followTag');
export const unfollowTag = aboutTag('unfollowTag');

export const allChosen = `{ lists { id title memberCount } followedTags }`;
export const oneList = `query ($id: ID!) { list(id: $id) { id title memberCount } }`;
export const replyPolicyOfList = `query ($id: ID!) { list(id: $id) { replyPolicy } }`;
export const listsWith = `query ($handle: String!) { lists { id title memberCount } having: lists(with: $handle) { id } }`;
export const followsTag = `query ($tag: String!) { followsTag(tag: $tag) }`;
export const members = `query ($id: ID!, $first: Int, $after: String) {
  user: list(id: $id) {
    page: members(first: $first, after: $after) { edges { cursor node { ...Person } } pageInfo { hasNextPage endCursor position } }
  }
} ${person}`;
export const posts = groupedTimeline('listTimeline', { variables: '$id: ID!', inputs: 'id: $id' });
export const newPosts = liveTimeline('listTimeline', '$id: ID!', 'id: $id');
