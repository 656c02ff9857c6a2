import { describe, expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { publicCollection } from '../../../src/network/federation/protocol/document.ts';
import { homePosts, notificationKinds, readPost } from '../../support/federation/reads.ts';
import { mentioning, type Json, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';

const { system, peer, other, ada, ben, follow, uriOf, lastCommit } = await useScriptedSite();
const bob = peer.user('bob');

const ago = (minutes: number) => ({ published: new Date(Date.now() - minutes * 60_000).toISOString() });
const textsOf = (posts: readonly Json[]): string[] => posts.map(({ text }) => text);
const resolve = async (text: string): Promise<Json> =>
  (await ada.ask(`{ resolve(text: "${text}") { user { handle } post { id visibility } } }`)).resolve;
const rest = (path: string, user: UserClient = ada) =>
  fetch(`${system.origin}/api/${path}`, { headers: { authorization: `Bearer ${user.token}` } });
const restJson = async (path: string, user?: UserClient) => (await (await rest(path, user)).json()) as Json;
const statusOf = async ({ id }: Json): Promise<Json> =>
  (await restJson(`v2/search?resolve=true&q=${encodeURIComponent(id)}`))['statuses'][0];

async function settled(): Promise<void> {
  await system.settled();
  await system.caughtUp();
}

async function profileOf({ handle }: ScriptedUser, fields: string): Promise<Json> {
  await settled();
  return (await ada.ask(`{ user(handle: "${handle}") { ${fields} } }`)).user;
}

const postsOf = async (user: ScriptedUser): Promise<string[]> =>
  (await profileOf(user, 'posts(first: 50) { edges { node { text } } }'))['posts'].edges.map(({ node }: Json) => node.text);

/** Serves pages as GoToSocial does: the first has another id than its URL, and only an empty one has no `next`. Returns the first URL. */
function servePages(id: string, items: readonly unknown[], size: number): string {
  for (let at = 0; at < items.length + size; at += size) {
    const orderedItems = items.slice(at, at + size);
    const next = orderedItems.length > 0 ? `${id}?max_id=${at + size}` : undefined;
    peer.documents.set(`${id}?max_id=${at}`, {
      id: `${id}?max_id=${at}`,
      type: 'OrderedCollectionPage',
      totalItems: items.length,
      orderedItems,
      next,
    });
  }
  peer.documents.set(`${id}?page=true`, peer.documents.get(`${id}?max_id=0`)!);
  return `${id}?page=true`;
}

function listReplies(note: Json, replies: readonly Json[]): void {
  const next = servePages(`${note['id']}/replies`, replies.map(({ id }) => id).toReversed(), 10);
  note['replies'] = { type: 'Collection', first: { type: 'CollectionPage', next } };
}

function serveCollection(owner: ScriptedUser, name: string, properties: Json): void {
  const id = `${owner.uri}/${name}`;
  owner.document[name] = id;
  peer.documents.set(id, { id, type: 'OrderedCollection', ...properties });
}

function serveOutbox(owner: ScriptedUser, notes: readonly Json[]): void {
  const activities = notes.map(({ id }) => owner.activity('Create', id));
  serveCollection(owner, 'outbox', { totalItems: 4_500, first: servePages(`${owner.uri}/outbox`, activities, 15) });
}

describe('threads', () => {
  test('a paged thread is fetched with its nested replies, oldest first, and apps are told to ask again', async () => {
    const root = bob.note('Root', ago(100));
    const replies = Array.from({ length: 22 }, (_, index) => bob.note(`Reply ${index}`, { inReplyTo: root['id'], ...ago(90 - index) }));
    listReplies(root, replies);
    listReplies(replies[0]!, [other.user('cy').note('Nested', { inReplyTo: replies[0]!['id'] })]);
    const path = `v1/statuses/${(await statusOf(root))['id']}/context`;
    expect((await fetch(`${system.origin}/api/${path}`)).headers.has('mastodon-async-refresh')).toBe(false);

    const [, id] = /^id="(.+)", retry=3, result_count=0$/.exec((await rest(path)).headers.get('mastodon-async-refresh')!)!;
    await settled();
    expect(await restJson(`v1_alpha/async_refreshes/${id}`)).toEqual({ async_refresh: { id, status: 'finished', result_count: 23 } });
    const again = await rest(path);
    expect(again.headers.has('mastodon-async-refresh')).toBe(false);
    const [first, ...later] = replies.map(({ content }) => `<p>${content}</p>`);
    expect(((await again.json()) as Json)['descendants'].map(({ content }: Json) => content)).toEqual([first, '<p>Nested</p>', ...later]);
  });

  test('a page of replies with their own replies starts no backfill for each of them', async () => {
    const root = bob.note('Parent of a page');
    const reply = bob.note('Listed', { inReplyTo: root['id'] });
    const { id } = (await resolve(root['id']))['post'];
    const { id: replyId } = (await resolve(reply['id']))['post'];
    listReplies(reply, [bob.note('Below the listed one', { inReplyTo: reply['id'] })]);
    await settled();
    const page = 'replies(order: OLDEST) { edges { node { linesBelow { id } } } }';
    await readPost(ada, id, page);
    await settled();
    expect(await readPost(ada, id, page)).toEqual({ replies: { edges: [{ node: { linesBelow: [] } }] } });
    await readPost(ada, replyId, 'linesBelow { id }');
    await settled();
    expect(await readPost(ada, replyId, 'replyCount')).toEqual({ replyCount: 1 });
  });

  test('a topic is fetched from its context, and a delivered reply does not wait for that', async () => {
    const context = `${peer.origin}/topic/1`;
    const root = bob.note('Topic', { context });
    peer.documents.set(context, {
      id: context,
      type: 'OrderedCollection',
      orderedItems: [root['id'], bob.note('Answer', { inReplyTo: root['id'] })['id']],
    });
    const { id } = (await resolve(root['id']))['post'];
    let release: (() => void) | undefined;
    peer.intercept = ({ url }, response) => {
      if (url !== '/topic/1') return false;
      release = () =>
        void response.writeHead(200, { 'content-type': 'application/activity+json' }).end(JSON.stringify(peer.documents.get(context)));
      return true;
    };
    expect(await readPost(ada, id, 'backfill { running }')).toEqual({ backfill: { running: true } });
    await eventually(() => release, 'the context is requested');
    await bob.send(system, 'Create', bob.note('Urgent', { inReplyTo: bob.note('Parent')['id'], ...mentioning(uriOf(ben)) }));
    await eventually(async () => (await notificationKinds(ben)).length > 0, 'the reply arrives');
    release!();
    await settled();
    expect(await readPost(ada, id, 'linesBelow { post { text } } backfill { running found }')).toEqual({
      linesBelow: [{ post: { text: 'Answer' } }],
      backfill: { running: false, found: 1 },
    });
  });

  test('our replies have pages, and a public remote reply is forwarded to followers without its content', async () => {
    const [[host], cy] = [await signUp(system.origin, 'host'), other.user('cy')];
    await bob.send(system, 'Follow', uriOf(host));
    const root = await host.post('Root');
    await settled();
    const reply = cy.note('Open', { inReplyTo: uriOf(root) });
    for (const note of [reply, cy.note('Closed', { inReplyTo: uriOf(root), to: cy.followers, ...mentioning(uriOf(host)) })])
      await cy.send(system, 'Create', note);
    await settled();
    expect(peer.received.filter(({ actor }) => actor === cy.uri).map(({ object }) => object)).toEqual([
      { id: reply['id'], type: 'Note', attributedTo: cy.uri, inReplyTo: uriOf(root) },
    ]);

    await cy.send(system, 'Update', { ...reply, content: 'Edited', updated: new Date().toISOString() });
    await settled();
    await cy.send(system, 'Delete', reply['id']);
    await settled();
    const forwarded = peer.received.filter(({ actor }) => actor === cy.uri).slice(1);
    expect(forwarded).toMatchObject(['Update', 'Delete'].map((type) => ({ type, id: expect.stringContaining(other.origin) })));

    const busy = await ben.post('Busy');
    await Promise.all(Array.from({ length: limits.pageSizeMax + 1 }, () => ben.post('More', { inReplyTo: busy.id })));
    await settled();
    const read = async (uri: string) => (await (await bob.get(uri)).json()) as Json;
    const first = await read((await read(uriOf(busy)))['replies'].first.next);
    const second = await read(first['next']);
    expect([new Set([...first['items'], ...second['items']]).size, second['next']]).toEqual([limits.pageSizeMax + 1, undefined]);
  });
});

describe('profiles and counts', () => {
  test('opening a profile fetches its lock, pins, counts and latest posts, and scrolling fetches older ones', async () => {
    const dan = peer.user('dan');
    const notes = Array.from({ length: 24 }, (_, index) => dan.note(`Post ${index}`, ago(index + 1)));
    await resolve(notes[0]!['id']);
    serveOutbox(dan, notes);
    serveCollection(dan, 'featured', { orderedItems: [notes[1]] });
    serveCollection(dan, 'followers', { totalItems: 12_345 });
    dan.document['manuallyApprovesFollowers'] = true;
    await postsOf(dan);
    expect(await postsOf(dan)).toHaveLength(limits.remoteBackfillMax);
    expect(await profileOf(dan, 'locked followerCount postCount pinnedPosts { text }')).toEqual({
      locked: true,
      followerCount: 12_345,
      postCount: 4_500,
      pinnedPosts: [{ text: 'Post 1' }],
    });

    const account = await restJson(`v1/accounts/lookup?acct=${dan.handle}`);
    expect(account).toMatchObject({ followers_count: 12_345, statuses_count: 4_500 });
    expect((await rest(`v1/accounts/${account['id']}/statuses`)).headers.has('mastodon-async-refresh')).toBe(true);
    expect(await postsOf(dan)).toEqual(notes.map(({ content }) => content));
  });

  test('stated counts are shown with the likes of members, and change without an event', async () => {
    const note = bob.note('Popular', { likes: { totalItems: 249 }, shares: { totalItems: 80 }, replies: { totalItems: 7 } });
    const { id } = (await resolve(note['id']))['post'];
    await settled();
    const before = await lastCommit();
    note['likes'].totalItems = 250;
    await readPost(ada, id, 'backfill { id }');
    await settled();
    expect(await lastCommit()).toBe(before);
    await ada.act('like', `id: "${id}"`);
    await settled();
    expect(await readPost(ada, id, 'likeCount repostCount replyCount')).toEqual({ likeCount: 251, repostCount: 80, replyCount: 7 });
    expect(await statusOf(note)).toMatchObject({ favourites_count: 251, reblogs_count: 80, replies_count: 7 });
  });

  test('the profile of someone who is only reposted is refreshed once a day', async () => {
    const [booster, eve] = [peer.user('booster'), peer.user('eve')];
    await follow(ben, booster);
    const boost = async (name: string) => {
      eve.document['name'] = name;
      await booster.send(system, 'Announce', eve.note('Boosted')['id'], { to: publicCollection });
      return (await profileOf(eve, 'name'))['name'];
    };
    expect([await boost('First'), await boost('Second')]).toEqual(['First', 'First']);
    await system.services.database.query({ text: "update starling.federation_backfills set fresh_until = now() where kind = 'account'" });
    expect(await boost('Third')).toBe('Third');
  });
});

test('a mentioned stranger is resolved, and a silent server does not lose the post', async () => {
  const [third, failing] = [other.user('third'), other.user('failing')];
  other.intercept = ({ url }) => other.origin + url === failing.uri;
  const note = bob.note('Both of you', { to: bob.followers, ...mentioning(uriOf(ada), third.uri, failing.uri) });
  await bob.send(system, 'Create', note);
  await settled();
  expect((await statusOf(note))['mentions'].map(({ acct }: Json) => acct)).toEqual(['ada', third.handle]);
});

test('a follow puts earlier posts into Home by their dates, in both directions of paging', async () => {
  const [[fan], fay] = [await signUp(system.origin, 'fan'), peer.user('fay')];
  await fan.post('Own 1');
  const between = fay.note('Between', { published: new Date(Date.now() + 1).toISOString() });
  // A post of the last second before a follow counts as delivered.
  await eventually(() => Date.now() > Date.parse(between['published']) + 1_100, 'the post is older than the follow');
  await fan.post('Own 2');
  await resolve(fay.handle);
  await settled();
  serveOutbox(fay, [between, fay.note('Old 1', ago(60)), fay.note('Old 2', ago(70))]);
  await follow(fan, fay);
  await settled();
  const expected = ['Own 2', 'Between', 'Own 1', 'Old 1', 'Old 2'];
  expect(textsOf(await homePosts(fan))).toEqual(expected);
  expect(await notificationKinds(fan)).not.toContain('POST');

  const all = await restJson('v1/timelines/home', fan);
  const idsOf = async (query: string) => (await restJson(`v1/timelines/home?${query}`, fan))['map'](({ id }: Json) => id);
  const ids: string[] = all['map'](({ id }: Json) => id);
  for (const [index, id] of ids.entries()) {
    expect(await idsOf(`limit=2&max_id=${id}`)).toEqual(ids.slice(index + 1, index + 3));
    expect(await idsOf(`limit=2&min_id=${id}`)).toEqual(ids.slice(Math.max(0, index - 2), index));
  }
  await fan.act('unfollow', `handle: "${fay.handle}"`);
  await settled();
  expect(textsOf(await homePosts(fan))).toEqual(['Own 2', 'Own 1']);
});

describe('groups', async () => {
  const [member] = await signUp(system.origin, 'member');
  const [group, author, moderator] = [peer.user('boats', { type: 'Group' }), other.user('bram'), peer.user('moderator')];
  const announce = async (inner: Json) => {
    await group.send(system, 'Announce', inner, { to: publicCollection });
    await settled();
  };
  const post = (text: string, more: Json = {}) => author.note(text, { audience: group.uri, ...more });

  test('a group is found by "!name@host", and shows its earlier and featured posts', { tags: 'journey' }, async () => {
    const earlier = [post('Earlier 1', ago(10)), post('Earlier 2', ago(20))];
    serveCollection(group, 'outbox', { orderedItems: earlier.map((note) => group.activity('Announce', author.activity('Create', note))) });
    serveCollection(group, 'featured', { orderedItems: [earlier[1]] });
    const link = (href: string, type: string) => ({
      rel: 'self',
      type: 'application/activity+json',
      href,
      properties: { 'https://www.w3.org/ns/activitystreams#type': type },
    });
    peer.documents.set(`${peer.origin}/.well-known/webfinger?resource=acct:${group.handle}`, {
      links: [link(bob.uri, 'Person'), link(group.uri, 'Group')],
    });
    expect((await resolve(`!${group.handle}`))['user']).toEqual({ handle: group.handle });
    expect(await postsOf(group)).toEqual(['Earlier 1', 'Earlier 2']);
    expect(await profileOf(group, 'pinnedPosts { text }')).toEqual({ pinnedPosts: [{ text: 'Earlier 2' }] });
    expect(await restJson(`v1/accounts/lookup?acct=${group.handle}`)).toMatchObject({ group: true });
    await follow(member, group);
    expect(textsOf(await homePosts(member))).toEqual(['Earlier 1', 'Earlier 2']);
  });

  test("a moderator's deletion ends the group's repost, and an announced update changes the group", async () => {
    const note = post('Off topic');
    await announce(author.activity('Create', note));
    expect(textsOf(await homePosts(member))).toContain('Off topic');
    await announce(moderator.activity('Delete', note['id']));
    expect(textsOf(await homePosts(member))).not.toContain('Off topic');
    group.document['name'] = 'Wooden boats';
    await announce(moderator.activity('Update', group.document));
    expect(await profileOf(group, 'name')).toEqual({ name: 'Wooden boats' });
  });

  test('a restored post returns', async () => {
    const note = post('Restored');
    await resolve(note['id']);
    const deletion = await author.send(system, 'Delete', note['id']);
    await settled();
    expect((await resolve(note['id']))['post']).toBeNull();
    await announce(author.activity('Undo', deletion));
    expect((await resolve(note['id']))['post']).not.toBeNull();
  });

  test('a ban from a community is no personal block', async () => {
    await follow(member, moderator);
    await moderator.send(system, 'Block', uriOf(member), { target: group.uri });
    await settled();
    expect((await member.ask(`{ user(handle: "${moderator.handle}") { viewerFollows } }`)).user.viewerFollows).toBe(true);
  });

  test("a public reply is sent to the parent's group, and a followers-only one is not", async () => {
    const { id } = (await resolve(post('Question')['id']))['post'];
    await member.post('For the group', { inReplyTo: id });
    await member.post('For my followers', { inReplyTo: id, visibility: 'FOLLOWERS' });
    await settled();
    expect(peer.received.filter(({ type, actor }) => type === 'Create' && actor === uriOf(member))).toMatchObject([
      { object: { content: '<p>For the group</p>', audience: group.uri, cc: expect.arrayContaining([group.uri]) } },
    ]);
  });

  test('a post without an audience is found only if anonymous readers get it too', async () => {
    const [open, closed] = ['Open', 'Closed'].map((text) => bob.note(text, { to: undefined, cc: undefined }));
    peer.intercept = ({ url, headers }, response) =>
      peer.origin + url === closed!['id'] && !headers['signature'] && Boolean(response.writeHead(401).end());
    expect((await resolve(open!['id']))['post']).toMatchObject({ visibility: 'UNLISTED' });
    expect((await resolve(closed!['id']))['post']).toBeNull();
  });
});
