import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { findActor } from '../../../../src/network/federation/stores/actors/queries.ts';
import { resolveActor } from '../../../../src/network/federation/stores/actors/resolve.ts';
import { findRemoteObjects } from '../../../../src/network/federation/stores/objects/queries.ts';
import { publicCollection } from '../../../../src/network/federation/protocol/document.ts';
import { MinuteCounter } from '../../../../src/network/federation/server/minute-counter.ts';
import { homePosts, readPost, relatedHandles, repliesTo } from '../../../support/federation/reads.ts';
import { generateKeys, mentioning, type ScriptedPeer, type ScriptedUser } from '../../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../../support/federation/scripted-site.ts';
import { Authenticator } from '../../../../src/network/federation/inbox/authenticator.ts';

const { system, peer, other, ada, ben, uriOf, follow, requestFollow, lastCommit } = await useScriptedSite({ secondGateway: true });
const { services } = system;
const inbox = `${system.origin}/inbox`;
const newKeys = generateKeys();

/** Posts to the second gateway, to which `services` belong. */
async function post(body: string, headers: Record<string, string> = {}): Promise<Response> {
  const response = await fetch(`${system.urls[1]}/inbox`, {
    method: 'POST',
    body,
    headers: { ...headers, 'content-type': 'application/activity+json' },
  });
  await response.arrayBuffer();
  return response;
}

const postSigned = async (user: ScriptedUser, body: string) => (await post(body, user.sign(inbox, Buffer.from(body)))).status;
const followAda = (user: ScriptedUser) => user.deliver(system, user.activity('Follow', uriOf(ada)));
const handleOf = async ({ uri }: ScriptedUser) => (await findActor(services.database, uri))?.handle;

describe('status 202', () => {
  test('requires a signature of this body for this inbox with the published key', async () => {
    const [impostor, sam] = [peer.user('sam', {}, newKeys), peer.user('sam')];
    const [body, before] = [JSON.stringify(sam.activity('Follow', uriOf(ada))), await lastCommit()];
    const bytes = Buffer.from(body);
    for (const headers of [{}, sam.sign(inbox, Buffer.from('{}')), sam.sign(`${other.origin}/inbox`, bytes), impostor.sign(inbox, bytes)])
      expect((await post(body, headers)).status).toBe(401);
    expect(await lastCommit()).toBe(before);
    expect(await postSigned(sam, body)).toBe(202);
    expect(await lastCommit()).toBeGreaterThan(before);
  });

  test('is withheld while the key cannot be fetched', async () => {
    const kim = peer.user('kim');
    peer.documents.set(kim.uri, 502);
    expect(await followAda(kim)).toBe(503);
    peer.documents.set(kim.uri, kim.document);
    expect(await followAda(kim)).toBe(202);
  });

  test('is withheld if the command fails, and the retry takes effect', async () => {
    const [rae, local] = [peer.user('rae'), await ada.post('Durable')];
    await followAda(rae);
    const [like, note] = [rae.activity('Like', uriOf(local)), rae.note('Stored', { inReplyTo: uriOf(local) })];
    const send = vi.spyOn(services.commands, 'send');
    onTestFinished(() => send.mockRestore());
    for (const [activity, likeCount, replyCount] of [
      [like, 1, 0],
      [rae.activity('Create', note), 1, 1],
      [rae.activity('Undo', like), 0, 1],
      [rae.activity('Delete', note['id']), 0, 0],
    ] as const) {
      send.mockRejectedValueOnce(new Error('the log is unavailable'));
      expect(await postSigned(rae, JSON.stringify(activity))).toBe(503);
      expect(await postSigned(rae, JSON.stringify(activity))).toBe(202);
      await system.caughtUp();
      expect(await readPost(ada, local.id, 'likeCount replyCount')).toEqual({ likeCount, replyCount });
    }
  });

  test('stores nothing that concerns nobody here, and the deletion of an unknown actor causes no fetch', async () => {
    const [stranger, before] = [peer.user('stranger'), await lastCommit()];
    expect(await stranger.deliver(system, stranger.activity('Delete', stranger.uri))).toBe(204);
    expect(peer.requests).not.toContain('GET /users/stranger');
    const note = stranger.note('Hello, @ada');
    for (const type of ['Create', 'Update', 'Like', 'Announce', 'Flag', 'Listen'])
      await stranger.send(system, type, note, { to: publicCollection });
    await system.settled();
    expect(await lastCommit()).toBe(before);
  });
});

describe('nobody can speak for someone else', () => {
  test.for([
    ['another server', other],
    ['the same server', peer],
  ] as const)('from %s', async ([, server]) => {
    const [vic, eve, local] = [peer.user('vic'), server.user('eve'), await ada.post('Mine')];
    const note = vic.note('Genuine', { inReplyTo: uriOf(local) });
    await vic.send(system, 'Create', note);
    const like = await vic.send(system, 'Like', uriOf(local));
    const followed = await vic.send(system, 'Follow', uriOf(ada));
    const request = await requestFollow(ben, vic);
    await followAda(eve);
    const before = await lastCommit();

    const forged = { ...note, content: 'Forged', updated: new Date().toISOString() };
    for (const [type, object] of [
      ['Create', { ...forged, id: `${peer.origin}/notes/forged` }],
      ['Update', forged],
      ['Update', { ...forged, id: uriOf(local), attributedTo: eve.uri }],
      ['Update', { ...vic.document, name: 'Forged' }],
      ['Delete', note['id']],
      ['Delete', uriOf(local)],
      ['Delete', vic.uri],
      ['Undo', like['id']],
      ['Undo', followed['id']],
      ['Accept', request],
    ]) {
      expect(await eve.deliver(system, eve.activity(type, object))).toBeLessThan(500);
      for (const actor of [vic.uri, uriOf(ada)]) expect(await eve.deliver(system, vic.activity(type, object, { actor }))).toBe(204);
    }
    await system.settled();
    expect(await lastCommit()).toBe(before);
    expect(await repliesTo(ada, local.id)).toMatchObject([{ text: 'Genuine' }]);
  });

  test('by deleting a post before it arrives', async () => {
    const [vic, eve] = [peer.user('vic'), other.user('eve')];
    const note = vic.note('Still here', mentioning(uriOf(ada)));
    await eve.send(system, 'Delete', note['id']);
    await vic.send(system, 'Create', note);
    await system.caughtUp();
    expect(await findRemoteObjects(services.database, note['id'])).toHaveLength(1);
  });

  test("by serving an actor with someone else's id", async () => {
    const [ida, eve] = [peer.user('ida'), other.user('copy', {}, newKeys)];
    other.documents.set(eve.uri, { ...eve.document, id: ida.uri, publicKey: { ...eve.document['publicKey'], owner: ida.uri } });
    expect(await eve.deliver(system, ida.activity('Follow', uriOf(ada)))).toBe(401);
  });

  test('by reposting a forged post', async () => {
    const [eve, author] = [peer.user('reposter'), other.user('author')];
    await follow(ben, eve);
    for (const object of [{ ...author.note('Original'), content: 'Forged' }, eve.note('Forged', { attributedTo: author.uri })])
      await eve.send(system, 'Announce', object, { to: publicCollection });
    await system.settled();
    expect(await homePosts(ben)).toMatchObject([{ text: 'Original' }]);
  });

  test('by naming an author whose address redirects to someone else', async () => {
    const [eve, vic, alias] = [peer.user('redirector'), other.user('target'), `${peer.origin}/alias`];
    await follow(ada, eve);
    peer.intercept = ({ url }, response) => url === '/alias' && Boolean(response.writeHead(302, { location: vic.uri }).end());
    const note = eve.note('Forged', { attributedTo: alias });
    await eve.send(system, 'Announce', note['id'], { to: publicCollection });
    await system.settled();
    expect(peer.requests).toContain('GET /alias');
    expect(await findRemoteObjects(services.database, note['id'])).toEqual([]);
  });

  test("by asking to quote with a neighbor's post", async () => {
    const [vic, eve, quoted] = [peer.user('vic'), peer.user('eve'), uriOf(await ada.post('Quotable'))];
    const instrument = vic.note('Quoting', { quote: quoted });
    await eve.send(system, 'QuoteRequest', quoted, { instrument });
    await system.settled();
    expect(await findRemoteObjects(services.database, instrument['id'])).toEqual([]);
    await vic.send(system, 'QuoteRequest', quoted, { instrument });
    await system.settled();
    expect(await findRemoteObjects(services.database, instrument['id'])).toHaveLength(1);
  });

  test('by answering our quote request, or by naming an authorization on another server', async () => {
    const [vic, eve] = [peer.user('vic'), peer.user('eve')];
    const note = vic.note('Quotable', { ...mentioning(uriOf(ada)), interactionPolicy: { canQuote: { automaticApproval: 'as:Public' } } });
    await vic.send(system, 'Create', note);
    await followAda(eve);
    await system.caughtUp();
    const quote = uriOf(await ada.post('Well said', { quote: (await findRemoteObjects(services.database, note['id']))[0]!.id }));
    await system.settled();
    const request = peer.received.findLast(({ type }) => type === 'QuoteRequest')!;

    await eve.send(system, 'Accept', request, { result: `${peer.origin}/authorizations/forged` });
    await eve.send(system, 'Reject', request);
    await vic.send(system, 'Accept', request, { result: `${other.origin}/authorizations/foreign` });
    // Only the first authorization is stored, so this one shows that the others were ignored.
    const result = `${peer.origin}/authorizations/genuine`;
    await vic.send(system, 'Accept', request, { result });
    await system.settled();
    expect(await (await vic.get(quote)).json()).toMatchObject({ quote: note['id'], quoteAuthorization: result });
  });
});

describe('identity', () => {
  test('a new key replaces the old one', async () => {
    const old = peer.user('rotating');
    await resolveActor(services, old.uri);
    expect(await followAda(peer.user('rotating', {}, newKeys))).toBe(202);
    expect(await followAda(old)).toBe(401);
  });

  test('a new actor with a used name gets an account of its own, and a renamed actor keeps its account', async () => {
    const first = peer.user('name');
    await first.send(system, 'Follow', uriOf(ben));
    const second = peer.user('name', { id: `${peer.origin}/actors/2` });
    await followAda(second);
    await first.send(system, 'Update', peer.user('renamed', { id: first.uri }).document);
    expect([await handleOf(first), await handleOf(second)]).toEqual([first.handle, `name~2@${peer.host}`]);
    expect(await relatedHandles(ben, 'followers')).toEqual([first.handle]);
  });

  test('an address at another domain needs confirmation from that domain, and waits for it during an outage', async () => {
    const webfinger = ({ origin, host }: ScriptedPeer, name: string) => `${origin}/.well-known/webfinger?resource=acct:${name}@${host}`;
    const answer = (name: string) => ({
      subject: `acct:${name}@${other.host}`,
      links: [{ rel: 'self', type: 'application/activity+json', href: `${peer.origin}/users/${name}` }],
    });
    const [honest, liar] = [peer.user('honest'), peer.user('liar')];
    for (const name of ['honest', 'liar']) peer.documents.set(webfinger(peer, name), answer(name));
    other.user('liar');
    other.documents.set(webfinger(other, 'honest'), 502);
    expect(await followAda(honest)).toBe(503);
    other.documents.set(webfinger(other, 'honest'), answer('honest'));
    for (const user of [honest, liar]) await followAda(user);
    expect([await handleOf(honest), await handleOf(liar)]).toEqual([`honest@${other.host}`, liar.handle]);
  });
});

describe('bad input', () => {
  test('is refused before any fetch if it is oversized, deeply nested or malformed', async () => {
    const user = peer.user('big');
    const withObject = (json: string) => `{"type":"Create","actor":"${user.uri}","object":${json}}`;
    expect(await postSigned(user, withObject(`"${'x'.repeat(limits.federationDocumentBytesMax)}"`))).toBe(413);
    for (const body of [withObject('['.repeat(100_000) + ']'.repeat(100_000)), '', '[]', '{', '{}'])
      expect(await postSigned(user, body)).toBe(400);
    expect(peer.requests).not.toContain('GET /users/big');
  });

  test('in any property never makes the sender retry', async () => {
    const user = peer.user('odd');
    const properties = 'content contentMap summary name url published updated inReplyTo quote attachment oneOf endTime'.split(' ');
    for (const value of [
      null,
      -1,
      'a\0\ud800',
      [[]],
      [null],
      { type: 'Note', id: {}, toString: 1 },
      '<b>'.repeat(10_000),
      '9999-12-31T00:00:00Z',
    ]) {
      const odd = Object.fromEntries(properties.map((name) => [name, value]));
      await user.send(system, 'Create', user.note('', { ...mentioning(uriOf(ada)), ...odd }));
      await user.send(system, 'Create', user.note('', { to: uriOf(ada), cc: [], ...odd }));
      await user.send(system, 'Update', peer.user('odd', { ...odd, icon: value, endpoints: value }).document);
      for (const type of 'Create Update Delete Follow Accept Reject Undo Like Announce Block Flag Add Move'.split(' '))
        expect(await user.deliver(system, user.activity(type, value, { published: value, to: publicCollection })), type).toBeLessThan(500);
    }
    await system.caughtUp();
  });

  test('counts against an IP address only if it is unverified', async () => {
    const [user, { authenticator }] = [peer.user('busy'), services.federation];
    await followAda(user);
    const { unverified } = authenticator;
    Object.assign(authenticator, { unverified: new MinuteCounter(services.clock, 2) });
    onTestFinished(() => void Object.assign(authenticator, { unverified }));
    const body = JSON.stringify(user.activity('Like', uriOf(ada), { id: other.origin }));
    for (let count = 0; count < 3; count += 1) expect(await postSigned(user, body)).toBe(403);
    expect([(await post(body)).status, (await post('{')).status]).toEqual([401, 400]);
    const { status, headers } = await post(body);
    expect([status, headers.get('retry-after')]).toEqual([429, '60']);
  });

  test("is throttled for one server only, once it exceeds that server's limit", async () => {
    const authenticator = new Authenticator(services.federation.client, { ...services.clock, monotonicMs: () => 0 });
    const authenticatorFor = ({ sign, uri }: ScriptedUser) => {
      const request = { method: 'GET', origin: system.origin, target: '/inbox', headers: sign(`${system.origin}/inbox`), subnet: '' };
      return () => authenticator.authenticate(services, request, uri);
    };
    const [flood, calm] = [authenticatorFor(peer.user('flood')), authenticatorFor(other.user('calm'))];
    await flood();
    await Promise.all(Array.from({ length: limits.inboxPerMinuteMax - 1 }, flood));
    await expect(flood()).rejects.toMatchObject({ status: 429 });
    await expect(calm()).resolves.toMatchObject({ uri: `${other.origin}/users/calm` });
  });

  test('cannot create accounts without a limit', async () => {
    const { newAccounts } = services.federation;
    Object.assign(services.federation, { newAccounts: new MinuteCounter(services.clock, 1) });
    onTestFinished(() => void Object.assign(services.federation, { newAccounts }));
    const statuses: number[] = [];
    for (const user of [peer.user('first'), peer.user('second'), peer.user('first'), other.user('third')])
      statuses.push(await postSigned(user, JSON.stringify(user.activity('Follow', uriOf(ada)))));
    expect(statuses).toEqual([202, 503, 202, 202]);
    await system.settled();
  });

  test('cannot keep more than a few key fetches open', async () => {
    const held: (() => unknown)[] = [];
    other.intercept = (_, response) => held.push(() => response.writeHead(404).end()) > 0;
    const waiting = Array.from({ length: limits.inboxKeyFetchesMax / 8 }, (_, index) => followAda(other.user(`slow${index}`)));
    await expect.poll(() => held).toHaveLength(waiting.length);
    expect(await followAda(other.user('further'))).toBe(503);
    expect(await followAda(peer.user('busy'))).toBe(202);
    expect(held).toHaveLength(waiting.length);
    for (const respond of held) respond();
    await Promise.all(waiting);
  });
});
