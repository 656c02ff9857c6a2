import { fastify } from 'fastify';
import { graphql, parse } from 'graphql';
import { createRestAPIClient } from 'masto';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { guardFields } from '../../../../src/api/access/fields.ts';
import { guardRoutes } from '../../../../src/api/access/routes.ts';
import { createSchema } from '../../../../src/gateway/graphql/schema.ts';
import {
  accountStatusQuery,
  appealMutation,
  deleteSuspendedAccountMutation,
} from '../../../../web/site/moderation/account-status/operations.generated.ts';
import { gql, gqlResponse } from '../../../support/graphql-client.ts';
import { download } from '../../../support/images.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, useModeratedSite } from '../../../support/moderated-site.ts';
import { newApp } from '../../../support/oauth-app.ts';
import { serverKey } from '../../../support/server-api.ts';
import { userClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';

const { site, join, decide } = useModeratedSite({ secondGateway: true, serverKeys: serverKey });
const mutation = 'mutation ($enabled: Boolean!) { setMembersOnly(enabled: $enabled) { __typename } }';
const timeline = '{ publicTimeline { pageInfo { position } } }';

async function setMembersOnly(enabled: boolean): Promise<void> {
  await site.root.ask(mutation, { enabled });
  await eventually(() => site.system.services.membersOnly.isOn === enabled, 'the other gateway has the setting');
}

async function statusOf(path: string, token?: string): Promise<number> {
  return (await download(new URL(path, site.system.urls[0]).href, { headers: token ? { authorization: `Bearer ${token}` } : {} })).status;
}

beforeEach(() => setMembersOnly(true));

test('only operators change the setting', { tags: 'journey' }, async () => {
  const { errors } = await gqlResponse(site.system.urls[0], mutation, { enabled: false }, site.mod.token);
  expect(errors).toMatchObject([{ extensions: { code: 'FORBIDDEN' } }]);
  expect(await site.system.runOperation({ job: 'members-only', arguments: {} }, quietOperation)).toEqual({
    membersOnly: true,
    registration: 'OPEN',
  });
});

test("a visitor's subscription on another gateway ends before the next post, and a member's continues", { tags: 'journey' }, async () => {
  await setMembersOnly(false);
  const { position } = (await site.root.ask(timeline)).publicTimeline.pageInfo;
  const listen = (token?: string) =>
    userClient(site.system.urls[1], '', token).listen(`publicTimeline(since: "${position}") { node { text author { handle } } }`);
  const [visitor, member] = [listen(), listen(site.mod.token)];
  await site.root.post('before');
  await eventually(() => visitor.entries.length === 1, 'the visitor is subscribed');
  await site.root.ask(mutation, { enabled: true });
  await site.root.post('after');
  await eventually(() => member.entries.length === 2 && visitor.failure, 'the switch takes effect');
  expect(visitor.entries).toHaveLength(1);
  expect(visitor.failure).toMatchObject([{ extensions: { messageId: 'error.membersOnly' } }]);
});

test('public media URLs stop working, and apps get signed ones in spite of warm caches', async () => {
  await setMembersOnly(false);
  const ada = await join();
  const { id } = await ada.post('photo', { media: [{ id: (await ada.upload()).id }] });
  await ada.act('updateProfile', `avatar: "${(await ada.upload('avatar')).id}" header: "${(await ada.upload('header')).id}"`);
  const masto = createRestAPIClient({ url: site.system.urls[0], accessToken: ada.token });
  const latest = async () => (await masto.v1.timelines.home.list())[0]!;
  async function urls(): Promise<string[]> {
    const { account, mediaAttachments } = await latest();
    return [account.avatar, account.header, mediaAttachments[0]!.url!];
  }
  const before = [...(await urls()), ...(await urls())];
  await setMembersOnly(true);
  for (const url of before) expect(await statusOf(url)).toBe(404);
  const signed = await urls();
  for (const url of signed)
    expect(await download(url)).toMatchObject({ status: 200, headers: { 'cache-control': expect.stringMatching(/^private/) } });
  expect((await ada.ask(`{ post(id: "${id}") { media { url } } }`)).post.media).toEqual([{ url: signed[2] }]);
  expect(await statusOf(before[0] + new URL(signed[1]!).search)).toBe(404);

  const redraft = await masto.v1.statuses.$select((await latest()).id).remove();
  expect([await statusOf(signed[2]!), await statusOf(redraft.mediaAttachments[0]!.url!)]).toEqual([404, 200]);
  await setMembersOnly(false);
  expect([await statusOf(before[0]!), await statusOf(signed[0]!)]).toEqual([200, 200]);
});

test('an app can discover the site and log in, but reads nothing with a token of its own', async () => {
  const [url] = site.system.urls;
  const masto = createRestAPIClient({ url });
  expect(await masto.v2.instance.fetch()).toMatchObject({
    contact: { account: null },
    configuration: { timelinesAccess: { liveFeeds: { local: 'authenticated' } } },
  });
  const app = await masto.v1.apps.create({ clientName: 'App', redirectUris: 'urn:ietf:wg:oauth:2.0:oob', scopes: 'read' });
  const body = new URLSearchParams({ grant_type: 'client_credentials', client_id: app.clientId!, client_secret: app.clientSecret! });
  const { access_token: appToken } = (await (await fetch(`${url}/oauth/token`, { method: 'POST', body })).json()) as Record<string, string>;
  expect(await statusOf('/api/v1/apps/verify_credentials', appToken)).toBe(200);
  for (const path of ['/api/v1/timelines/public', '/users/root', '/rest/user?user_id=root'])
    expect(await statusOf(path, appToken)).toBe(401);

  const token = await (await newApp(url, 'read')).logIn((await join()).token);
  expect(await statusOf(`/api/v1/timelines/public?access_token=${token}`)).toBe(200);
  expect(await statusOf(`/rest/user?user_id=root&access_token=${token}`)).toBe(401);
  expect(await statusOf('/rest/user?user_id=root', serverKey)).toBe(200);
});

test('a suspended user can appeal, but cannot read', async () => {
  const [[url], ada] = [site.system.urls, await join()];
  await decide(site.root, ada, 'SUSPEND', `postId: "${(await ada.post('mine')).id}"`);
  await expect.poll(() => statusOf('/api/v1/timelines/public', ada.token)).toBe(401);
  const { login } = await gql(
    url,
    `mutation { login(input: { handle: "${ada.handle}", password: "${password}" }) { token pass user { id } } }`,
  );
  expect(login).toMatchObject({ token: null, user: null });
  expect(await statusOf('/rest/user?user_id=root', login.pass)).toBe(401);
  const [entry] = (await gql(url, `{ standing(pass: "${login.pass}") { history { decisionId post { text } } } }`)).standing.history;
  expect(entry.post).toEqual({ text: 'mine' });
  expect(await userClient(url, '').act('appeal', `pass: "${login.pass}" decisionId: "${entry.decisionId}" words: "Sorry"`)).toBeUndefined();
});

test('an applicant is not a member', async () => {
  await site.system.setRegistration('APPROVAL');
  onTestFinished(async () => void (await site.system.setRegistration('OPEN')));
  for (const [name, more] of [
    ['register', 'reason: "Hi"'],
    ['login', ''],
  ]) {
    const document = `mutation { it: ${name}(input: { handle: "applicant" password: "${password}" ${more} }) { token user { id } userErrors { code } } }`;
    expect((await gql(site.system.urls[0], document)).it).toEqual({
      token: null,
      user: null,
      userErrors: [{ code: 'application-pending' }],
    });
  }
});

test('pages do not reveal who is a member, and crawlers are turned away', async () => {
  const read = async (path: string) => (await fetch(site.system.urls[0] + path)).text();
  expect(await read('/@root')).toBe(await read('/@nobody'));
  expect(await read('/about')).toContain('noindex');
  expect(await read('/robots.txt')).toBe('User-agent: *\nDisallow: /\n');
});

test('new operations, nested objects and routes are closed without any declaration', async () => {
  const { services } = site.system;
  const typeDefs = 'type Query { about: About, added: String } type About { name: String, news: News } type News { text: String }';
  const resolvers = [{ Query: { about: () => ({ name: 'Club', news: { text: 'secret' } }), added: () => 'secret' } }];
  const schema = createSchema(guardFields({ typeDefs: parse(typeDefs), resolvers }, false));
  const { data } = await graphql({ schema, source: '{ added about { name news { text } } }', contextValue: { services, viewerId: null } });
  expect(data).toEqual({ added: null, about: { name: 'Club', news: null } });

  const app = fastify();
  onTestFinished(() => app.close());
  guardRoutes(app, services, () => ({ address: '', publicUrl: '' }));
  app.get('/added', () => 'secret');
  expect((await app.inject('/added')).body).toContain('members only');
  expect((await app.inject({ url: '/added', headers: { authorization: `Bearer ${site.mod.token}` } })).body).toBe('secret');
});

test('a suspended member reads the reason, appeals and deletes their account', async () => {
  const ada = await join();
  await decide(site.mod, ada, 'SUSPEND');
  const ask = (document: string, variables = {}) => gql(site.system.urls[0], document, variables);
  const { pass } = (await ask(`mutation { login(input: { handle: "${ada.handle}", password: "${password}" }) { pass } }`)).login;
  const { standing } = await ask(accountStatusQuery, { pass });
  expect(standing).toMatchObject({ suspended: true, history: [{ words: 'Please stop.', channel: null }] });
  const input = { decisionId: standing.history[0].decisionId, words: 'It was not.', pass };
  expect((await ask(appealMutation, { input })).result.userErrors).toEqual([]);
  expect((await ask(deleteSuspendedAccountMutation, { input: { pass } })).result.userErrors).toEqual([]);
});

test('the only operator cannot delete their account', async () => {
  expect(await site.root.act('deleteAccount', `password: "${password}"`)).toBe('only-operator');
});
