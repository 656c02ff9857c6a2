import { beforeAll, describe, expect, test } from 'vitest';
import { gql, gqlResponse } from '../support/graphql-client.ts';
import { useProduct, type Customer } from '../support/product.ts';
import { serverKey } from '../support/server-api.ts';
import { userClient, type CreatedPost, type UserClient } from '../support/user-client.ts';

// A request without optional arguments gets everything that its caller may read, and nothing more.

const product = useProduct({ backendOnly: 'false' });

let author: Customer, member: Customer, outsider: Customer, former: Customer, banned: Customer;
let open: string, closed: string, since: string;
let secret: CreatedPost;

async function createChannel(access: string): Promise<string> {
  const document = `mutation { createChannel(input: { name: "${access}", access: ${access} }) { channel { id } } }`;
  return (await product.server.request(document)).createChannel.channel.id;
}

async function setRole(id: string, user: Customer, role: string): Promise<void> {
  await product.server.request(`mutation { setChannelRole(input: { id: "${id}", user: "${user.id}", role: ${role} }) { position } }`);
}

beforeAll(async () => {
  const { customer } = product;
  [author, member, outsider, former, banned] = await Promise.all([customer(), customer(), customer(), customer(), customer()]);
  [open, closed] = [await createChannel('OPEN'), await createChannel('INVITATION')];
  await setRole(open, author, 'MEMBER');
  for (const user of [author, member, former]) await setRole(closed, user, 'MEMBER');
  for (const user of [member, outsider, former, banned]) await user.act('follow', `handle: "${author.handle}"`);
  since = (await author.ask('{ publicTimeline { pageInfo { position } } }')).publicTimeline.pageInfo.position;
  secret = await author.post('private oars #rowing', { channel: closed });
  await author.post('open oars #rowing', { channel: open });
  await author.post('public oars #rowing');
  await setRole(closed, former, 'NONE');
  await setRole(open, banned, 'BANNED');
  await product.system.caughtUp();
});

const firstWords = (texts: readonly { readonly node: { readonly text: string } }[]) => texts.map(({ node }) => node.text.split(' ')[0]);
const page = '{ edges { node { ... on Post { text } } } }';

const [everything, outsideView] = [
  ['public', 'open', 'private'],
  ['public', 'open'],
];

type Caller<Client> = [name: string, client: () => Client, expected: string[]];

const callers: Caller<UserClient>[] = [
  ['a visitor', () => userClient(product.url, 'visitor'), outsideView],
  ['the server key', () => userClient(product.url, 'server', serverKey), outsideView],
  ['a follower outside the channels', () => outsider, outsideView],
  ['a former member', () => former, outsideView],
  ['a user whom the open channel has banned', () => banned, ['public']],
  ['a member', () => member, everything],
];

describe.each<Caller<Pick<UserClient, 'ask'>>>([
  ...callers,
  ['the server key for a follower', () => ({ ask: (document) => outsider.viaServer.request(document) }), outsideView],
  ['the server key for a member', () => ({ ask: (document) => member.viaServer.request(document) }), everything],
])('%s', (_, caller, expected) => {
  test.each(['', 'includeChannels: null'])('finds the same posts in search, a hashtag timeline and a profile (%j)', async (argument) => {
    const { search, hashtagTimeline, user } = await caller().ask(`{
      search(type: POSTS, text: "oar" ${argument}) ${page} hashtagTimeline(tag: "rowing" ${argument}) ${page}
      user(handle: "${author.handle}") { posts(first: 9 ${argument}) ${page} } }`);
    expect([search, hashtagTimeline, user.posts].map(({ edges }) => firstWords(edges))).toEqual([expected, expected, expected]);
  });
});

type Edge = { readonly cursor: string; readonly node: { readonly text: string } };
const listenTo = (caller: UserClient, field: string) => caller.listen<Edge>(`${field}) { cursor node { text } }`).entries;

test.each(callers)('%s gets the same from the subscriptions to a hashtag and to a profile', async (_, caller, expected) => {
  for (const field of ['hashtagTimeline(tag: "rowing"', `userTimeline(handle: "${author.handle}"`]) {
    const entries = listenTo(caller(), `${field} since: "${since}"`);
    await expect.poll(() => firstWords(entries)).toEqual(expected.toReversed());
  }
});

test('the subscription to a profile resumes after the cursor of a post in a channel, and can omit channels', async () => {
  const profile = `userTimeline(handle: "${author.handle}"`;
  const all = listenTo(member, `${profile} since: "${since}"`);
  await expect.poll(() => all.length).toBe(3);
  const resumed = listenTo(member, `${profile} after: "${all[0]!.cursor}"`);
  const without = listenTo(member, `${profile} since: "${since}" includeChannels: false`);
  await expect.poll(() => [resumed, without].map(firstWords)).toEqual([['open', 'public'], ['public']]);
});

test.each(['rest', 'mastodon', 'page'] as const)("a profile that cannot name a post's channel has no such posts: %s", async (api) => {
  const get = async (path: string) => (await fetch(product.url + path, { headers: { authorization: `Bearer ${author.token}` } })).text();
  const { id } = JSON.parse(await get(`/api/v1/accounts/lookup?acct=${author.handle}`));
  const paths = { rest: `/rest/tweet/${author.id}`, mastodon: `/api/v1/accounts/${id}/statuses`, page: `/@${author.handle}` };
  expect(new Set((await get(paths[api])).match(/\w+(?= oars)/g))).toEqual(new Set(['public']));
});

describe('the visibility CHANNEL', () => {
  const create = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id } } }';

  test('labels a post in any channel, and a reply can repeat it', async () => {
    const reply = await member.post('Reply', { inReplyTo: secret.id, visibility: secret.visibility });
    const inOpen = await author.post('Open', { channel: open, visibility: 'CHANNEL' });
    expect([secret, reply, inOpen].map(({ visibility }) => visibility)).toEqual(['CHANNEL', 'CHANNEL', 'CHANNEL']);
    expect(await gql(product.url, `{ post(id: "${reply.id}") { id } }`)).toEqual({ post: null });
  });

  test('is refused outside a channel, so that the post is not published', async () => {
    const parent = await outsider.post('Hello');
    for (const more of [{}, { inReplyTo: parent.id }, { quote: parent.id }]) {
      const { errors } = await gqlResponse(product.url, create, { input: { text: 'Hush', visibility: 'CHANNEL', ...more } }, member.token);
      expect(errors).toMatchObject([{ message: expect.stringContaining('needs "channel"'), extensions: { code: 'BAD_USER_INPUT' } }]);
    }
  });

  test('can be sent back with the changes to a scheduled post, but moves none into a channel', async () => {
    const at = new Date(Date.now() + 3_600_000).toISOString();
    const fields = '{ scheduledPost { id visibility } }';
    async function resend(input: string) {
      const { id } = (await member.ask(`mutation { schedulePost(scheduledAt: "${at}", input: { ${input} }) ${fields} }`)).schedulePost
        .scheduledPost;
      return member.ask(`mutation { updateScheduledPost(input: { id: "${id}", text: "New", visibility: CHANNEL }) ${fields} }`);
    }
    expect(await resend(`text: "Later", channel: "${closed}"`)).toMatchObject({
      updateScheduledPost: { scheduledPost: { visibility: 'CHANNEL' } },
    });
    await expect(resend('text: "Later"')).rejects.toThrow('cannot move into a channel');
  });
});
