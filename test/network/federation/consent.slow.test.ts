import { describe, expect, test, vi } from 'vitest';
import { findRemoteObjects } from '../../../src/network/federation/objects/queries.ts';
import { remoteCacheMs } from '../../../src/network/federation/protocol/caches.ts';
import { publicCollection } from '../../../src/network/federation/protocol/document.ts';
import { live } from '../../../src/network/model/live-schema.ts';
import { homePosts, messageTexts, readPost, relatedHandles } from '../../support/federation/reads.ts';
import { mentioning, type Json, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';
import { gql } from '../../support/graphql-client.ts';

const { system, peer, ada, ben, follow, uriOf } = await useScriptedSite();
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
    expect(await homePosts(ada)).toMatchObject([{ id }]);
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
    expect([await asVisitor(query), await ada.ask(query), await ben.ask(query)].map(idsIn)).toEqual([[], [], [id]]);
    await ada.act('bookmark', `id: "${id}"`);
    expect(idsIn(await ada.ask(query))).toEqual([id]);
    await send(shy, 'Update', { ...shy.document, indexable: true });
    expect(idsIn(await asVisitor(query))).toEqual([id]);
  });

  test("publishes a member's choice", async () => {
    const read = async (): Promise<Json> => (await peer.user('reader').get(uriOf(ben))).json() as Promise<Json>;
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

test('an Update with a Tombstone deletes a message', async () => {
  const nod = peer.user('nod');
  const { note } = await publish(nod, 'Oops', { to: [uriOf(ada)], cc: [] });
  await send(nod, 'Update', { id: note['id'], type: 'Tombstone' });
  expect(await messageTexts(ada, nod.handle)).toEqual([]);
});
