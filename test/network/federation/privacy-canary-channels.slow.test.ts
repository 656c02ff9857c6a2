import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { directWrites } from '../../support/direct-writes.ts';
import { arrivesAtHome } from '../../support/federation/reads.ts';
import { mentioning, startScriptedPeer, type ScriptedPeer, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { gql } from '../../support/graphql-client.ts';
import { upload } from '../../support/images.ts';
import { appAt } from '../../support/mastodon-app.ts';
import { serverKey } from '../../support/server-api.ts';
import { signUp, userClient, type CreatedPost, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { forgetRoutes, pathsOf } from '../canary-walk.ts';

// Another server learns nothing about a channel, whether it is open or private. Its user follows both members, so any activity would reach it.
// The tests share state and must run in order.

let system: FederatedSystem;
let peer: ScriptedPeer, remote: ScriptedUser;
let ada: UserClient, ben: UserClient, server: UserClient;
let remotePostId: string, publicPostId: string;

const act = async (user: UserClient, mutation: string, input: string) => expect(await user.act(mutation, input), mutation).toBeUndefined();

beforeAll(async () => {
  forgetRoutes();
  peer = await startScriptedPeer();
  remote = peer.user('remote');
  system = await startFederatedSystem([peer.origin], { serverKeys: serverKey });
  [ada, ben] = await signUp(system.origin, 'ada', 'ben');
  server = userClient(system.origin, 'server', serverKey);
  await gql(system.origin, 'mutation { setChannelCreators(creators: EVERYONE) { __typename } }', {}, serverKey);
  for (const { handle } of [ada, ben]) await remote.send(system, 'Follow', `${system.origin}/users/${handle}`);
  await act(ada, 'follow', `handle: "${remote.handle}"`);
  await remote.send(system, 'Accept', await eventually(() => peer.received.find(({ type }) => type === 'Follow'), 'the Follow'));
  await system.settled();
  const canQuote = { automaticApproval: ['https://www.w3.org/ns/activitystreams#Public'] };
  await remote.send(system, 'Create', remote.note('Quote me', { interactionPolicy: { canQuote } }));
  remotePostId = (await arrivesAtHome(ada, 'Quote me')).id;
  publicPostId = (await ada.post('Hello, world')).id;
  await system.settled();
  await eventually(() => JSON.stringify(peer.received).includes('Hello, world'), 'an ordinary post reaches the peer');
});
afterAll(async () => {
  await system?.stop();
  peer?.stop();
});

describe.each(['OPEN', 'APPROVAL'])('a channel with the access %s', (access) => {
  let id: string;
  const posts: CreatedPost[] = [];
  let documentsBefore: string[];

  /** Any request would be a trace, including a lookup of a mentioned address. */
  async function expectNoRequest(): Promise<void> {
    await system.settled();
    expect({ received: peer.received, requests: peer.requests }).toEqual({ received: [], requests: [] });
  }

  async function fetchAs(reader: ScriptedUser | undefined, path: string): Promise<string> {
    const url = system.origin + path;
    const response = await fetch(url, { redirect: 'manual', headers: { ...reader?.sign(url), accept: 'application/activity+json' } });
    expect([429, 500, 503], url).not.toContain(response.status);
    return `${response.status} ${await response.text()}`;
  }

  /** These have counts, which must not include memberships or posts in channels. */
  const fetchMemberDocuments = () =>
    Promise.all(
      ['ada', 'ben'].flatMap((handle) =>
        ['', '/outbox', '/following', '/featured'].map((path) => fetchAs(remote, `/users/${handle}${path}`)),
      ),
    );

  /** Requests every route that could serve an ActivityPub document. */
  async function expectNothingServed(): Promise<void> {
    const ids = [id, ...posts.map((post) => post.id)];
    const values = { ':handle': ['ada', 'ben', id], ':id': ids, ':number': posts.map(({ url }) => url.split('/').at(-1)!), others: ids };
    const paths = pathsOf(values, '').filter((path) => !/^\/(api|rest|graphi?ql|media)/.test(path));
    expect(paths).toContain(`/quote-authorizations/${posts[0]!.id}`);
    const unknown = await fetchAs(remote, '/objects/019a8c5e-7b1a-7c3d-8e4f-0123456789ab');
    for (const each of ids)
      for (const route of ['objects', 'quote-authorizations']) expect.soft(await fetchAs(remote, `/${route}/${each}`)).toBe(unknown);
    for (const reader of [remote, undefined])
      for (const path of paths) {
        const text = await fetchAs(reader, path);
        // Everyone can read the web pages of an open channel.
        if (access === 'OPEN' && /^\d+ <!doctype html/i.test(text)) continue;
        expect.soft(text.match(new RegExp(['canary[a-z]+', ...ids.filter((each) => !path.includes(each))].join('|'))), path).toBeNull();
      }
    expect.soft(await fetchMemberDocuments()).toEqual(documentsBefore);
  }

  beforeAll(async () => {
    documentsBefore = await fetchMemberDocuments();
    for (const list of [peer.received, peer.requests]) list.length = 0;
  });

  test('sends nothing when it is created, joined and written in', async () => {
    const create = `mutation { createChannel(input: { name: "Committee", access: ${access} }) { channel { id } } }`;
    id = (await ada.ask(create)).createChannel.channel.id;
    await act(ben, 'joinChannel', `id: "${id}"`);
    await act(ada, 'setChannelRole', `id: "${id}", user: "ben", role: MEMBER`);
    await act(ada, 'updateChannel', `id: "${id}", description: "About us"`);
    for (const manager of [ada, server])
      expect(await manager.act('setChannelRole', `id: "${id}", user: "${remote.handle}", role: MEMBER`)).toBe('user-not-found');

    const media = [{ id: (await upload(system.origin, ada.token!)).id, description: 'canaryimage' }];
    const plain = await ada.post(`canaryplain @${remote.handle} @unknown@${peer.host}`, { channel: id, media, visibility: 'PUBLIC' });
    const question = await ada.post('canarypoll', { channel: id, poll: { options: ['canaryyes', 'no'], seconds: 3_600 } });
    posts.push(plain, question, await ada.post('canaryquote', { channel: id, quote: remotePostId }));
    posts.push(await ben.post(`canaryreply @${remote.handle}`, { inReplyTo: plain.id, visibility: 'PUBLIC' }));
    posts.push(await ben.post('canarylocalquote', { channel: id, quote: publicPostId }));
    await act(ada, 'editPost', `id: "${plain.id}", text: "canaryedited @other@${peer.host} @${remote.handle}"`);
    await act(ada, 'pinChannelPost', `id: "${plain.id}"`);
    await act(ben, 'like', `id: "${plain.id}"`);
    await act(ben, 'vote', `id: "${question.id}", choices: [0]`);
    await directWrites(system.node).send('ada', { type: 'EndPoll', postId: question.id });
    for (const mutation of ['repost', 'pin']) expect(await ada.act(mutation, `id: "${plain.id}"`)).toBe('post-closed');
    await expectNoRequest();
  });

  test('serves nothing', expectNothingServed);

  test('ignores the follows, likes, replies, quotes and votes of a remote user', async () => {
    const [plain, question] = posts.map((post) => `${system.origin}/objects/${post.id}`) as [string, string];
    const adaUri = `${system.origin}/users/ada`;
    const quote = remote.note('Intrusion', { quote: plain });
    for (const activity of [
      remote.activity('Follow', `${system.origin}/users/${id}`),
      remote.activity('Follow', `${system.origin}/channels/${id}`),
      remote.activity('Like', plain),
      remote.activity('Announce', plain, { to: ['as:Public'] }),
      remote.activity('Create', remote.note('Intrusion', { inReplyTo: plain, ...mentioning(adaUri) })),
      remote.activity('Create', remote.note('', { name: 'no', content: undefined, inReplyTo: question, to: [adaUri], cc: [] })),
      remote.activity('QuoteRequest', plain, { instrument: quote }),
      remote.activity('Create', quote),
    ])
      expect(await remote.deliver(system, activity)).toBeLessThan(500);
    await system.settled();
    await system.caughtUp();
    const { channel } = await ada.ask(`{ channel(id: "${id}") { memberCount requestCount
      posts(last: 2) { edges { node { likeCount repostCount quoteCount replyCount poll { voterCount } } } } } }`);
    const untouched = { repostCount: 0, quoteCount: 0 };
    expect(channel).toMatchObject({ memberCount: 2, requestCount: 0 });
    expect(channel.posts.edges).toEqual([
      { node: { ...untouched, likeCount: 0, replyCount: 0, poll: { voterCount: 1 } } },
      { node: { ...untouched, likeCount: 1, replyCount: 1, poll: null } },
    ]);
    expect(peer.received).toEqual([]);
    peer.requests.length = 0;
  });

  test('is not named by a direct message that replies to one of its posts', async () => {
    const app = appAt(system.origin, ada.token);
    const parent = posts[0]!.url.split('/').at(-1)!;
    await app.post('statuses', { status: `@${remote.handle} Have a look`, visibility: 'direct', in_reply_to_id: parent });
    await system.settled();
    expect(peer.received).toMatchObject([{ type: 'Create' }]);
    expect(JSON.stringify(peer.received.splice(0))).not.toContain(posts[0]!.id);
    peer.requests.length = 0;
  });

  test('sends nothing when a quote is revoked, posts are deleted, a member is banned, and it is suspended and deleted', async () => {
    await act(ada, 'revokeQuote', `id: "${posts[4]!.id}"`);
    await act(ada, 'deletePost', `id: "${posts[2]!.id}"`);
    await act(ada, 'removeChannelPost', `id: "${posts[3]!.id}"`);
    await act(ada, 'pinChannelPost', `id: "${posts[0]!.id}", pinned: false`);
    for (const role of ['BANNED', 'NONE']) await act(ada, 'setChannelRole', `id: "${id}", user: "ben", role: ${role}`);
    for (const suspended of [true, false]) await act(server, 'suspendChannel', `id: "${id}", suspended: ${suspended}`);
    await act(ada, 'deleteChannel', `id: "${id}"`);
    await act(ada, 'deletePost', `id: "${posts[1]!.id}"`);
    await expectNoRequest();
  });

  test('serves no tombstones', expectNothingServed);
});
