import { afterAll, beforeAll, expect, test } from 'vitest';
import type { KnownObject } from '../../../src/network/federation/stores/objects/queries.ts';
import { savePostCounts } from '../../../src/network/federation/stores/remote-content/save-counts.ts';
import { arrivesAtHome } from '../../support/federation/reads.ts';
import { startScriptedPeer, type Json, type ScriptedPeer } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';

let system: FederatedSystem;
let peer: ScriptedPeer;
let ada: UserClient;
let count = 0;

beforeAll(async () => {
  peer = await startScriptedPeer();
  system = await startFederatedSystem([peer.origin]);
  [ada] = await signUp(system.origin, 'ada');
});

afterAll(async () => {
  await system.stop();
  peer.stop();
});

async function totalsOf(id: string): Promise<string> {
  await system.caughtUp();
  const { reactions } = (await ada.ask(`{ post(id: "${id}") { reactions { emoji count } } }`)).post;
  return reactions.map((each: { emoji: string; count: number }) => each.emoji + each.count).join(' ');
}

/** A local post, and a remote user who reacts to it. */
async function localPost() {
  const { id } = await ada.post('Soup');
  const remote = peer.user(`user${++count}`);
  async function deliver(...activities: Json[]): Promise<string> {
    for (const activity of activities) expect(await remote.deliver(system, activity)).toBe(202);
    return totalsOf(id);
  }
  return {
    deliver,
    react: (type: string, properties: Json = {}) => remote.activity(type, `${system.origin}/objects/${id}`, properties),
    undo: (activity: Json) => remote.activity('Undo', activity),
  };
}

test.for<[string, Json, string]>([
  ['Like', {}, '❤️1'],
  ['Like', { content: '😂', _misskey_reaction: '👍🏽' }, '👍1'],
  ['Like', { _misskey_reaction: '❤' }, '❤️1'],
  ['Like', { content: ':blob:', _misskey_reaction: ':blob:' }, '❤️1'],
  ['Like', { content: { emoji: '👍' } }, '❤️1'],
  ['EmojiReact', { content: '🎉' }, '🎉1'],
  ['EmojiReact', { content: '💩' }, '❤️1'],
])('an incoming %s with %j counts as %s', async ([type, properties, expected]) => {
  const { deliver, react } = await localPost();
  expect(await deliver(react(type, properties))).toBe(expected);
});

test('of several incoming reactions, the newest that has not been undone applies', async () => {
  const { deliver, react, undo } = await localPost();
  const [plain, thumb, party] = [react('Like'), react('EmojiReact', { content: '👍' }), react('EmojiReact', { content: '🎉' })];
  expect(await deliver(plain, thumb, party, thumb)).toBe('🎉1');
  expect(await deliver(undo(party))).toBe('👍1');
  expect(await deliver(undo(thumb))).toBe('❤️1');
  expect(await deliver(undo(plain))).toBe('');
});

test('an incoming change has the same result if its Like overtakes its Undo', async () => {
  const { deliver, react, undo } = await localPost();
  const [first, second] = [react('Like', { _misskey_reaction: '😮' }), react('Like', { _misskey_reaction: ':blob:' })];
  expect(await deliver(first, second, undo(first))).toBe('❤️1');
});

test('a reaction is sent as a Like, and a change first undoes the one before', async () => {
  const bob = peer.user('bob');
  await ada.act('follow', `handle: "${bob.handle}"`);
  await system.settled();
  await bob.send(system, 'Accept', peer.received.find(({ type }) => type === 'Follow')!['id']);
  await bob.send(system, 'Create', bob.note('Stew'));
  const { id } = await arrivesAtHome(ada, 'Stew');
  await savePostCounts(system.node.readSide!.database, { id } as KnownObject, { likes: { totalItems: 5 } });
  async function sentAfter(mutation: string, emoji?: string): Promise<Json[]> {
    const before = peer.received.length;
    expect(await ada.act(mutation, `id: "${id}", emoji: ${JSON.stringify(emoji ?? null)}`)).toBeUndefined();
    await system.settled();
    return peer.received.slice(before);
  }
  const undoOf = (like: Json | undefined) => ({ type: 'Undo', object: { type: 'Like', id: like!['id'] } });

  const first = await sentAfter('like', '👍');
  expect(first).toMatchObject([{ type: 'Like', content: '👍', _misskey_reaction: '👍' }]);
  expect(await totalsOf(id)).toBe('❤️5 👍1');
  expect(await sentAfter('like')).toEqual([]);
  const second = await sentAfter('like', '🎉');
  expect(second).toMatchObject([undoOf(first[0]), { type: 'Like', content: '🎉' }]);
  const third = await sentAfter('like', '❤️');
  expect(third).toMatchObject([undoOf(second[1]), { type: 'Like' }]);
  expect(Object.keys(third[1]!).filter((name) => /content|reaction/.test(name))).toEqual([]);
  expect(await sentAfter('unlike')).toMatchObject([undoOf(third[1])]);
});
