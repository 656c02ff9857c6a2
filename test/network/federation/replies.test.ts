import { expect, test } from 'vitest';
import type { Json } from '../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';

const { system, peer, other, ada, ben, uriOf } = await useScriptedSite();
const [hermit] = await signUp(system.origin, 'hermit');
await hermit.act('changePrivacy', 'localOnly: true');
const [bob, cy] = [peer.user('bob'), other.user('cy')];
for (const remote of [bob, cy]) await remote.send(system, 'Follow', uriOf(ada));

const read = async (uri: string) => (await (await bob.get(uri)).json()) as Json;

test('a post lists its local and remote replies, except those that are restricted, hidden, deleted or kept local', async () => {
  const root = await ada.post('Root');
  const reply = (author: UserClient, more = {}) => author.post('Reply', { inReplyTo: root.id, ...more });
  const [local, remote] = [await reply(ben), cy.note('Reply', { inReplyTo: uriOf(root) })];
  await cy.send(system, 'Create', remote);
  await reply(ada, { visibility: 'FOLLOWERS' });
  await reply(hermit);
  await ada.act('hideAnswer', `id: "${(await reply(ben)).id}"`);
  await ben.act('deletePost', `id: "${(await reply(ben)).id}"`);
  await system.caughtUp();
  const { replies } = await read(uriOf(root));
  expect(replies).toMatchObject({ type: 'Collection', first: { type: 'CollectionPage' } });
  expect(await read(replies.id)).toMatchObject({ id: replies.id, first: replies.first, orderedItems: [uriOf(local), remote['id']] });
  expect(await read(replies.first.next)).toMatchObject({ id: replies.first.next, items: [uriOf(local), remote['id']] });
});

test('a post that is restricted or kept local lists no replies', async () => {
  for (const post of [await ada.post('Secret', { visibility: 'FOLLOWERS' }), await hermit.post('Local')])
    expect((await bob.get(`${uriOf(post)}/replies`)).status).toBe(404);
});

test('Mastodon clients see the number of known servers', async () => {
  expect(await read(`${system.origin}/api/v1/instance`)).toMatchObject({ stats: { domain_count: 2 } });
});
