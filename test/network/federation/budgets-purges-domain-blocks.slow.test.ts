import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { findActor } from '../../../src/network/federation/stores/actors/queries.ts';
import { Budgets } from '../../../src/network/federation/stores/budgets/budgets.ts';
import { receiveActivity } from '../../../src/network/federation/inbox/receive.ts';
import { findObject } from '../../../src/network/federation/stores/objects/queries.ts';
import { runPurges } from '../../../src/network/federation/stores/purges/purge.ts';
import { contextFor } from '../../../src/network/federation/server/services.ts';
import { blocksHost } from '../../../src/network/graph/domain-blocks/queries.ts';
import { loadAllowances } from '../../../src/network/instance/rate-limits/limiter.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { erase } from '../../../src/operations/erase/run.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import { homePosts, messageTexts, notificationKinds, readPost, relatedHandles, repliesTo } from '../../support/federation/reads.ts';
import { mentioning, startScriptedPeer, type Json, type ScriptedPeer, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem } from '../../support/federation/system.ts';
import { findMarkers, markerFor } from '../../support/find-markers.ts';
import { sample } from '../../support/images.ts';
import { appAt } from '../../support/mastodon-app.ts';
import { quietOperation } from '../../support/moderated-site.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { claimPurge } from '../../../src/network/federation/stores/purges/progress.ts';

// The peers differ only in their ports, so they share a budget.
const [peer, other, spammer] = await Promise.all([startScriptedPeer(), startScriptedPeer(), startScriptedPeer()]);
const system = await startFederatedSystem([peer.origin, other.origin, spammer.origin], { federationBudget: '1' });
const { services, origin } = system;
const [ada, ben, root] = await signUp(origin, 'ada', 'ben', 'root');
await system.runOperation({ job: 'set-operator', arguments: { handle: 'root' } }, quietOperation);

const sql = (text: string, ...values: unknown[]) => services.database.query<Json>({ text, values });
afterEach(async () => void (await sql('update starling.federation_budgets set expires_at = now()')));
afterAll(async () => {
  await system.stop();
  for (const each of [peer, other, spammer]) each.stop();
});

const uriOf = ({ handle }: UserClient) => `${origin}/users/${handle}`;
const directTo = (user: UserClient): Json => ({ ...mentioning(uriOf(user)), to: [uriOf(user)], cc: [] });
const idOf = async (note: Json) => (await findObject(services, note['id']))?.id;
const settle = () => system.settled().then(() => system.caughtUp());
const usedUp = async () =>
  (await root.ask('{ serverBudgets { domain kind usedUp } }')).serverBudgets.filter((each: Json) => each['usedUp']);

async function follow(local: UserClient, remote: ScriptedUser, { received }: ScriptedPeer): Promise<void> {
  await local.act('follow', `handle: "${remote.handle}"`);
  await system.settled();
  await remote.send(
    system,
    'Accept',
    received.findLast(({ type, object }) => type === 'Follow' && object === remote.uri),
  );
}

function withImage({ origin: server, documents }: ScriptedPeer, name: string): Json {
  documents.set(`${server}/${name}`, sample('location.jpg'));
  return { attachment: { type: 'Image', url: `${server}/${name}` } };
}

const imageOf = async (note: Json): Promise<string> => (await readPost(ben, (await idOf(note))!))['media'][0].url;
const statusOf = async (url: string) => (await fetch(url, { method: 'HEAD' })).status;

describe('the budget of a server', () => {
  const friend = peer.user('friend');

  test('refuses strangers once it is used up, but neither retractions nor followed accounts', async () => {
    await follow(ben, friend, peer);
    const [stranger, neighbor] = [peer.user('stranger'), other.user('neighbor', { summary: 'Not stored' })];
    const notes = [1, 2].map((number) => stranger.note(`Spam ${number}`, { ...directTo(ben), padding: 'x'.repeat(600_000) }));
    for (const note of notes) await stranger.send(system, 'Create', note);

    const body = Buffer.from(JSON.stringify(neighbor.activity('Create', neighbor.note('Hello', mentioning(uriOf(ben))))));
    const headers = { ...neighbor.sign(`${origin}/inbox`, body), 'content-type': 'application/activity+json' };
    const response = await fetch(`${origin}/inbox`, { method: 'POST', body, headers });
    expect([response.status, response.headers.get('retry-after')]).toEqual([429, String(limits.budgetRetryAfterMsMax / 1_000)]);
    expect(await usedUp()).toEqual([{ domain: '127.0.0.1', kind: 'CONTENT', usedUp: true }]);
    expect(await new Budgets(services, 1).charge(peer.host, 'CONTENT', 1), 'after a restart').toBe(false);

    await friend.send(system, 'Create', friend.note('Still here'));
    await stranger.send(system, 'Delete', notes[0]!['id']);
    await neighbor.send(system, 'Block', uriOf(ben));
    await settle();
    expect(await messageTexts(ben, stranger.handle)).toEqual(['Spam 2']);
    expect(await sql(`select bio from ${live}.users join ${live}.blocks on id = blocker`)).toEqual([{ bio: '' }]);
    expect(await new Budgets(services, 2).charge(peer.host, 'CONTENT', 1), 'with a larger size').toBe(true);

    await sql("update starling.federation_budgets set used = 2 * size where kind = 'CONTENT'");
    expect(await stranger.deliver(system, stranger.activity('Delete', notes[1]!['id'])), 'beyond the reserve').toBe(429);
  });

  test('pays for the documents that a small activity makes this site fetch', async () => {
    const [author, stranger] = [other.user('author'), peer.user('stranger')];
    const charge = vi.spyOn(Budgets.prototype, 'charge');
    const thread: Json[] = [];
    for (let depth = 0; depth < 4; depth += 1)
      thread.unshift(author.note('Large', { inReplyTo: thread[0]?.['id'], padding: 'x'.repeat(600_000) }));
    await stranger.send(system, 'Create', stranger.note('Look', { ...mentioning(uriOf(ben)), inReplyTo: thread[0]!['id'] }));
    await expect.poll(() => charge.mock.settledResults.some(({ value }) => value === false)).toBe(true);
    charge.mockRestore();
    await sql('delete from starling.federation_tasks where payer = $1', peer.host);
    expect(thread.filter(({ id }) => other.requests.includes(`GET ${new URL(id).pathname}`))).toHaveLength(2);
  });

  test('limits media, except that of followed accounts', async () => {
    const stranger = peer.user('stranger');
    const notes = [stranger, stranger, friend].map((user, index) =>
      user.note('See', { ...mentioning(uriOf(ben)), ...withImage(peer, `${index}.jpg`) }),
    );
    for (const [index, user] of [stranger, stranger, friend].entries()) await user.send(system, 'Create', notes[index]);
    await settle();
    const [first, second, followed] = await Promise.all(notes.map(imageOf));
    expect(await statusOf(first!)).toBe(200);
    expect(await sql(`update starling.federation_budgets set used = size where kind = 'MEDIA' returning domain`)).toHaveLength(1);
    expect([await statusOf(first!), await statusOf(second!), await statusOf(followed!)]).toEqual([200, 503, 200]);
  });

  test("limits reports, and reads Lemmy's reason", async () => {
    const [first, second] = [peer.user('first'), other.user('second')];
    await first.send(system, 'Flag', uriOf(ben), { summary: 'Rude' });
    expect(await second.deliver(system, second.activity('Flag', uriOf(ben), { content: 'Rude' }))).toBe(429);
    await system.caughtUp();
    expect(await sql(`select reason from ${live}.reports`)).toEqual([{ reason: `${peer.host}: Rude` }]);
  });
});

test('a forwarded report is filed if it is about a reply to a local user', async () => {
  const [rude, reporter] = [peer.user('friend'), other.user('actor')];
  const notes = [rude.note('Unrelated'), rude.note('Reply', { inReplyTo: `${origin}/objects/${(await ben.post('Mine')).id}` })];
  for (const note of notes) {
    await rude.send(system, 'Create', note);
    await system.caughtUp();
    await reporter.send(system, 'Flag', [rude.uri, note['id']], { content: 'Forwarded' });
  }
  await system.caughtUp();
  expect(await sql(`select post_id from ${live}.reports where reason like '%Forwarded'`)).toEqual([{ post_id: await idOf(notes[1]!) }]);
});

test('a remote account is new, whatever age it claims', async () => {
  const old = peer.user('old', { published: '2020-01-01T00:00:00Z' });
  await old.send(system, 'Like', `${origin}/objects/${(await ben.post('Liked')).id}`);
  const { userId } = (await findActor(services.database, old.uri))!;
  expect((await loadAllowances(contextFor(services, userId), [], 7, Date.now())).isNew).toBe(true);
});

test('unsigned deletions of unknown actors are counted, and only large ones hold up their IP address', async () => {
  const { authenticator, budgets } = services.federation;
  function receive(subnet: string, padding = '') {
    const actor = `${peer.origin}/gone`;
    const body = Buffer.from(JSON.stringify({ type: 'Delete', actor, object: actor, padding }));
    return receiveActivity(services, { method: 'POST', origin, target: '/inbox', headers: {}, subnet, body }).catch(({ status }) => status);
  }
  budgets.unknownDeletions.add('small', limits.inboxUnknownDeletionsPerMinuteMax - 1);
  expect([await receive('small'), await receive('small'), authenticator.unverified.isExhausted('small')]).toEqual([
    'unverified',
    429,
    false,
  ]);
  const outcomes = await Promise.all(Array.from({ length: 12 }, () => receive('large', 'x'.repeat(1_000_000))));
  expect(outcomes.filter((outcome) => outcome === 429)).toHaveLength(2);
});

test("a member's block of a domain hides it, and ends and refuses its follows", { tags: 'journey' }, async () => {
  const [bob, booster, late] = [other.user('bob'), peer.user('booster'), other.user('late')];
  await follow(ada, bob, other);
  await follow(ada, booster, peer);
  await bob.send(system, 'Follow', uriOf(ada));
  const own = await ada.post('Own');
  const [post, reply] = [bob.note('Post'), bob.note('Reply', { ...mentioning(uriOf(ada)), inReplyTo: `${origin}/objects/${own.id}` })];
  for (const note of [post, reply, bob.note('Direct', directTo(ada))]) await bob.send(system, 'Create', note);
  const boosted = late.note('Boosted');
  await booster.send(system, 'Announce', boosted['id'], { to: post['to'] });
  await settle();
  const read = async () => ({
    home: (await homePosts(ada)).map(({ text }) => text).filter((text) => ['Own', 'Boosted'].includes(text)),
    post: (await readPost(ada, (await idOf(post))!))?.['text'],
    replies: (await repliesTo(ada, own.id)).length,
    notifications: (await notificationKinds(ada)).includes('REPLY'),
    messages: await messageTexts(ada, bob.handle),
    conversations: (await sql(`select from ${live}.inbox join ${live}.users on users.id = user_id where handle = 'ada' and is_listed`))
      .length,
  });
  const before = { home: ['Boosted', 'Own'], post: 'Post', replies: 1, notifications: true, messages: ['Direct'], conversations: 1 };
  expect(await read()).toEqual(before);
  const stream = ada.listen<Json>('homeTimeline { node { text } }');
  await stream.connected;

  const app = appAt(origin, ada.token);
  await app.post('domain_blocks', { domain: other.host });
  await late.send(system, 'Follow', uriOf(ada));
  await booster.send(system, 'Announce', late.note('Hidden')['id'], { to: post['to'] });
  await settle();
  await booster.send(system, 'Create', booster.note('Shown'));
  await expect.poll(() => JSON.stringify(stream.entries)).toContain('Shown');
  expect(JSON.stringify(stream.entries)).not.toContain('Hidden');
  expect(await read()).toEqual({ home: ['Own'], post: undefined, replies: 0, notifications: false, messages: [], conversations: 0 });
  expect(await readPost(ben, (await idOf(post))!)).not.toBeNull();
  expect([await relatedHandles(ada, 'followers'), await relatedHandles(ada, 'following')]).toEqual([[], [booster.handle]]);
  expect(other.received.filter(({ type }) => type === 'Reject').flatMap(({ to }) => to)).toEqual(
    expect.arrayContaining([bob.uri, late.uri]),
  );
  expect(await ada.act('follow', `handle: "${bob.handle}"`)).toBe('blocked');
  const { id } = await app.get(`accounts/lookup?acct=${bob.handle}`);
  expect(await app.get(`accounts/relationships?id[]=${id}`)).toMatchObject([{ domain_blocking: true, blocking: false }]);
  const blocking = (host: string) => sql(`select handle from ${live}.users where ${blocksHost('users.id', '$1')}`, host);
  expect([await blocking(other.host), await blocking(peer.host)]).toEqual([[{ handle: 'ada' }], []]);

  await ada.act('unblockDomain', `domain: "${other.host}"`);
  await system.caughtUp();
  await expect.poll(read).toEqual(before);
  await ada.act('blockDomain', `domain: "${other.host}"`);
});

test('a purge removes what a suspended domain has stored, except evidence, and an erasure removes it from the files', async () => {
  const markers: string[] = [];
  const mark = () => markers[markers.push(markerFor(`purged ${markers.length}`)) - 1]!;
  const [sam, blocked] = [spammer.user('sam', { name: mark(), summary: mark() }), spammer.user('blocked')];
  const own = await ben.post('Own');
  await follow(ben, sam, spammer);
  for (const user of [ben, ada]) await sam.send(system, 'Follow', uriOf(user));
  const [post, reported] = [sam.note(mark(), withImage(spammer, mark())), sam.note(markerFor('evidence'))];
  for (const note of [post, reported, sam.note(mark(), directTo(ben))]) await sam.send(system, 'Create', note);
  for (const type of ['Like', 'Announce']) await sam.send(system, type, `${origin}/objects/${own.id}`, { to: post['to'] });
  await blocked.send(system, 'Flag', uriOf(ada), { content: mark() });
  await settle();
  const image = await imageOf(post);
  expect(await statusOf(image)).toBe(200);
  await ben.act('report', `postId: "${await idOf(reported)}", reason: "Spam"`);
  await ben.act('block', `handle: "${blocked.handle}"`);
  await system.runOperation({ job: 'suspend-user', arguments: { handle: 'ada' } }, quietOperation);
  const setRule = (input: string) => root.act('changeDomainRules', input).then(settle);
  await setRule(`set: [{ domain: "${spammer.host}", severity: SUSPEND }]`);
  await expect.poll(async () => (await findActor(services.database, sam.uri))?.isSuspended).toBe(true);

  const purge = (dryRun: boolean) =>
    system.runOperation({ job: 'purge-domain', arguments: { domain: spammer.host, dryRun } }, quietOperation);
  const impact = { accounts: 2, posts: 2, messages: 1, reactions: 2, reports: 1 };
  expect(await purge(true)).toMatchObject({ suspended: true, impact });
  expect((await root.ask('{ domainPurges { domain } }')).domainPurges).toEqual([]);
  await purge(false);
  // A gateway takes the purge and crashes, and its lease ends.
  await claimPurge(services.database);
  await sql('update starling.federation_purges set leased_until = now()');
  await runPurges(services, quietOperation.signal);
  await expect
    .poll(() => root.ask('{ domainPurges { purgedAccounts finishedAt } }'))
    .toEqual({ domainPurges: [{ purgedAccounts: 2, finishedAt: expect.any(String) }] });
  expect(await purge(true)).toMatchObject({ impact: { accounts: 2, posts: 0, messages: 0, reactions: 0, follows: 0, reports: 0 } });

  const { directory, log, media, readSide } = system.node;
  await erase(system.node, { graceMs: 0, operation: quietOperation });
  expect(Object.keys(await findMarkers([directory.path], [...markers, markerFor('evidence')]))).toEqual([markerFor('evidence')]);
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 20, seed: 1 }, media }, quietOperation);
  expect(faults.flatMap(({ examples }) => examples)).toEqual([]);

  await setRule(`remove: ["${spammer.host}"]`);
  await expect.poll(() => findActor(services.database, sam.uri)).toMatchObject({ isSuspended: false, inbox: `${sam.uri}/inbox` });
  expect(await readPost(ben, own.id, 'likeCount repostCount')).toEqual({ likeCount: 0, repostCount: 0 });
  expect((await ben.ask(`{ user(handle: "${blocked.handle}") { viewerBlocks } }`)).user.viewerBlocks).toBe(true);
  expect(await statusOf(image)).toBe(404);
});
