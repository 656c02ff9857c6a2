import { describe, expect, test } from 'vitest';
import { findActor } from '../../../../src/network/federation/stores/actors/queries.ts';
import { publicCollection } from '../../../../src/network/federation/protocol/document.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { homePosts, messageTexts, notificationKinds, readPost, relatedHandles, repliesTo } from '../../../support/federation/reads.ts';
import { mentioning, type ScriptedUser } from '../../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../../support/federation/scripted-site.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';

const { system, peer, other, ada, ben, uriOf, follow } = await useScriptedSite();
const { database } = system.services;

const moderate = (job: 'suspend-user' | 'restore-user', { handle }: ScriptedUser) =>
  system.runOperation({ job, arguments: { handle } }, quietOperation);

describe('local rules', () => {
  const obstacles: Record<string, (local: UserClient, remote: ScriptedUser) => unknown> = {
    none: () => undefined,
    blocked: (local, { handle }) => local.act('block', `handle: "${handle}"`),
    blocking: (local, remote) => remote.send(system, 'Block', uriOf(local)),
    suspended: (_, remote) => moderate('suspend-user', remote),
    deleted: (_, remote) => remote.send(system, 'Delete', remote.uri),
    local_only: (local) => local.act('changePrivacy', 'localOnly: true'),
  };

  test.for(Object.keys(obstacles))('decide whether a remote user reaches a local one (obstacle: %s)', async (name) => {
    const [[local], remote] = [await signUp(system.origin, `u_${name}`), peer.user(name)];
    const post = await local.post('Which?', { poll: { options: ['A', 'B'], seconds: 3_600 } });
    await remote.send(system, 'Like', uriOf(await ada.post('Hello')));
    await obstacles[name]!(local, remote);
    await system.settled();
    const direct = { to: uriOf(local), cc: [] };
    for (const [type, object] of [
      ['Follow', uriOf(local)],
      ['Like', uriOf(post)],
      ['Announce', uriOf(post)],
      ['Create', remote.note('Reply', { inReplyTo: uriOf(post) })],
      ['Create', remote.note('Mention', mentioning(uriOf(local)))],
      ['Create', remote.note('Message', direct)],
      ['Create', remote.note('', { ...direct, name: 'A', inReplyTo: uriOf(post) })],
    ] as const)
      expect(await remote.deliver(system, remote.activity(type, object, { to: publicCollection }))).toBeLessThan(500);
    if (name === 'suspended') await moderate('restore-user', remote);
    await system.settled();

    const count = name === 'none' ? 1 : 0;
    expect(await readPost(local, post.id)).toMatchObject({ likeCount: count, repostCount: count, poll: { voterCount: count } });
    expect(await repliesTo(ben, post.id)).toHaveLength(count);
    expect(await relatedHandles(local, 'followers')).toHaveLength(count);
    expect(await messageTexts(local, remote.handle)).toHaveLength(count);
    expect(await notificationKinds(local)).toHaveLength(5 * count);
  });

  test('reply controls and visibility also hold for replies that are fetched', async () => {
    const [remote, closed, restricted] = [
      peer.user('replier'),
      await ada.post('Closed'),
      await ada.post('Restricted', { visibility: 'FOLLOWERS' }),
    ];
    await ada.act('setWhoMayAnswer', `id: "${closed.id}", whoMayAnswer: NOBODY`);
    await system.caughtUp();
    for (const post of [closed, restricted]) {
      const reply = remote.note('Unwanted', { inReplyTo: uriOf(post) });
      for (const object of [reply, reply['id']]) await remote.send(system, 'Create', object);
      await system.settled();
      expect(await repliesTo(ada, post.id)).toEqual([]);
    }
  });

  test('a followers-only post reaches followers, but not a user whom only its text names', { tags: 'journey' }, async () => {
    const remote = peer.user('private');
    await follow(ben, remote);
    await remote.send(system, 'Create', remote.note('About @ada', { to: remote.followers, cc: [] }));
    await system.settled();
    const [post] = await homePosts(ben);
    expect(post).toMatchObject({ text: 'About @ada' });
    expect(await readPost(ada, post!['id'])).toBeNull();
  });

  test.for(['followers', 'direct'])('an edit that narrows the audience (%s) is not shown to the earlier one', async (audience) => {
    const remote = peer.user(`narrows_${audience}`);
    const first = remote.note('For everyone');
    const narrowed = { to: [audience === 'direct' ? uriOf(ada) : remote.followers, uriOf(ada)], cc: [], tag: mentioning(uriOf(ada)).tag };
    await remote.send(system, 'Create', first);
    await remote.send(system, 'Update', { ...first, ...narrowed, content: 'For Ada', updated: new Date().toISOString() });
    await remote.send(system, 'Create', first);
    await system.settled();
    const postsFor = async (user: UserClient) =>
      (await user.ask(`{ user(handle: "${remote.handle}") { posts { edges { node { text } } } } }`)).user.posts.edges;
    expect(await postsFor(ben)).toEqual([]);
    if (audience === 'direct') expect(await messageTexts(ada, remote.handle)).toEqual(['For Ada']);
    else expect(await postsFor(ada)).toEqual([{ node: { text: 'For Ada' } }]);
  });

  test('a message to two users is not copied if it is repeated after a block', async () => {
    const remote = peer.user('writer');
    const sent = await remote.send(system, 'Create', remote.note('Both', { to: [uriOf(ada), uriOf(ben)], cc: [] }));
    await ben.act('block', `handle: "${remote.handle}"`);
    await remote.deliver(system, sent);
    await system.caughtUp();
    expect([await messageTexts(ada, remote.handle, 'ben'), await messageTexts(ada, remote.handle)]).toEqual([['Both'], []]);
  });

  test('what a suspended user takes back does not return with the account', async () => {
    const [remote, post] = [peer.user('returning'), await ben.post('Root')];
    const notes = [remote.note('Reply', { inReplyTo: uriOf(post) }), remote.note('Message', { to: uriOf(ben), cc: [] })];
    for (const note of notes) await remote.send(system, 'Create', note);
    const done = [await remote.send(system, 'Follow', uriOf(ben)), await remote.send(system, 'Like', uriOf(post))];
    await moderate('suspend-user', remote);
    await system.caughtUp();
    for (const { id } of notes) await remote.send(system, 'Delete', id);
    for (const each of done) await remote.send(system, 'Undo', each);
    await remote.send(system, 'Block', uriOf(ada));
    await moderate('restore-user', remote);
    await system.settled();
    expect(await readPost(ben, post.id, 'likeCount replyCount')).toEqual({ likeCount: 0, replyCount: 0 });
    expect([await messageTexts(ben, remote.handle), await relatedHandles(ben, 'followers')]).toEqual([[], []]);
    expect(await ada.act('follow', `handle: "${remote.handle}"`)).toBe('blocked');
  });

  test('a follower cannot fetch a followers-only post while suspended', async () => {
    const [[local], remote] = [await signUp(system.origin, 'u_followed'), peer.user('reader')];
    await remote.send(system, 'Follow', uriOf(local));
    const post = await local.post('Restricted', { visibility: 'FOLLOWERS' });
    await system.settled();
    expect((await remote.get(uriOf(post))).status).toBe(200);
    await moderate('suspend-user', remote);
    await system.caughtUp();
    expect((await remote.get(uriOf(post))).status).toBe(404);
  });

  test('a followers-only reply reaches the user whom it replies to only if it addresses them', async () => {
    const [remote, post] = [peer.user('discreet'), await ada.post('Root')];
    const reply = { inReplyTo: uriOf(post), to: remote.followers, cc: [] };
    await remote.send(system, 'Create', remote.note('About Ada', reply));
    await remote.send(system, 'Create', remote.note('For Ada', { ...reply, ...mentioning(uriOf(ada)) }));
    await system.settled();
    expect(await repliesTo(ada, post.id)).toMatchObject([{ text: 'For Ada' }]);
  });

  test('a repost for followers only is dropped, because reposts are public here', async () => {
    const [remote, post] = [peer.user('quiet'), await ada.post('Root')];
    await remote.send(system, 'Announce', uriOf(post), { to: remote.followers });
    await system.caughtUp();
    expect(await readPost(ada, post.id, 'repostCount')).toEqual({ repostCount: 0 });
  });

  test('a direct message is not delivered just because a post replies to it', async () => {
    const [author, replier] = [peer.user('unsent'), other.user('replier')];
    const message = author.note('Never sent', { to: uriOf(ada), cc: [] });
    await replier.send(system, 'Create', replier.note('Reply', { inReplyTo: message['id'], ...mentioning(uriOf(ada)) }));
    await system.settled();
    expect(peer.requests).toContain(`GET ${new URL(message['id']).pathname}`);
    expect(await messageTexts(ada, author.handle)).toEqual([]);
  });

  test("a report about one user does not include another user's post", async () => {
    const [own, foreign] = [await ada.post('Reported'), await ben.post('Unrelated')];
    await system.caughtUp();
    await peer.user('reporter').send(system, 'Flag', [ada, own, foreign].map(uriOf), { content: 'Spam' });
    await system.caughtUp();
    expect(await database.query({ text: `select post_id as id from ${live}.reports` })).toEqual([{ id: own.id }]);
  });
});

describe('failing inboxes', () => {
  async function addFailingFollower(name: string, status: number): Promise<ScriptedUser> {
    const remote = other.user(name, { endpoints: {} });
    await remote.send(system, 'Follow', uriOf(ada));
    await system.settled();
    other.intercept = ({ url }, response) => url === `/users/${name}/inbox` && Boolean(response.writeHead(status).end());
    return remote;
  }
  const arrives = (post: { readonly id: string }) =>
    eventually(() => other.received.some(({ object }) => object.id === uriOf(post)), 'the post arrives', 30_000);

  test('410 deletes the account if its actor is gone too', async () => {
    const remote = await addFailingFollower('gone', 410);
    other.documents.set(remote.uri, 410);
    await ada.post('Anyone there?');
    await system.settled();
    expect(await findActor(database, remote.uri)).toBeUndefined();
  });

  test('404 leads to the new inbox', async () => {
    await addFailingFollower('moved', 404);
    other.user('moved', { endpoints: {}, inbox: `${other.origin}/new-inbox` });
    await arrives(await ada.post('Forwarded'));
    expect(other.requests).toContain('POST /new-inbox');
  });

  test("503 for one activity does not hold up other senders' activities", async () => {
    await other.user('healthy').send(system, 'Follow', uriOf(ben));
    await addFailingFollower('broken', 503);
    await ada.post('Stuck');
    await system.settled();
    await arrives(await ben.post('Passing'));
    await system.settled();
    await expect.poll(() => database.query({ text: 'select from starling.federation_peers where failures > 0' })).toEqual([]);
  });
});
