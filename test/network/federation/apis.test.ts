import { join } from 'node:path';
import { createRestAPIClient, createStreamingAPIClient, type mastodon } from 'masto';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { getEvents } from '../../support/event-feed.ts';
import { mentioning, startScriptedPeer, type Json, type ScriptedPeer, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { appAt } from '../../support/mastodon-app.ts';
import { newApp, requestAsApp, untilSubscribed } from '../../support/oauth-app.ts';
import { serverKey } from '../../support/server-api.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { signUp, userClient, type UserClient } from '../../support/user-client.ts';
import { readZip } from '../../support/zip.ts';
import { postPage } from '../../../src/api/pages/post.ts';
import { profilePage } from '../../../src/api/pages/profile.ts';
import { contextFor } from '../../../src/network/federation/server/services.ts';
import type { OperationName } from '../../../src/operations/control/protocol.ts';
import { eventually } from '../../support/wait-for.ts';
import { readPost } from '../../support/federation/reads.ts';
import type { PageContent } from '../../../src/api/pages/site-page.ts';

const published = '2020-02-03T00:00:00.000Z';

let peer: ScriptedPeer;
let system: FederatedSystem;
let ada: UserClient;
let bob: ScriptedUser;
let accessToken: string;
let masto: mastodon.rest.Client;

const emojiTag = (): Json => ({ type: 'Emoji', name: ':owl:', icon: { url: `${peer.origin}/owl.png` } });
const mentioningAda = (): Json => mentioning(`${system.origin}/users/ada`);
/** Unlike `masto`, this validates the response against Mastodon's schema. */
const get = async (path: string, token = accessToken) => (await requestAsApp(system.origin, `GET /api/${path}`, token)).body;
const run = (job: OperationName, args: Json) =>
  system.runOperation({ job, arguments: args }, { signal: new AbortController().signal, report: () => undefined });

beforeAll(async () => {
  peer = await startScriptedPeer();
  system = await startFederatedSystem([peer.origin], { serverKeys: serverKey });
  [ada] = await signUp(system.origin, 'ada');
  await run('set-operator', { handle: 'ada' });
  accessToken = await (await newApp(system.origin)).logIn(ada.token!);
  masto = createRestAPIClient({ url: system.origin, accessToken });
  bob = peer.user('bob.b', { name: 'Bob :owl:', summary: 'Friend of @ada', url: `${peer.origin}/@bob`, published, tag: [emojiTag()] });
  await bob.send(system, 'Follow', `${system.origin}/users/ada`);
  await system.settled();
});

afterAll(async () => {
  await system?.stop();
  peer?.stop();
});

/** Delivers a post that mentions Ada, and returns it as GraphQL shows it. */
async function receive(content: string, more: Json = {}, author = bob): Promise<Json> {
  const note = author.note(content, { ...mentioningAda(), ...more });
  await author.send(system, 'Create', note);
  await system.caughtUp();
  const { id, url } = (await ada.ask(`{ resolve(text: "${note['id']}") { post { id url } } }`)).resolve.post;
  return { id, url, uri: note['id'], number: url.split('/').at(-1) };
}

describe('a remote user', () => {
  test('has their own origin, date and lock in GraphQL', async () => {
    const query = `{ about { federates } viewer { remote { uri } } user(handle: "@${bob.handle}") { locked createdAt remote { uri emojis { shortcode url } } } }`;
    expect(await ada.ask(query)).toEqual({
      about: { federates: true },
      viewer: { remote: null },
      user: {
        locked: false,
        createdAt: published,
        remote: { uri: bob.uri, emojis: [{ shortcode: 'owl', url: expect.stringContaining(`${system.origin}/media/`) }] },
      },
    });
  });

  test('is a Mastodon account whose bio mentions nobody here', async () => {
    expect(await get(`v1/accounts/lookup?acct=${bob.handle}`)).toMatchObject({
      username: 'bob.b',
      acct: bob.handle,
      uri: bob.uri,
      url: `${peer.origin}/@bob`,
      locked: false,
      created_at: published,
      note: '<p>Friend of @ada</p>',
      emojis: [{ shortcode: 'owl' }],
    });
  });

  test('is neither a sign-up nor a member', async () => {
    const handlesOf = async (types: string) => (await getEvents(system.origin, { types })).map(({ data }: Json) => data.handle);
    expect(await handlesOf('user.created')).toEqual(['ada']);
    expect(await handlesOf('user.discovered')).toEqual([bob.handle]);
    expect(await handlesOf('user.created,user.discovered')).toEqual(['ada', bob.handle]);
    expect((await get('v1/instance')).stats.user_count).toBe(1);
    expect(await run('list-users', {})).toMatchObject({ total: 1 });
  });

  test('gets no session, link or role through GraphQL', async () => {
    const [visitor, server] = [userClient(system.origin, ''), userClient(system.origin, '', serverKey)];
    const handle = `handle: "${bob.handle}"`;
    const credentials = `${handle}, password: "correct horse battery"`;
    expect({
      register: await visitor.act('register', credentials),
      login: await visitor.act('login', credentials),
      ensure: await server.act('ensureUser', `${handle}, externalId: "1"`),
      link: await server.act('linkUser', `${handle}, externalId: "1"`),
      reset: await ada.act('giveResetLink', credentials),
      role: await ada.act('setModerator', `${handle}, moderator: true`),
    }).toEqual({
      register: 'handle-invalid',
      login: 'wrong-credentials',
      ensure: 'handle-invalid',
      link: 'user-not-found',
      reset: 'remote-account',
      role: 'remote-account',
    });
  });

  test.each(['create-user', 'password', 'reset-link', 'set-operator', 'export-user'] as const)('is refused by the job %s', async (job) => {
    await expect(run(job, { handle: bob.handle })).rejects.toMatchObject({ code: 'HANDLE_INVALID' });
  });

  test('cannot be the author of an import', async () => {
    await expect(run('import', { author: bob.handle })).rejects.toMatchObject({ code: 'HANDLE_INVALID' });
  });

  test('can be moderated from the command line', async () => {
    const zoe = peer.user('zoë', { id: `${peer.origin}/users/zoe` });
    const { id, url } = await receive('Spam', {}, zoe);
    expect(await ada.ask(`{ postByUrl(url: "${encodeURI(url)}") { id } }`)).toEqual({ postByUrl: { id } });
    await run('delete-post', { id: encodeURI(url) });
    await system.caughtUp();
    expect(await ada.ask(`{ post(id: "${id}") { id } }`)).toEqual({ post: null });
    for (const job of ['suspend-user', 'restore-user', 'delete-user'] as const)
      expect(await run(job, { handle: `@${zoe.handle}` })).toMatchObject({ handle: zoe.handle });
  });
});

describe('a remote post', () => {
  test('names its origin in the Mastodon API and the event feed', async () => {
    const url = `${peer.origin}/@bob/1`;
    const { id, uri, number } = await receive('&lt;b&gt; :owl:', { url, published, tag: [...mentioningAda()['tag'], emojiTag()] });
    expect(await get(`v1/statuses/${number}`)).toMatchObject({
      uri,
      url,
      created_at: published,
      content: '<p>&lt;b&gt; :owl:</p>',
      mentions: [{ acct: 'ada' }],
      emojis: [{ shortcode: 'owl' }],
    });
    expect((await masto.v1.statuses.$select(number).reblog()).uri).toContain(system.origin);
    expect((await getEvents(system.origin, { types: 'post.created' })).at(-1)!.data).toMatchObject({
      postId: id,
      remoteUri: uri,
      createdAt: published,
    });
  });

  test('can have a poll without an end', async () => {
    const { id, number } = await receive('Tea?', { type: 'Question', oneOf: [{ name: 'Yes' }, { name: 'No' }] });
    expect((await get(`v1/statuses/${number}`)).poll).toMatchObject({ expires_at: null, expired: false });
    expect((await ada.ask(`{ post(id: "${id}") { poll { endless } } }`)).post.poll.endless).toBe(true);
  });

  test('is only linked from server-rendered pages', async () => {
    const own = await ada.post('Question');
    const { url, uri } = await receive('Their words', { inReplyTo: `${system.origin}/objects/${own.id}` });
    const context = contextFor(system.services, null);
    const [thread, post, profile] = (await Promise.all([
      postPage(context, 'en', own.url),
      postPage(context, 'en', url),
      profilePage(context, 'en', bob.handle, null),
    ])) as PageContent[];
    expect(thread!.body.markup).toContain(`href="${uri}"`);
    expect([post, profile]).toMatchObject([{ unlisted: true, url: uri }, { unlisted: true }]);
    for (const page of [thread, post, profile]) expect(JSON.stringify(page) + page!.body.markup).not.toMatch(/Their words|Friend of/);
  });
});

test('an export has addresses that work elsewhere, and can be imported despite remote messages', async () => {
  const eve = peer.user('eve');
  await eve.send(system, 'Follow', `${system.origin}/users/ada`);
  await ada.act('sendMessage', `to: ["${bob.handle}"], text: "Psst"`);
  await masto.v1.accounts.$select((await masto.v1.accounts.lookup({ acct: eve.handle })).id).block();
  const { number, uri } = await receive('Keep this');
  await masto.v1.statuses.$select(number).bookmark();
  const file = join(await tempDir('remote-export'), 'export.zip');
  await run('export-user', { handle: 'ada', file });
  expect(readZip(file, 'blocked_accounts.csv')).toBe(`${eve.handle}\n`);
  expect(readZip(file, 'bookmarks.csv')).toBe(`${uri}\n`);
  expect(JSON.stringify(await run('import', { messages: file, sameUsers: 'all' }))).toContain('who has no account here');
});

describe('the federated timeline', () => {
  const textsOf = (statuses: readonly Json[]): string[] => statuses.map(({ content }) => /\w+(?= )/.exec(content)![0]);

  test('has the public posts in each scope, in pages, live and after resuming', async () => {
    await system.caughtUp();
    const { position, startCursor } = (await ada.ask('{ publicTimeline(scope: ALL) { pageInfo { position startCursor } } }')).publicTimeline
      .pageInfo;
    const expected = { '': ['near', 'nearer'], 'scope: REMOTE': ['far', 'farther'], 'scope: ALL': ['near', 'far', 'nearer', 'farther'] };
    const listen = (scope: string) => ada.listen<Json>(`publicTimeline(${scope} since: "${position}") { node { text } }`);
    const subscriptions = Object.keys(expected).map(listen);
    await untilSubscribed(system.origin, 'publicTimeline', 3);
    await ada.post('near');
    await receive('far');
    await receive('followers only', { to: [bob.followers] });
    await receive('unlisted', { to: [bob.followers], cc: ['as:Public'] });
    await ada.post('nearer');
    await receive('farther');

    for (const [index, [scope, texts]] of Object.entries(expected).entries()) {
      const edges = texts.map((text) => ({ node: { text } }));
      const { publicTimeline } = await ada.ask(
        `{ publicTimeline(${scope} last: 10, before: "${startCursor}") { edges { node { text } } } }`,
      );
      expect(publicTimeline.edges.toReversed()).toEqual(edges);
      for (const subscription of [subscriptions[index]!, listen(scope)]) {
        await eventually(() => subscription.entries.length >= edges.length, 'the posts arrive');
        expect(subscription.entries).toEqual(edges);
        await subscription.stop();
      }
    }
  });

  test('is the default of Mastodon apps', async () => {
    const streaming = createStreamingAPIClient({ streamingApiUrl: system.origin.replace('http', 'ws'), accessToken });
    onTestFinished(() => streaming.close());
    await untilSubscribed(system.origin, 'publicTimeline', 0);
    const streams = [
      streaming.public.subscribe(),
      streaming.public.local.subscribe(),
      streaming.public.remote.subscribe(),
      streaming.hashtag.local.subscribe({ tag: 'owls' }),
    ];
    const firstStatuses = Promise.all(streams.map(async (stream) => (await stream.values().next()).value.payload));
    await untilSubscribed(system.origin, 'publicTimeline', 3);
    await untilSubscribed(system.origin, 'hashtagTimeline', 1);
    await receive('far #owls');
    await ada.post('near #owls');
    expect(textsOf(await firstStatuses)).toEqual(['far', 'near', 'far', 'near']);
    expect(textsOf(await masto.v1.timelines.public.list({ limit: 2 }))).toEqual(['near', 'far']);
    expect(textsOf(await masto.v1.timelines.public.list({ limit: 1, remote: true }))).toEqual(['far']);
    expect((await masto.v1.timelines.public.list({ local: true })).every(({ account }) => account.acct === 'ada')).toBe(true);
    expect(textsOf(await get('v1/timelines/tag/owls?local=true'))).toEqual(['near']);
    expect(textsOf(await get('v1/timelines/tag/owls?remote=true'))).toEqual(['far']);
  });
});

describe('search', () => {
  const resolve = async (text: string, client = ada) =>
    (await client.ask(`{ resolve(text: "${text}") { user { handle } post { text } } }`)).resolve;

  test('contacts another server only when a logged-in user asks for it', async () => {
    const { handle } = peer.user('cleo');
    expect(await resolve(handle, userClient(system.origin, ''))).toEqual({ user: null, post: null });
    expect((await get(`v2/search?q=${handle}&resolve=true`, '')).accounts).toEqual([]);
    expect((await masto.v2.search.list({ q: handle })).accounts).toEqual([]);
    expect(peer.requests.join()).not.toContain('cleo');
    expect((await masto.v2.search.list({ q: `@${handle}`, resolve: true })).accounts).toMatchObject([{ acct: handle }]);
  });

  test('completes the address of a known user', async () => {
    for (const q of ['bo', 'bob.b', '@Bob.b@', 'bob.b@127', bob.handle])
      expect(await masto.v1.accounts.search.list({ q }), q).toMatchObject([{ acct: bob.handle }]);
    expect(await masto.v1.accounts.search.list({ q: `ada@${peer.host}` })).toEqual([]);
  });

  test('resolves remote and local URLs', async () => {
    const dora = peer.user('dora');
    const { id } = dora.note('Found');
    expect(await masto.v2.search.list({ q: id, resolve: true })).toMatchObject({ accounts: [], statuses: [{ uri: id }] });
    expect(await resolve(id)).toEqual({ user: null, post: { text: 'Found' } });
    for (const text of [dora.uri, `${system.origin}/@${dora.handle}`]) expect((await resolve(text)).user).toEqual({ handle: dora.handle });
    expect((await resolve(`ada@${system.host}`)).user).toEqual({ handle: 'ada' });
    expect((await resolve((await ada.post('Mine')).url)).post).toEqual({ text: 'Mine' });
  });

  test('does not reveal a stored followers-only post', async () => {
    const [outsider] = await signUp(system.origin, 'outsider');
    const { uri, url } = await receive('Secret', { to: [bob.followers] });
    for (const text of [uri, url]) expect((await resolve(text, outsider)).post).toBeNull();
    const searchOnly = await (await newApp(system.origin, 'read:search')).logIn(ada.token!);
    expect((await get(`v2/search?q=${uri}&resolve=true`, searchOnly)).statuses).toEqual([]);
    expect((await get(`v2/search?q=${uri}&resolve=true`)).statuses).toHaveLength(1);
  });

  test('finds a known user while their server is down', async () => {
    peer.intercept = (request, response) => request.url!.includes('webfinger') && Boolean(response.writeHead(503).end());
    onTestFinished(() => void (peer.intercept = undefined));
    expect((await resolve(bob.handle)).user).toEqual({ handle: bob.handle });
    await expect(resolve(`nobody@${peer.host}`)).rejects.toThrow(peer.host);
    expect((await masto.v2.search.list({ q: `nobody@${peer.host}`, resolve: true })).accounts).toEqual([]);
  });
});

test('opening a remote thread fetches its replies', async () => {
  const id = `${peer.origin}/notes/thread`;
  const reply = bob.note('Missing', { inReplyTo: id });
  const { number } = await receive('Start', { id, replies: { type: 'Collection', items: [reply['id']] } });
  const read = async () => (await masto.v1.statuses.$select(number).context.fetch()).descendants;
  await eventually(async () => (await read()).length > 0, 'the reply is fetched');
  expect(await read()).toMatchObject([{ uri: reply['id'] }]);
});

test('opening a remote thread applies the edits and deletions of the posts that were fetched for it', async () => {
  const stranger = peer.user('stranger');
  const deleted = stranger.note('Regretted');
  const edited = stranger.note('First version', { inReplyTo: deleted['id'] });
  const { number } = await receive('Reply', { inReplyTo: edited['id'] });
  await system.settled();
  peer.documents.set(deleted['id'], 404);
  Object.assign(edited, { content: 'Second version', updated: new Date().toISOString() });
  const read = async () => (await masto.v1.statuses.$select(number).context.fetch()).ancestors;
  await expect.poll(read).toMatchObject([{ content: '<p>Second version</p>' }]);
});

test('opening a fetched post requests it once, and removes it if it was deleted', async () => {
  const author = peer.user('passerby');
  const [kept, deleted] = [author.note('Kept'), author.note('Regretted')];
  const ids: string[] = [];
  for (const { id } of [kept, deleted]) ids.push((await ada.ask(`{ resolve(text: "${id}") { post { id } } }`)).resolve.post.id);
  peer.documents.set(deleted['id'], 410);
  peer.requests.length = 0;
  for (const id of ids) await readPost(ada, id, 'linesBelow { id }');
  await system.settled();
  expect(peer.requests.filter((each) => each === `GET ${new URL(kept['id']).pathname}`)).toHaveLength(1);
  await expect.poll(() => Promise.all(ids.map((id) => readPost(ada, id, 'text')))).toEqual([{ text: 'Kept' }, null]);
});

test('a direct status reaches exactly the remote users whom it mentions', async () => {
  const [finn, gus] = [peer.user('finn'), peer.user('gus')];
  const send = (status: string, inReplyToId: string | null = null) =>
    masto.v1.statuses.create({ status, inReplyToId, visibility: 'direct' });
  const first = await send(`@${finn.handle} @${gus.handle} to both`);
  await send(`@${finn.handle} to one`, first.id);
  await expect(send(`@${finn.handle} @nobody@${peer.host} to none`)).rejects.toThrow('nobody@');
  await system.settled();
  const recipientsOf = (text: string) => peer.received.find(({ object }) => object.content?.includes(text))?.['object'].to.toSorted();
  expect(['to both', 'to one', 'to none'].map(recipientsOf)).toEqual([[finn.uri, gus.uri], [finn.uri], undefined]);

  const reply = finn.note(':owl:', { to: mentioningAda()['cc'], cc: [], tag: [...mentioningAda()['tag'], emojiTag()] });
  await finn.send(system, 'Create', reply);
  await system.caughtUp();
  expect((await get('v1/conversations'))[0].last_status).toMatchObject({ uri: reply['id'], emojis: [{ shortcode: 'owl' }] });
});

test('a post that an app marks as local-only is refused, because it would federate', async () => {
  for (const mark of [{ local_only: true }, { federated: false }]) {
    const refusal = await appAt(system.origin, accessToken).refusal('POST', 'statuses', {
      status: 'Only here',
      visibility: 'public',
      ...mark,
    });
    expect(refusal).toBe('422 This server does not support local-only posts.');
  }
});
