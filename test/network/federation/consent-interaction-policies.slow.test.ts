import { describe, expect, test, vi } from 'vitest';
import { userStreamOf } from '../../../src/events/ids.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { findRemoteObjects } from '../../../src/network/federation/stores/objects/queries.ts';
import { remoteCacheMs } from '../../../src/network/federation/protocol/caches.ts';
import { publicCollection } from '../../../src/network/federation/protocol/document.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { directWrites } from '../../support/direct-writes.ts';
import { homePosts, messageTexts, readPost, relatedHandles, repliesTo } from '../../support/federation/reads.ts';
import { mentioning, type Json, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';
import { gql } from '../../support/graphql-client.ts';
import * as rows from '../../support/migration.ts';
import { toJsonLines } from '../../support/product.ts';
import { serverKey } from '../../support/server-api.ts';

const { system, peer, other, ada, ben, follow, uriOf } = await useScriptedSite({ serverKeys: serverKey });
const { services } = system;

async function followed(name: string, properties?: Json): Promise<ScriptedUser> {
  const user = peer.user(name, properties);
  await follow(ada, user);
  return user;
}

async function send(user: ScriptedUser, type: string, object: unknown, more?: Json): Promise<void> {
  await user.send(system, type, object, more);
  await system.settled();
}

/** Delivers a new post, and returns it with its id on this site. */
async function publish(user: ScriptedUser, content: string, more?: Json): Promise<{ note: Json; id: string }> {
  const note = user.note(content, more);
  await send(user, 'Create', note);
  return { note, id: (await findRemoteObjects(services.database, note['id']))[0]!.id };
}

async function letCachesExpire(): Promise<void> {
  await services.database.query({
    text: `update ${live}.remote_actors set last_update = jsonb_set(last_update::jsonb, '{receivedAt}', to_jsonb(${Date.now() - remoteCacheMs}))`,
  });
  await services.database.query({ text: "update starling.federation_tasks set due_at = now() where name like 'recheck %'" });
  services.federation.wakeUps.dispatchEvent(new Event('tasks'));
  await system.settled();
}

const asVisitor = (query: string): Promise<Json> => gql(system.origin, query);
const profileOf = async ({ handle }: ScriptedUser, fields = 'name'): Promise<Json> =>
  (await ada.ask(`{ user(handle: "${handle}") { ${fields} } }`)).user;

describe('an account', () => {
  test('is hidden while its own server suspends it, and keeps its profile and follows', async () => {
    const sam = await followed('sam', { name: 'Sam' });
    const { id } = await publish(sam, 'Before');
    await send(sam, 'Update', { ...sam.document, name: '', suspended: true });
    // Its server's cache still has the former document.
    await ada.ask(`{ resolve(text: "${sam.handle}") { user { id } } }`);
    expect([await profileOf(sam), await readPost(ada, id)]).toEqual([null, null]);

    await send(sam, 'Update', sam.document);
    expect(await profileOf(sam)).toEqual({ name: 'Sam' });
    expect(await relatedHandles(ada, 'following')).toContain(sam.handle);
    expect((await homePosts(ada))[0]).toMatchObject({ id });
  });

  test('takes the newest Update, whatever the order and the cache', async () => {
    const una = await followed('una', { name: 'Cached' });
    const update = (name: string, second: number) =>
      send(una, 'Update', { ...una.document, name }, { id: `${una.uri}#updates/${1_700_000_000 + second}` });
    await update('Second', 2);
    await update('First', 1);
    await ada.ask(`{ resolve(text: "${una.handle}") { user { id } } }`);
    expect(await profileOf(una)).toEqual({ name: 'Second' });

    una.document['name'] = 'Current';
    await letCachesExpire();
    expect(await profileOf(una)).toEqual({ name: 'Current' });
  });

  test('keeps its handle when it is renamed, and is found and mentioned by its new address', async () => {
    const old = await followed('old', { name: 'Someone' });
    await send(old, 'Update', { ...old.document, preferredUsername: 'phoenix' });
    const address = `phoenix@${peer.host}`;
    const { search } = await ada.ask(
      '{ search(text: "phoenix", type: USERS) { edges { node { ... on User { handle fediverseAddress } } } } }',
    );
    expect(search.edges).toEqual([{ node: { handle: old.handle, fediverseAddress: address } }]);
    expect(await (await old.get(uriOf(await ada.post(`Hello @${old.handle}`)))).json()).toMatchObject({ tag: [{ name: `@${address}` }] });
  });

  test('pins what Add and Remove name, although the fetched collection is stale', async () => {
    const featured = `${peer.origin}/featured`;
    peer.documents.set(featured, { id: featured, orderedItems: [] });
    const pia = await followed('pia', { featured });
    const [one, two] = [pia.note('One'), pia.note('Two')];
    for (const note of [one, two]) await send(pia, 'Add', note['id'], { target: featured });
    await send(pia, 'Remove', one['id'], { target: featured });
    await ada.ask(`{ resolve(text: "${pia.handle}") { user { id } } }`);
    await system.settled();
    expect(await profileOf(pia, 'pinnedPosts { text }')).toEqual({ pinnedPosts: [{ text: 'Two' }] });
    await letCachesExpire();
    expect(await profileOf(pia, 'pinnedPosts { text }')).toEqual({ pinnedPosts: [] });
  });
});

describe('text search', () => {
  const query = '{ search(text: "heron", type: POSTS) { edges { node { ... on Post { id } } } } }';
  const idsIn = ({ search }: Json): string[] => search.edges.map(({ node }: Json) => node.id);

  test('finds the post of an author who has not agreed only for members whom it involves', async () => {
    const shy = await followed('shy');
    const { id } = await publish(shy, 'A heron', mentioning(uriOf(ben)));
    await system.caughtUp();
    expect([await asVisitor(query), await ada.ask(query), await ben.ask(query)].map(idsIn)).toEqual([[], [], [id]]);
    await ada.act('bookmark', `id: "${id}"`);
    await system.caughtUp();
    expect(idsIn(await ada.ask(query))).toEqual([id]);
    await send(shy, 'Update', { ...shy.document, indexable: true });
    await system.caughtUp();
    expect(idsIn(await asVisitor(query))).toEqual([id]);
  });

  test("publishes a member's choice", async () => {
    const read = async (): Promise<Json> => JSON.parse(await (await peer.user('reader').get(uriOf(ben))).text());
    expect(await read()).toMatchObject({ indexable: false });
    await ben.act('changePrivacy', 'indexable: true');
    await system.settled();
    expect(await read()).toMatchObject({ indexable: true });
  });
});

test('visitors do not see the posts that an author hides from the web, and members can still repost them', async () => {
  const gil = await followed('gil', { hidesCcPublicFromUnauthedWeb: true });
  const [open, unlisted] = [await publish(gil, 'Open'), await publish(gil, 'Unlisted', { to: [gil.followers], cc: [publicCollection] })];
  const read = () =>
    asVisitor(`{ user(handle: "${gil.handle}") { posts { edges { node { text } } } } publicTimeline(scope: REMOTE, first: 1) { edges { node { text } } }
      open: post(id: "${open.id}") { text } unlisted: post(id: "${unlisted.id}") { text } }`);
  const page = { edges: [{ node: { text: 'Open' } }] };
  expect(await read()).toEqual({ user: { posts: page }, publicTimeline: page, open: { text: 'Open' }, unlisted: null });
  await ada.act('repost', `id: "${unlisted.id}"`);
  await send(gil, 'Update', { ...gil.document, hidesToPublicFromUnauthedWeb: true });
  await vi.waitFor(async () => expect(JSON.stringify(await read())).not.toMatch(/Open|Unlisted/));
  expect(peer.received).toContainEqual(expect.objectContaining({ type: 'Announce', object: unlisted.note['id'] }));
});

test('neither a migrated repost nor its removal is sent', async () => {
  const max = await followed('max');
  const { id, note } = await publish(max, 'Long ago');
  const { log } = system.node;
  const { idOf } = directWrites(system.node);
  const stream = userStreamOf(idOf(ada.handle));
  const repost = { type: 'PostReposted', postId: id as PostId, authorId: idOf(max.handle), originalTime: 1 } as const;
  await log.append(stream, await log.head(stream), { time: Date.now(), events: [repost] });
  await system.settled();
  expect(await ada.act('undoRepost', `id: "${id}"`)).toBeUndefined();
  await system.settled();
  expect(JSON.stringify(peer.received)).not.toContain(note['id']);
});

test('a migrated post is neither sent nor in the outbox, but its update is sent, with a date, unless it is in a channel', async () => {
  async function migrate(...all: object[]): Promise<unknown> {
    const request = { method: 'POST', headers: { authorization: `Bearer ${serverKey}` }, body: toJsonLines(all) };
    const result = await (await fetch(`${system.origin}/migrate?update`, request)).json();
    await system.settled();
    return result;
  }
  const posts = (text: string) => [rows.post('open', 'cook', 1, { text }), rows.post('secret', 'cook', 1, { text, channel: 'club' })];
  await migrate(rows.user('cook', { handle: 'cook' }), rows.channel('club', 'INVITATION'));
  await send(peer.user('taster'), 'Follow', `${system.origin}/users/cook`);
  expect(await migrate(...posts('Borscht with salt'))).toMatchObject({ created: 2 });
  expect(await (await peer.user('taster').get(`${system.origin}/users/cook/outbox`)).json()).toMatchObject({ orderedItems: [] });
  expect(await migrate(...posts('Borscht with dill'))).toMatchObject({ updated: 2 });
  expect(peer.received.filter((activity) => JSON.stringify(activity).includes('Borscht'))).toMatchObject([
    { type: 'Update', object: { content: '<p>Borscht with dill</p>', published: rows.day(1), updated: expect.any(String) } },
  ]);

  const count = peer.received.length;
  const others = [rows.post('pending', 'cook', 2, { removed: true }), rows.post('old', 'cook', 2, { locked: true, editedAt: rows.day(3) })];
  expect([await migrate(...others), peer.received.slice(count)]).toMatchObject([{ created: 2 }, []]);

  // A row that makes the author private takes the post back from other servers.
  const { id } = peer.received.findLast((activity) => JSON.stringify(activity).includes('Borscht'))!['object'];
  await migrate(rows.user('cook', { locked: true }));
  expect(peer.received.slice(count)).toContainEqual(expect.objectContaining({ type: 'Delete', object: { id, type: 'Tombstone' } }));
  expect((await peer.user('stranger').get(id)).status).toBe(404);
});

test('an Update with a Tombstone deletes a message', async () => {
  const nod = peer.user('nod');
  const { note } = await publish(nod, 'Oops', { to: [uriOf(ada)], cc: [] });
  await send(nod, 'Update', { id: note['id'], type: 'Tombstone' });
  expect(await messageTexts(ada, nod.handle)).toEqual([]);
});

test('a fetch that returns a Tombstone deletes a post', async () => {
  const tom = await followed('tom');
  const { note, id } = await publish(tom, 'Soon gone');
  peer.documents.set(note['id'], { id: note['id'], type: 'Tombstone' });
  await send(tom, 'Update', note['id']);
  expect(await readPost(ada, id)).toBeNull();
});

const quotableBy = (uri: string): Json => ({ interactionPolicy: { canQuote: { automaticApproval: [uri] } } });
const lastReceived = (type: string, from = peer): Json => from.received.findLast((activity) => activity['type'] === type)!;

describe('a quote', async () => {
  const [tina, bob] = [await followed('tina'), await followed('bob')];
  const stateOf = async (id: string): Promise<string> => (await readPost(ada, id, 'quote { state }'))['quote'].state;
  function authorize(quoting: Json, more?: Json): Json {
    const id = `${quoting['id']}/authorization`;
    const properties = { attributedTo: tina.uri, interactingObject: quoting['id'], interactionTarget: quoting['quote'] };
    peer.documents.set(id, { id, type: 'QuoteAuthorization', ...properties, ...more });
    return { ...quoting, quoteAuthorization: id };
  }

  test('between remote users is shown exactly while its authorization is valid', async () => {
    const quoted = await publish(tina, 'For followers to quote', quotableBy(tina.followers));
    const { note, id } = await publish(bob, 'Look', { quote: quoted.note['id'] });
    await send(bob, 'Update', authorize(note, { interactingObject: `${peer.origin}/another` }));
    expect(await stateOf(id)).toBe('UNAVAILABLE');
    const approved = authorize(note);
    await send(bob, 'Update', approved);
    expect(await stateOf(id)).toBe('SHOWN');

    // The version without an authorization may just be late.
    await send(bob, 'Update', note);
    expect(await stateOf(id)).toBe('UNAVAILABLE');
    await letCachesExpire();
    expect(await stateOf(id)).toBe('SHOWN');

    peer.documents.delete(approved['quoteAuthorization']);
    await bob.deliver(system, tina.activity('Delete', approved['quoteAuthorization']));
    await system.settled();
    expect(await stateOf(id)).toBe('REVOKED');
  });

  test('needs no authorization, and asks for none, if the quoted post states no policy', async () => {
    const quoted = await publish(tina, 'From Misskey');
    expect(await stateOf((await publish(bob, 'Look', { quote: quoted.note['id'] })).id)).toBe('SHOWN');
    await ada.post('Look', { quote: quoted.id });
    await system.settled();
    expect(lastReceived('QuoteRequest')).toBeUndefined();
  });

  test('for followers is requested without its content, and keeps only `quote` when it is revoked', async () => {
    const quoted = await publish(tina, 'Quotable', quotableBy(publicCollection));
    const post = await ada.post('Secret remark', { quote: quoted.id, visibility: 'FOLLOWERS' });
    await system.settled();
    const request = lastReceived('QuoteRequest');
    expect(request['instrument']).toMatchObject({ id: uriOf(post), quote: quoted.note['id'] });
    expect(JSON.stringify(request)).not.toContain('Secret');

    await send(other.user('fan'), 'Follow', uriOf(ada));
    await send(tina, 'Accept', request['id'], { result: `${peer.origin}/stamp` });
    await send(tina, 'Delete', `${peer.origin}/stamp`);
    const { object } = lastReceived('Update', other);
    expect([object.quote, object.quoteAuthorization, object.quoteUrl]).toEqual([quoted.note['id'], undefined, undefined]);
  });

  test('in a direct message is approved', async () => {
    const quoted = uriOf(await ada.post('Quote me'));
    const instrument = bob.note('Did you write this?', { to: [uriOf(ada)], cc: [], quote: quoted });
    await send(bob, 'QuoteRequest', quoted, { instrument });
    const authorization = await (await bob.get(lastReceived('Accept')['result'])).json();
    expect(authorization).toMatchObject({ interactingObject: instrument['id'], interactionTarget: quoted });
  });
});

describe('an interaction policy', async () => {
  const gus = await followed('gus');
  const policyOf = (rule: Json): Json => ({ interactionPolicy: { canReply: rule, canAnnounce: rule, canLike: rule } });
  const isCollapsed = async (id: string): Promise<boolean> => (await readPost(ben, id, 'line { hidden }'))['line'].hidden;

  test('refuses what the author forbids, except the reply of someone whom the post mentions', { tags: 'journey' }, async () => {
    const { note, id } = await publish(gus, 'Just saying', { ...policyOf({ automaticApproval: [gus.uri] }), ...mentioning(uriOf(ben)) });
    const forbidden = [ada, ben].map(async (user) => (await readPost(user, id, 'it: viewerForbiddenInteractions'))['it']);
    expect(await Promise.all(forbidden)).toEqual([
      ['LIKE', 'REPLY', 'REPOST'],
      ['LIKE', 'REPOST'],
    ]);
    await expect(ada.post('But', { inReplyTo: id })).rejects.toThrow(/answers-closed/);
    for (const type of ['repost', 'like']) expect(await ada.act(type, `id: "${id}"`)).toBe(`${type}-not-allowed`);
    const stranger = other.user('stranger');
    await send(stranger, 'Create', stranger.note('But', { inReplyTo: note['id'] }));
    await ben.post('Indeed', { inReplyTo: id });
    await system.settled();
    expect(await repliesTo(ada, id)).toMatchObject([{ text: 'Indeed' }]);
  });

  test('holds back a reply and a repost until they are approved, and ends them if they are rejected', async () => {
    await send(other.user('fan'), 'Follow', uriOf(ada));
    const { note, id } = await publish(gus, 'Ask first', policyOf({ always: [gus.uri], approvalRequired: [publicCollection] }));
    other.received.length = 0;
    const [good, bad] = [await ada.post('Good', { inReplyTo: id }), await ada.post('Bad', { inReplyTo: id })];
    await ada.act('repost', `id: "${id}"`);
    await system.settled();
    expect([other.received, await isCollapsed(good.id)]).toEqual([[], true]);

    const [announce, approvedBy] = [lastReceived('Announce')['id'], `${peer.origin}/accepts/1`];
    for (const object of [uriOf(good), announce]) await send(gus, 'Accept', object, { id: approvedBy, target: note['id'] });
    expect(other.received).toMatchObject([
      { type: 'Create', object: { id: uriOf(good), approvedBy } },
      { id: announce, approvedBy },
    ]);
    await send(await followed('meddler'), 'Reject', uriOf(good));
    for (const object of [uriOf(bad), announce]) await send(gus, 'Reject', object);
    expect([await repliesTo(ben, id), await isCollapsed(good.id)]).toMatchObject([[{ id: good.id }], false]);
    expect(await readPost(ada, id, 'replyCount viewerReposted linesBelow { id }')).toEqual({
      linesBelow: [{ id: good.id }],
      replyCount: 1,
      viewerReposted: false,
    });
    expect(await readPost(ada, bad.id, 'isReply linesAbove { id }')).toEqual({ isReply: false, linesAbove: [] });

    const remote = other.user('remote').note('Me too', { inReplyTo: note['id'], approvedBy });
    await send(other.user('remote'), 'Create', remote);
    const remoteId = (await findRemoteObjects(services.database, remote['id']))[0]!.id;
    expect(await isCollapsed(remoteId)).toBe(true);
    peer.documents.set(approvedBy, { id: approvedBy, type: 'Accept', actor: gus.uri, object: remote['id'] });
    await send(other.user('remote'), 'Update', remote);
    expect(await isCollapsed(remoteId)).toBe(false);
  });

  test('of a local thread is published, and each remote reply is answered', async () => {
    await send(gus, 'Follow', uriOf(ada));
    const post = await ada.post('Friends only');
    await ada.act('setWhoMayAnswer', `id: "${post.id}", whoMayAnswer: FOLLOWED`);
    await system.settled();
    expect(lastReceived('Update')['object'].interactionPolicy).toMatchObject({
      canReply: { automaticApproval: [uriOf(ada), `${uriOf(ada)}/following`] },
      canLike: { automaticApproval: [publicCollection] },
      canAnnounce: { automaticApproval: [publicCollection] },
    });
    const { note } = await publish(gus, 'Hello', { inReplyTo: uriOf(post) });
    expect(await (await gus.get(lastReceived('Accept')['id'])).json()).toMatchObject({
      actor: uriOf(ada),
      object: note['id'],
      target: uriOf(post),
    });
    const refused = peer.user('outsider').note('Hello', { inReplyTo: uriOf(post) });
    await send(peer.user('outsider'), 'Create', refused);
    expect(lastReceived('Reject')).toMatchObject({ object: refused['id'] });

    const { viewer } = await ada.ask('{ viewer { id } }');
    await system.services.commands.send(viewer.id, { type: 'LockThread', threadId: post.id as PostId, authority: 'SERVER', locked: true });
    await system.settled();
    expect(lastReceived('Update')['object'].interactionPolicy.canReply.automaticApproval).toEqual([uriOf(ada)]);
    const late = gus.note('Too late', { inReplyTo: uriOf(post) });
    await send(gus, 'Create', late);
    expect(lastReceived('Reject')).toMatchObject({ object: late['id'] });
  });
});

const options = [{ name: 'Tea' }, { name: 'Cake' }];

describe('an edit', async () => {
  const eve = await followed('eve');
  const at = (second: number): Json => ({ updated: new Date(Date.UTC(2026, 0, 1, 0, 0, second)).toISOString() });
  const textOf = async (id: string): Promise<string> => (await readPost(ada, id))['text'];

  test('in the same second as another is fetched, and one that changes nothing is not recorded', async () => {
    const { note, id } = await publish(eve, 'Draft');
    await send(eve, 'Update', { ...note, ...at(0) });
    expect(await readPost(ada, id, 'editedAt')).toEqual({ editedAt: null });
    for (const content of ['First', 'Second']) await send(eve, 'Update', Object.assign(note, { content }, at(1)));
    expect(await textOf(id)).toBe('Second');
  });

  test("that is forwarded is fetched again after the server's cache has expired", async () => {
    const { note, id } = await publish(eve, 'Typo');
    const edited = { ...note, content: 'Fixed', ...at(1) };
    await (await followed('relay')).deliver(system, eve.activity('Update', edited));
    await system.settled();
    peer.documents.set(note['id'], edited);
    await letCachesExpire();
    expect(await textOf(id)).toBe('Fixed');
  });

  test('can add, end, reopen, change and remove a poll', async () => {
    const { note, id } = await publish(eve, 'Which?');
    const [past, future] = [-1, 1].map((days) => ({ type: 'Question', endTime: new Date(Date.now() + days * 86_400_000).toISOString() }));
    async function pollAfter(second: number, changes?: Json): Promise<Json> {
      await send(eve, 'Update', { ...note, ...changes, ...at(second) });
      return (await readPost(ada, id, 'poll { multiple ended }'))['poll'];
    }
    expect(await pollAfter(1, { ...past, oneOf: options, closed: true })).toEqual({ multiple: false, ended: true });
    expect(await pollAfter(2, { ...future, anyOf: options })).toEqual({ multiple: true, ended: false });
    await ada.act('vote', `id: "${id}", choices: [0, 1]`);
    expect(await pollAfter(3)).toBeNull();
  });
});

test("a remote user's vote is final, and closing the poll sends its result", async () => {
  const eve = await followed('voter');
  await send(eve, 'Follow', uriOf(ada));
  const poll = { options: ['Tea', 'Cake'], seconds: 3_600, changeable: true, hidesTotals: true };
  const { id } = await ada.post('Which?', { poll });
  const inReplyTo = `${system.origin}/objects/${id}`;
  for (const name of poll.options)
    await send(eve, 'Create', eve.note('', { name, content: undefined, inReplyTo, to: [uriOf(ada)], cc: [] }));
  expect(await ada.act('closePoll', `id: "${id}"`)).toBeUndefined();
  await system.settled();
  const { endsAt } = (await readPost(ada, id, 'poll { endsAt }'))['poll'];
  const oneOf = [{ replies: { totalItems: 1 } }, { replies: { totalItems: 0 } }];
  expect(peer.received.at(-1)).toMatchObject({ type: 'Update', object: { id: inReplyTo, endTime: endsAt, closed: endsAt, oneOf } });
});

test('a poll in a direct message keeps its options as text', async () => {
  const eve = peer.user('pollster');
  await publish(eve, 'Which?', { type: 'Question', oneOf: options, to: [uriOf(ben)], cc: [] });
  expect(await messageTexts(ben, eve.handle)).toEqual([expect.stringContaining('• Tea\n• Cake')]);
});
