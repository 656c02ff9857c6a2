import { limits } from '../../../config/limits.ts';
import { RestPage } from '../endpoint.ts';
import type { Call, Endpoint, GraphqlData, Input } from '../endpoint.ts';
import { peaceEndpoints } from './mutes.ts';
import { findAccount, findUser, ownHandle } from '../users.ts';
import { mediaExample, mediaFields } from '../media.ts';
import { trackerEndpoints } from './trackers.ts';
import { lockEndpoints } from './follow-requests.ts';
import { talkInput, talkOf, threadEndpoints } from './threads.ts';

// THE REST FACE. Every endpoint asks the same questions as a GraphQL client, so both have the same rules, errors and limits.

const user: Input = { description: 'The id or the handle of a user.', required: true, example: 'ada' };
const name: Input = { description: 'The handle: 1 to 30 of a-z, 0-9 and _.', required: true, example: 'ada' };
const password: Input = { description: 'At least 8 characters.', required: true, secret: true, example: 'correct horse' };

const userExample = { user_id: '5f0c2d4e-…', name: 'ada', avatar_url: 'https://example.org/media/47c0…/original' };
const tweetExample = {
  tweet_id: '0196a2…',
  ...userExample,
  tweet: 'Hello, sky',
  created_at: '2026-12-18T17:05:00.000Z',
  media: [mediaExample] as const,
};
const userFields = 'id handle avatar { url }';
const tweetFields = `id text createdAt visibility author { ${userFields} } media { ${mediaFields} }`;
const pageFields = 'pageInfo { hasNextPage endCursor }';

export const endpoints: readonly Endpoint[] = [
  {
    method: 'POST',
    path: '/session',
    description: 'Signs in. The token goes into the header "Authorization: Bearer TOKEN" of all other requests.',
    ignoresKey: true,
    signedIn: false,
    input: { name, password },
    example: { token: 'st_…', expires_at: '2027-01-17T17:05:00.000Z', ...userExample },
    async run({ graphql, input }) {
      const { login } = await graphql(
        `mutation ($input: LoginInput!) { login(input: $input) { token expiresAt user { ${userFields} } userErrors { code message } } }`,
        { input: { handle: input['name'], password: input['password'] } },
      );
      return { token: login.token, expires_at: login.expiresAt, ...userOf(login.user) };
    },
  },
  {
    method: 'DELETE',
    path: '/session',
    description: 'Signs out: the token is refused from then on.',
    ignoresKey: true,
    signedIn: true,
    example: { ended: true },
    async run({ graphql }) {
      await graphql('mutation { logout { userErrors { code message } } }', {});
      return { ended: true };
    },
  },
  {
    method: 'GET',
    path: '/user',
    description: 'Finds a user. Here and elsewhere, "avatar_url" and "header_url" are absent without such a picture.',
    signedIn: false,
    input: { user_id: user },
    example: { ...userExample, display_name: 'Ada Lovelace', bio: '', header_url: 'https://example.org/media/e82a…/original' },
    async run(call) {
      const found = await findUser(call, call.input['user_id']!, `${userFields} name bio header { url }`);
      return { ...userOf(found), display_name: found['name'], bio: found['bio'], header_url: found['header']?.url };
    },
  },
  {
    method: 'POST',
    path: '/user',
    description: 'Opens an account. Sign in with POST /rest/session.',
    signedIn: false,
    input: {
      name,
      password,
      invitation: { description: 'The code of an invitation, where one is needed.', secret: true, example: '7kq2m9x4c1vb8n5t' },
      reason: { description: 'Where accounts need approval. Until then the answer is "application-pending".', example: 'I watch birds.' },
    },
    example: userExample,
    async run({ graphql, input, commandId }) {
      const { register } = await graphql(
        `mutation ($input: RegisterInput!) { register(input: $input) { user { ${userFields} } userErrors { code message } } }`,
        {
          input: {
            handle: input['name'],
            password: input['password'],
            invitation: input['invitation'],
            reason: input['reason'],
            commandId,
          },
        },
      );
      return userOf(register.user);
    },
  },
  {
    method: 'DELETE',
    path: '/user',
    description: 'Deletes your account: within a second it is gone everywhere. The name is never given again.',
    ignoresKey: true,
    signedIn: true,
    input: { password },
    example: { deleted: true },
    async run({ graphql, input, commandId }) {
      await graphql('mutation ($input: DeleteAccountInput!) { deleteAccount(input: $input) { userErrors { code message } } }', {
        input: { password: input['password'], commandId },
      });
      return { deleted: true };
    },
  },
  {
    method: 'GET',
    path: '/follow/:follower_id',
    description: 'Whom a user follows, the latest first.',
    signedIn: false,
    isList: true,
    example: userExample,
    async run(call) {
      const fields = `following(first: $first, after: $after) { edges { node { ${userFields} } } ${pageFields} }`;
      const { following } = await findUser(call, call.path['follower_id']!, fields, pageVariables(call));
      return pageOf(following, userOf);
    },
  },
  follow('POST', 'follow', 'Follows a user. A private account is asked: the answer then has "requested": true.'),
  follow('DELETE', 'unfollow', 'Ends a follow, or a request.'),
  ...lockEndpoints,
  {
    method: 'GET',
    path: '/tweet/:user_id',
    description: 'What a user has written, the latest first.',
    signedIn: false,
    isList: true,
    example: tweetExample,
    async run(call) {
      const fields = `posts(first: $first, after: $after, reposts: false) { edges { node { ${tweetFields} } } ${pageFields} }`;
      const { posts } = await findUser(call, call.path['user_id']!, fields, pageVariables(call));
      return pageOf(posts, tweetOf);
    },
  },
  {
    method: 'POST',
    path: '/tweet/:user_id',
    description: 'Writes something. Tweets for followers come with "visibility". With pictures in "media_ids" it needs no text.',
    signedIn: true,
    input: {
      tweet: {
        description: '1 to 500 characters, unless there are "media_ids". A link counts as at most 23.',
        required: true,
        unless: 'media_ids',
        example: 'Hello, sky',
      },
      media_ids: { description: `Up to ${limits.mediaPerPostMax} ids that POST /media gave.`, isList: true, example: mediaExample.id },
      ...talkInput,
    },
    example: tweetExample,
    async run(call) {
      await ownHandle(call, call.path['user_id']!);
      const { createPost } = await call.graphql(
        `mutation ($input: CreatePostInput!) { createPost(input: $input) { post { ${tweetFields} } userErrors { code message } } }`,
        {
          input: {
            text: call.input['tweet'] ?? '',
            media: call.lists['media_ids']?.map((id) => ({ id })),
            ...talkOf(call),
            commandId: call.commandId,
          },
        },
      );
      return tweetOf(createPost.post);
    },
  },
  {
    method: 'DELETE',
    path: '/tweet/:user_id',
    description: 'Deletes something that one has written.',
    signedIn: true,
    input: { tweet_id: { description: 'The id of the tweet.', required: true, example: '0196a2…' } },
    example: { tweet_id: '0196a2…' },
    async run(call) {
      await ownHandle(call, call.path['user_id']!);
      const { deletePost } = await call.graphql(
        'mutation ($input: DeletePostInput!) { deletePost(input: $input) { deletedId position userErrors { code message } } }',
        { input: { id: call.input['tweet_id'], commandId: call.commandId } },
      );
      await reach(call, deletePost.position);
      return { tweet_id: deletePost.deletedId };
    },
  },
  {
    method: 'GET',
    path: '/feed/:user_id',
    description: 'The latest of all whom one follows, without what one has written.',
    signedIn: true,
    isList: true,
    example: tweetExample,
    async run(call) {
      await ownHandle(call, call.path['user_id']!);
      const { homeTimeline } = await call.graphql(
        `query ($first: Int, $after: String) {
          homeTimeline(first: $first, after: $after, own: false) { edges { node { ${tweetFields} } } ${pageFields} } }`,
        pageVariables(call),
      );
      return pageOf(homeTimeline, tweetOf);
    },
  },
  ...threadEndpoints({ fields: tweetFields, example: tweetExample, of: tweetOf }),
  ...peaceEndpoints,
  ...trackerEndpoints,
];

function follow(method: 'POST' | 'DELETE', mutation: 'follow' | 'unfollow', description: string): Endpoint {
  return {
    method,
    path: '/follow/:follower_id',
    description,
    signedIn: true,
    input: { followee_id: user },
    example: userExample,
    async run(call) {
      await ownHandle(call, call.path['follower_id']!);
      const { id, handle } = await findAccount(call, call.input['followee_id']!);
      // The answer comes once lists and feeds have it.
      const data = await call.graphql(
        `mutation ($input: FollowInput!) { ${mutation}(input: $input) { user { viewerRequested ${userFields} } userErrors { code message } } }`,
        { input: { handle, commandId: call.commandId } },
      );
      return { ...userOf(data[mutation].user ?? { id, handle }), ...(data[mutation].user?.viewerRequested && { requested: true }) };
    },
  };
}

/** Waits until the read models have what was written. The write stands, whatever comes of that. */
async function reach({ graphql }: Call, position: string): Promise<void> {
  await graphql('query ($position: Position) { viewer(atLeast: $position) { id } }', { position }).catch(() => undefined);
}

function pageVariables({ page }: Call): Record<string, unknown> {
  return { first: page.first, after: page.after ?? null };
}

function pageOf({ edges, pageInfo }: GraphqlData, shape: (node: GraphqlData) => object): RestPage {
  const entries = (edges as readonly { node: GraphqlData }[]).map(({ node }) => shape(node));
  return new RestPage(entries, pageInfo.hasNextPage ? pageInfo.endCursor : undefined);
}

function userOf({ id, handle, avatar }: GraphqlData) {
  return { user_id: id as string, name: handle as string, avatar_url: avatar?.url as string | undefined };
}

function tweetOf({ id, text, createdAt, visibility, author, media }: GraphqlData) {
  return {
    tweet_id: id as string,
    ...userOf(author),
    tweet: text as string,
    created_at: createdAt as string,
    media: media as object[],
    ...(visibility === 'FOLLOWERS' && { visibility: 'followers' }),
  };
}
