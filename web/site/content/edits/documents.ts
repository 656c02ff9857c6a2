import { content, post } from '../../model/documents.ts';

export const postToEdit = `query ($id: ID!) {
  post(id: $id) { id text contentWarning language media { id previewUrl description } poll { options { text } ended endsAt } }
}`;

export const quoteCountOfPost = `query ($id: ID!) { post(id: $id) { quoteCount } }`;

export const versionsOfPost = `query ($id: ID!) {
  post(id: $id) { edits { text contentWarning language createdAt removedMediaCount pollOptions media { previewUrl description } } }
}`;

// `createPaged` looks for a page within `user`.
export const quotesOfPost = `query ($id: ID!, $first: Int, $after: String) {
  user: post(id: $id) { page: quotes(first: $first, after: $after) { edges { cursor node { ...Post } } pageInfo { hasNextPage endCursor position } } }
} ${post}`;

export const postChanges = `subscription ($ids: [ID!]) { post: postChanges(ids: $ids) { id ${content} } }`;

const change = (field: string, input: string) =>
  `mutation ($input: ${input}!) { result: ${field}(input: $input) { post { id ${content} } userErrors { code message } } }`;

export const changes = {
  edit: change('editPost', 'EditPostInput'),
  vote: change('vote', 'VoteInput'),
  revoke: change('revokeQuote', 'RevokeQuoteInput'),
};
