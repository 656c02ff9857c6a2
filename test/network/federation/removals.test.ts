import { expect, test } from 'vitest';
import { directWrites } from '../../support/direct-writes.ts';
import { homePosts } from '../../support/federation/reads.ts';
import type { Json } from '../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';

const { system, peer, ada, follow, uriOf } = await useScriptedSite();
const bob = peer.user('bob');
await follow(ada, bob);

async function settled(): Promise<void> {
  await system.settled();
  await system.caughtUp();
}

async function moderate(type: 'RemovePost' | 'RestorePost', handle: string, postId: string): Promise<void> {
  await settled();
  await directWrites(system.node).send(handle, { type, postId, authority: 'SERVER', byOperator: true });
  await settled();
}

async function receiveAndRemove(text: string): Promise<{ note: Json; id: string }> {
  const note = bob.note(text);
  await bob.send(system, 'Create', note);
  await settled();
  const { id } = (await homePosts(ada))[0]!;
  await moderate('RemovePost', bob.handle, id);
  return { note, id };
}

const home = async () => (await homePosts(ada)).map(({ text }) => text);

test('other servers get a Delete for a removed post, and nothing when it is restored', async () => {
  await bob.send(system, 'Follow', uriOf(ada));
  await settled();
  const post = await ada.post('Disputed');
  await moderate('RemovePost', ada.handle, post.id);
  expect((await bob.get(uriOf(post))).status).toBe(410);
  await moderate('RestorePost', ada.handle, post.id);
  expect(peer.received.slice(-2).map(({ type }) => type)).toEqual(['Create', 'Delete']);
});

test('delivering a removed post again neither shows it nor prevents its restoration', async () => {
  const { note, id } = await receiveAndRemove('Repeated');
  await bob.send(system, 'Create', note);
  await settled();
  expect(await home()).not.toContain('Repeated');
  await moderate('RestorePost', bob.handle, id);
  expect(await home()).toContain('Repeated');
});

const changes: Record<string, (note: Json) => Promise<unknown>> = {
  deletes: (note) => bob.send(system, 'Delete', note['id']),
  edits: (note) => bob.send(system, 'Update', { ...note, content: 'Edited', updated: new Date().toISOString() }),
  narrows: (note) => bob.send(system, 'Update', { ...note, to: [`${bob.uri}/followers`], cc: [] }),
};

test.for(Object.keys(changes))('a removed post cannot be restored after its remote author %s it', async (name) => {
  const { note, id } = await receiveAndRemove(name);
  await changes[name]!(note);
  await expect(moderate('RestorePost', bob.handle, id)).rejects.toThrow('post-not-restorable');
});
