import { siteHomeQuery } from './site-operations.generated.ts';

// The GraphQL requests of a typical client. Starling and the baselines receive the same ones.

const createPostDocument =
  'mutation ($text: String!) { createPost(input: { text: $text }) { commandId position userErrors { code message } } }';
const createAndReadPostDocument =
  'mutation ($text: String!) { createPost(input: { text: $text }) { post { id text createdAt author { handle name } } position userErrors { code message } } }';
const postFields = 'id text createdAt author { id handle name }';
const pageFields = `edges { cursor node { ${postFields} } } pageInfo { hasNextPage endCursor position }`;

export const request = (query: string, variables: object = {}) => JSON.stringify({ query, variables });

export const createPost = (text: string) => request(createPostDocument, { text });
export const createChannelPost = (text: string, channel: string) =>
  request(
    'mutation ($text: String!, $channel: ID) { createPost(input: { text: $text, channel: $channel }) { commandId position userErrors { code message } } }',
    { text, channel },
  );

export const createAndReadPost = (text: string) => request(createAndReadPostDocument, { text });
export const homeTimeline = request(`query { homeTimeline(first: 20) { ${pageFields} } }`);
export const siteHome = request(siteHomeQuery, { first: 20 });
export const publicTimeline = request(`query { publicTimeline(first: 20) { ${pageFields} } }`);
export const searchPosts = (text: string) =>
  request(
    `query ($text: String!) { search(text: $text, type: POSTS, first: 20) { edges { cursor node { ... on Post { ${postFields} } } } } }`,
    {
      text: text.slice(0, 200),
    },
  );
export const userTimeline = (handle: string) =>
  request(`query ($handle: String!) { user(handle: $handle) { handle posts(first: 20) { ${pageFields} } } }`, { handle });
export const follow = (handle: string) =>
  request('mutation ($handle: String!) { follow(input: { handle: $handle }) { position userErrors { code message } } }', { handle });
export const unfollow = (handle: string) =>
  request('mutation ($handle: String!) { unfollow(input: { handle: $handle }) { position userErrors { code message } } }', { handle });

/** Substrings that identify a successful response. */
export const expected = {
  mutation: '"userErrors":[]',
  homeTimeline: '{"data":{"homeTimeline":{"edges":[',
  siteHome: '{"data":{"page":{"edges":[',
  publicTimeline: '{"data":{"publicTimeline":{"edges":[',
  searchPosts: '{"data":{"search":{"edges":[',
  userTimeline: '"posts":{"edges":[',
} as const;
