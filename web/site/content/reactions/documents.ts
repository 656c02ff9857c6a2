import { person } from '../../model/documents.ts';

// `createPaged` looks for a page within `user`.
const peopleOf = (field: string) => `query ($id: ID!, $first: Int, $after: String) {
  user: post(id: $id) {
    page: ${field}(first: $first, after: $after) { edges { cursor node { ...Person bio followsViewer } } pageInfo { hasNextPage endCursor position } }
  }
} ${person}`;

export const whoReacted = { likeCount: peopleOf('likedBy'), repostCount: peopleOf('repostedBy') };
