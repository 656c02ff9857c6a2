// The GraphQL operations of a load test, with the fields that a web client would request.

const post = 'id text author { handle }';
const entries = `edges { cursor node { ${post} createdAt likeCount repostCount replyCount } repostedBy { handle } } pageInfo { hasNextPage endCursor }`;
const errors = 'position userErrors { code message }';

export const mutations = {
  register: `mutation ($input: RegisterInput!) { register(input: $input) { token ${errors} } }`,
  createPost: `mutation ($input: CreatePostInput!) { createPost(input: $input) { post { ${post} } ${errors} } }`,
  like: `mutation ($input: LikeInput!) { like(input: $input) { ${errors} } }`,
  repost: `mutation ($input: RepostInput!) { repost(input: $input) { ${errors} } }`,
  follow: `mutation ($input: FollowInput!) { follow(input: $input) { ${errors} } }`,
};
export type Mutation = keyof typeof mutations;

export const login = 'mutation ($input: LoginInput!) { login(input: $input) { token position userErrors { code message } } }';

export const queries = {
  home: `query ($first: Int!) { homeTimeline(first: $first) { ${entries} } }`,
  profile: `query ($handle: String!) { user(handle: $handle) { name bio followerCount followingCount posts(first: 20) { ${entries} } } }`,
  thread: `query ($id: ID!) { post(id: $id) { ${post} linesBelow(first: 50) { post { ${post} } } } }`,
};

export const homeSubscription = `subscription ($after: String, $since: Position) {
  homeTimeline(after: $after, since: $since) { cursor node { id text createdAt author { handle } } repostedBy { handle } } }`;
