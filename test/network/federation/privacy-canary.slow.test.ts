import { pino } from 'pino';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { quiet } from '../../support/archives.ts';
import { arrivesAtHome } from '../../support/federation/reads.ts';
import {
  generateKeys,
  mentioning,
  startScriptedPeer,
  type ScriptedPeer,
  type ScriptedUser,
} from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { upload } from '../../support/images.ts';
import { signUp, type CreatedPost, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { forgetRoutes, pathsOf, walk } from '../canary-walk.ts';

// The canary test for other servers. Each reader has a server of their own, and may receive and fetch only the canary words meant for them.
// The tests share state and must run in order.

/** The stranger has a pending follow request and takes part in the thread. The last three were followers. */
const allowedCanaries = {
  follower: ['canarynamed', 'canaryplain'],
  named: ['canaryletter', 'canarynamed'],
  stranger: [],
  former: [],
  removed: [],
  blocked: [],
};
type Name = keyof typeof allowedCanaries;
const names = Object.keys(allowedCanaries) as Name[];

const peers = {} as Record<Name, ScriptedPeer>;
const readers = {} as Record<Name, ScriptedUser>;
const logLines: string[] = [];
const secrets: { id: string; number: string }[] = [];
let system: FederatedSystem;
let ada: UserClient, ben: UserClient, hermit: UserClient;
let adaUri: string;

beforeAll(async () => {
  forgetRoutes();
  for (const name of names) readers[name] = (peers[name] = await startScriptedPeer()).user(name);
  const logger = pino({ level: 'debug' }, { write: (line) => void logLines.push(line) });
  system = await startFederatedSystem(
    names.map((name) => peers[name].origin),
    { logger },
  );
  [ada, ben, hermit] = await signUp(system.origin, 'ada', 'ben', 'hermit');
  adaUri = `${system.origin}/users/ada`;
  await writeSecrets(await setUpAudience());
  await system.settled();
});
afterAll(async () => {
  await system?.stop();
  for (const peer of Object.values(peers)) peer.stop();
});

const act = async (user: UserClient, mutation: string, input: string) => expect(await user.act(mutation, input), mutation).toBeUndefined();
const canariesIn = (value: unknown): string[] => [...new Set(JSON.stringify(value).match(/canary[a-z]+/g))].toSorted();

function remember(post: Pick<CreatedPost, 'id' | 'url'>): string {
  secrets.push({ id: post.id, number: post.url.split('/').at(-1)! });
  return post.id;
}

/** Returns a public post of Ada's that every server has received. */
async function setUpAudience(): Promise<CreatedPost> {
  const { follower, stranger, named, former, removed, blocked } = readers;
  for (const reader of [follower, removed, blocked]) await reader.send(system, 'Follow', adaUri);
  const follow = await former.send(system, 'Follow', adaUri);
  await stranger.send(system, 'Follow', `${system.origin}/users/ben`);
  const root = await ada.post(`Hello @${stranger.handle} @${named.handle}`);
  await stranger.send(
    system,
    'Create',
    stranger.note('Hello', { inReplyTo: `${system.origin}/objects/${root.id}`, ...mentioning(adaUri) }),
  );
  await system.settled();
  await act(ben, 'follow', 'handle: "ada"');
  await ada.ask('mutation { lockAccount { position } }');
  await stranger.send(system, 'Follow', adaUri);
  await former.send(system, 'Undo', follow);
  await act(ada, 'removeFollower', `handle: "${removed.handle}"`);
  await act(ada, 'block', `handle: "${blocked.handle}"`);
  return root;
}

async function writeSecrets(root: CreatedPost): Promise<void> {
  const { named, blocked, stranger } = readers;
  const media = [{ id: (await upload(system.origin, ada.token!)).id, description: 'canaryplain' }];
  const plain = remember(await ada.post('canaryplain #canaryplain', { media, inReplyTo: root.id, quote: root.id }));
  const poll = { options: ['canarynamed', 'no'], seconds: 3_600 };
  const question = remember(await ada.post(`canarynamed @${named.handle} @${blocked.handle}`, { poll }));
  await act(ada, 'pin', `id: "${plain}"`);
  await act(ada, 'editPost', `id: "${plain}", text: "canaryplain, edited"`);
  await act(ben, 'vote', `id: "${question}", choices: [0]`);
  await act(ben, 'like', `id: "${plain}"`);
  remember(await ben.post('I agree', { inReplyTo: plain, visibility: 'PUBLIC' }));

  for (const [to, word] of [
    [named.handle, 'canaryletter'],
    ['ben', 'canaryinside'],
  ]) {
    const input = `{ to: ["${to}"], text: "${word} @${stranger.handle}" }`;
    secrets.push((await ada.ask(`mutation { sendMessage(input: ${input}) { message { id number } } }`)).sendMessage.message);
  }
  await act(hermit, 'changePrivacy', 'localOnly: true');
}

/** Requests every route that could serve an ActivityPub document. */
async function crawl(reader: ScriptedUser | undefined): Promise<string[]> {
  const values = { ':handle': ['ada', 'ben'], ':id': secrets.map(({ id }) => id), ':number': secrets.map(({ number }) => number) };
  const paths = pathsOf({ ...values, others: values[':id'] }, '').filter((path) => !/^\/(api|rest|graphi?ql|media)/.test(path));
  expect(paths).toContain('/users/ada/outbox');
  const responses: string[] = [];
  for (const url of paths.map((path) => system.origin + path)) {
    const response = await fetch(url, { redirect: 'manual', headers: { ...reader?.sign(url), accept: 'application/activity+json' } });
    expect([429, 500, 503], url).not.toContain(response.status);
    responses.push(await response.text());
  }
  return canariesIn(responses);
}

test.for(names)('the reader "%s" receives and can fetch only what is meant for them', async (name) => {
  expect.soft(canariesIn(peers[name].received)).toEqual(allowedCanaries[name]);
  expect.soft(await crawl(readers[name])).toEqual(allowedCanaries[name]);
});

test('a delivery never tells its server to show a secret to more people', () => {
  const audiences: Record<string, string[]> = {
    canaryplain: [`${adaUri}/followers`],
    canarynamed: [`${adaUri}/followers`, readers.named.uri],
    canaryletter: [readers.named.uri],
  };
  for (const activity of names.flatMap((name) => peers[name].received))
    for (const word of canariesIn(activity))
      for (const { to, cc } of [activity, activity['object']]) expect([...to, ...cc], word).toEqual(audiences[word]);
  const { object } = peers.named.received.find((activity) => canariesIn(activity).includes('canaryletter'))!;
  expect(object.tag).toMatchObject([{ type: 'Mention', href: readers.named.uri }]);
});

test("nothing is served without a signature, with the wrong key, or to someone else on a follower's server", async () => {
  const neighbor = peers.follower.user('neighbor');
  await neighbor.send(system, 'Follow', `${system.origin}/users/ben`);
  const impostor = peers.stranger.user('impostor', { id: readers.follower.uri }, generateKeys());
  for (const reader of [undefined, neighbor, impostor]) expect(await crawl(reader)).toEqual([]);
});

test("not even the id of a local-only user's public post leaves, whatever they and others do with it", async () => {
  const { stranger } = readers;
  const { id } = await hermit.post(`canaryhermit @${stranger.handle}`, { quote: (await ben.post('Quote me')).id });
  await act(ben, 'repost', `id: "${id}"`);
  await ben.post('Look', { quote: id, inReplyTo: id });
  await system.settled();
  // It must remain a reply, or it would appear in home timelines without its context.
  const { inReplyTo } = peers.stranger.received.at(-1)!['object'];
  expect((await stranger.get(inReplyTo)).status).toBe(404);
  const paths = [`/objects/${id}`, `/objects/${id}/activity`, `/quote-authorizations/${id}`, '/users/hermit/outbox', '/users/ben/outbox'];
  const fetchAll = () => Promise.all(paths.map(async (path) => (await stranger.get(system.origin + path)).text()));
  const fetched = await fetchAll();

  await act(ben, 'undoRepost', `id: "${id}"`);
  await act(ben, 'revokeQuote', `id: "${id}"`);
  await act(hermit, 'deletePost', `id: "${id}"`);
  await system.settled();
  expect(JSON.stringify([fetched, await fetchAll(), peers.stranger.received]).match(new RegExp(`.{0,40}(canary|${id})`, 'g'))).toBeNull();
});

test('a secret from another server is shown only to its audience here', async () => {
  const author = readers.former;
  await act(ada, 'follow', `handle: "${author.handle}"`);
  await author.send(system, 'Accept', await eventually(() => peers.former.received.find(({ type }) => type === 'Follow'), 'the Follow'));
  await act(ben, 'follow', `handle: "${author.handle}"`);
  // Neither a name in the text nor a tag makes Ben a recipient.
  const { tag } = mentioning(`${system.origin}/users/ben`);
  const notes = [
    author.note('canaryremote #moth @ben', { to: [author.followers], cc: [], tag }),
    author.note('canarywhisper #moth @ben', { to: [adaUri], cc: [], tag }),
  ];
  for (const note of notes) {
    await author.send(system, 'Create', note);
    await author.deliver(system, author.activity('Announce', note, { to: ['as:Public'] }));
  }
  await system.settled();
  const { id } = await arrivesAtHome(ada, 'canaryremote');
  const page = '{ edges { node { text } } }';
  const requests = [
    `post(id: "${id}") { text }`,
    `user(handle: "${author.handle}") { posts ${page} }`,
    `publicTimeline(scope: ALL) ${page}`,
    ...['timelines/home', 'timelines/public', 'timelines/tag/moth', 'notifications', 'conversations'].map((path) => `/api/v1/${path}`),
    ...['moth', ...notes.map((note) => note['id'])].map((text) => `/api/v2/search?resolve=true&q=${text}`),
  ];
  async function foundBy(token: string | undefined): Promise<string[]> {
    return canariesIn([...(await walk(system.origin, token, requests)).values()]).filter((word) => /remote|whisper/.test(word));
  }
  expect([await foundBy(ben.token), await foundBy(undefined), await foundBy(ada.token)]).toEqual([
    [],
    [],
    ['canaryremote', 'canarywhisper'],
  ]);
});

test('a follower who is removed while a delivery waits does not receive it', async () => {
  peers.follower.intercept = (request) => Boolean(request.socket.destroy());
  await ada.post('canarylate');
  await system.settled();
  await act(ada, 'removeFollower', `handle: "${readers.follower.handle}"`);
  await system.caughtUp();
  peers.follower.intercept = undefined;
  await eventually(() => peers.follower.received.some(({ type }) => type === 'Reject'), 'the removal is delivered', 45_000);
  expect(canariesIn(peers.follower.received)).not.toContain('canarylate');
});

test('a members-only site serves nothing, even to a recipient', async () => {
  await system.runOperation({ job: 'members-only', arguments: { enabled: true } }, quiet);
  expect.soft(await crawl(readers.named)).toEqual([]);
  await system.runOperation({ job: 'members-only', arguments: { enabled: false } }, quiet);
});

test('no log line contains a secret', () => {
  expect(logLines).not.toEqual([]);
  expect(canariesIn(logLines)).toEqual([]);
});

test('the crawl detects a deliberate leak', async () => {
  await system.services.database.query({ text: `update ${live}.posts set closed = false` });
  expect(await crawl(undefined)).toContain('canaryplain');
});
