import { afterAll, beforeAll, expect, test } from 'vitest';
import { appAt, type App } from '../../../support/mastodon-app.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let owner: UserClient, author: UserClient;
let app: App;
/** A post of each user, by handle. */
const parents = new Map<string, string>();

type Edge = { readonly node: { readonly text: string } };
const textsOf = (edges: readonly Edge[]) => edges.map(({ node }) => node.text);
const contentsOf = (statuses: readonly { content: string }[]) => statuses.map(({ content }) => content.replaceAll(/<.*?>/g, ''));
const accountId = async (handle: string): Promise<string> => (await app.get(`accounts/lookup?acct=${handle}`)).id;

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true });
  const users = await signUp(system.urls[0], 'owner', 'author', 'member', 'friend', 'stranger');
  [owner, author] = users;
  app = appAt(system.urls[1], owner.token);
  for (const handle of ['author', 'member', 'friend']) await owner.act('follow', `handle: "${handle}"`);
  for (const user of users) parents.set(user.handle, (await user.post('root')).id);
  await replyToEveryone();
});
afterAll(() => system?.stop());

async function replyToEveryone(): Promise<void> {
  for (const [handle, inReplyTo] of parents) await author.post(handle, { inReplyTo });
  await author.post('end');
}

const shown = { none: ['author', 'end'], followed: ['owner', 'author', 'member', 'friend', 'end'], list: ['author', 'member', 'end'] };

test('exclude_replies keeps replies to oneself, and "replies: false" in GraphQL does not', async () => {
  const path = `accounts/${await accountId('author')}/statuses?exclude_replies=true`;
  // With `min_id` the page comes from PostgreSQL, otherwise from memory.
  for (const range of ['', '&min_id=0']) expect(contentsOf(await app.get(path + range))).toEqual(['end', 'author', 'root']);
  const { user } = await owner.ask('{ user(handle: "author") { posts(replies: false) { edges { node { text } } } } }');
  expect(textsOf(user.posts.edges)).toEqual(['end', 'root']);
});

test.each(Object.entries(shown))('a list with replies_policy=%s shows %j', async (policy, texts) => {
  const { id } = await app.post('lists', { title: 'Quay', replies_policy: policy });
  await app.post(`lists/${id}/accounts`, { account_ids: [await accountId('author'), await accountId('member')] });
  expect(await app.put(`lists/${id}`, { title: 'Pier' })).toMatchObject({ title: 'Pier', replies_policy: policy });
  expect(contentsOf(await app.get(`timelines/list/${id}`)).toReversed()).toEqual(['root', 'root', ...texts]);
  expect(await app.refusal('PUT', `lists/${id}`, { title: 'Lost', replies_policy: 'all' })).toMatch(/^422 .*followed, list, none/);
  await app.put(`lists/${id}`, { replies_policy: 'followed' });
  expect(await app.get(`lists/${id}`)).toMatchObject({ title: 'Pier', replies_policy: 'followed' });
});

test('open and resumed subscriptions follow the reply policy as it changes', async () => {
  const { createList } = await owner.ask(
    'mutation { createList(input: { title: "Live", replyPolicy: NONE }) { position list { id replyPolicy } } }',
  );
  expect(createList.list.replyPolicy).toBe('NONE');
  const list = `id: "${createList.list.id}"`;
  for (const handle of ['author', 'member']) await owner.act('addToList', `${list}, handle: "${handle}"`);
  const subscribe = () => owner.listen<Edge>(`listTimeline(${list}, since: "${createList.position}") { node { text } }`);
  const open = subscribe();
  const expected: string[] = [];
  for (const [policy, texts] of Object.entries(shown)) {
    expect(await owner.act('setListReplyPolicy', `${list}, replyPolicy: ${policy.toUpperCase()}`)).toBeUndefined();
    await replyToEveryone();
    expected.push(...texts);
    await eventually(() => open.entries.length >= expected.length, 'the replies');
    expect(textsOf(open.entries)).toEqual(expected);
  }
  await open.stop();
  await owner.act('setListReplyPolicy', `${list}, replyPolicy: NONE`);
  await system.caughtUp();
  const resumed = subscribe();
  await eventually(() => resumed.entries.length >= 6, 'the missed posts');
  expect(textsOf(resumed.entries)).toEqual([...shown.none, ...shown.none, ...shown.none]);
  await resumed.stop();
  expect(await author.act('setListReplyPolicy', `${list}, replyPolicy: LIST`)).toBe('list-not-found');
});

test('a replay, which applies renames and policy changes in one batch, gives the same lists', async () => {
  const lists = () => owner.ask('{ lists { title replyPolicy } }');
  const before = await lists();
  const job = { signal: new AbortController().signal, report: () => undefined };
  expect(JSON.stringify(await system.runOperation({ job: 'replay', arguments: {} }, job))).not.toMatch(/"outcome":"(?!equal)/);
  expect(await lists()).toEqual(before);
});
