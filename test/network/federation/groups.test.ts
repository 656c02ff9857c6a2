import { expect, test } from 'vitest';
import { messageTexts } from '../../support/federation/reads.ts';
import type { Json } from '../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';

const { system, peer, ada, ben, uriOf } = await useScriptedSite();
const [cyd] = await signUp(system.origin, 'cyd');

/** Ada starts a group with Ben and a new remote user. */
async function startGroup(name: string) {
  const remote = peer.user(name);
  await ada.ask(`{ resolve(text: "${remote.handle}") { user { handle } } }`);
  const members = JSON.stringify(['ben', remote.handle]);
  await ada.act('sendMessage', `to: ${members}, text: "Welcome"`);
  await system.settled();
  const { id } = (await ada.ask(`{ conversation(with: ${members}) { id } }`)).conversation;
  const lastNote = (): Json => peer.received.at(-1)!['object'];
  return {
    id,
    remote,
    lastNote,
    async reply(text: string, ...to: UserClient[]): Promise<void> {
      await remote.send(system, 'Create', remote.note(text, { inReplyTo: lastNote()['id'], to: to.map(uriOf), cc: [] }));
      await system.caughtUp();
    },
    lastMessage: async (user: UserClient): Promise<Json> =>
      (await user.ask(`{ conversation(id: "${id}") { lastMessage { text remote { uri } } } }`)).conversation.lastMessage,
  };
}

test('a group stays one thread on both servers after a member is added', async () => {
  const { id, lastNote, reply, lastMessage } = await startGroup('bob');
  await reply('Thanks', ada, ben);
  const { remote } = await lastMessage(ada);
  await ada.act('addGroupMembers', `id: "${id}", handles: ["cyd"]`);
  await ada.act('sendMessage', `conversationId: "${id}", text: "Cyd is here"`);
  await system.settled();
  expect(lastNote()).toMatchObject({ inReplyTo: remote.uri, to: expect.arrayContaining([uriOf(cyd)]) });
  await reply('Hello, all', ada, ben, cyd);
  expect(await lastMessage(cyd)).toEqual({ text: 'Hello, all', remote: { uri: expect.stringContaining(peer.origin) } });
});

test('a reply does not reach a member whom it does not address', async () => {
  const { id, remote, reply, lastMessage } = await startGroup('dan');
  await ada.act('addGroupMembers', `id: "${id}", handles: ["cyd"]`);
  await reply('Not for Cyd', ada, ben);
  expect((await lastMessage(cyd))['text']).not.toBe('Not for Cyd');
  expect(await messageTexts(ada, 'ben', remote.handle)).toEqual(['Not for Cyd']);
});

test('a reply does not bring back a member who has left', async () => {
  const { id, remote, reply, lastMessage } = await startGroup('eve');
  await ben.act('leaveGroup', `id: "${id}"`);
  await reply('Still there?', ada, ben);
  expect((await lastMessage(ada))['text']).toBe('Still there?');
  expect((await lastMessage(ben))['text']).not.toBe('Still there?');
  expect(await messageTexts(ben, 'ada', remote.handle)).toEqual([]);
});

test('a removed remote member gets no more messages, and their replies are dropped', async () => {
  const { id, remote, reply, lastNote, lastMessage } = await startGroup('fay');
  expect(await ada.act('removeGroupMember', `id: "${id}", handle: "${remote.handle}"`)).toBeUndefined();
  await ada.act('sendMessage', `conversationId: "${id}", text: "Between us"`);
  await system.settled();
  expect(lastNote()['content']).toContain('Welcome');
  await reply('I am still here', ada, ben);
  expect((await lastMessage(ben))['text']).toBe('Between us');
  expect(await messageTexts(ada, 'ben', remote.handle)).toEqual([]);
});

test('a reply from another server stays in a named group', async () => {
  const { id, reply, lastMessage } = await startGroup('ida');
  await ada.act('renameGroup', `id: "${id}", name: "Committee"`);
  await reply('Agreed', ada, ben);
  expect((await lastMessage(ben))['text']).toBe('Agreed');
});

test('replies reach nobody after all local members have left, even if their parent is unknown', async () => {
  const { id, remote, reply } = await startGroup('gus');
  for (const member of [ada, ben]) await member.act('leaveGroup', `id: "${id}"`);
  await reply('Hello?', ada, ben);
  await remote.send(system, 'Create', remote.note('Anyone?', { inReplyTo: `${peer.origin}/unknown`, to: [ada, ben].map(uriOf), cc: [] }));
  await reply('Only for Ada', ada);
  expect([await messageTexts(ada, 'ben', remote.handle), await messageTexts(ada, remote.handle)]).toEqual([[], ['Only for Ada']]);
});

test('a private reply to an unknown post stays out of a group that has only its two users left', async () => {
  const { id, remote } = await startGroup('hal');
  await ben.act('leaveGroup', `id: "${id}"`);
  await remote.send(system, 'Create', remote.note('Unrelated', { inReplyTo: `${peer.origin}/unknown`, to: [uriOf(ada)], cc: [] }));
  await system.caughtUp();
  expect(await messageTexts(ada, remote.handle)).toEqual(['Unrelated']);
});

test('a reply that addresses someone new reaches them in a separate conversation', async () => {
  const { remote, reply, lastMessage } = await startGroup('fay');
  await reply('Ask Cyd', ada, ben, cyd);
  expect(await messageTexts(cyd, 'ada', 'ben', remote.handle)).toEqual(['Ask Cyd']);
  expect((await lastMessage(ada))['text']).toBe('Welcome');
});
