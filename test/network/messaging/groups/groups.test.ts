import { createRestAPIClient } from 'masto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { userIdOf } from '../../../../src/events/ids.ts';
import { redactDeleted } from '../../../../src/operations/log-copy/forget.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { tokenOf } from '../../../support/lived-in/log-in.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { startPushService, type PushService } from '../../../support/push-service.ts';
import { signUp, userClient, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { readAll } from '../../../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { exportOf, groupClient, handlesOf, hold, sendTo } from './client.ts';

let system: WholeSystem;
let pushService: PushService;
let number = 0;
beforeAll(async () => {
  pushService = await startPushService();
  system = await startWholeSystem({ livedIn: true, operators: 'nora', rates: 'on', pushServices: pushService.url });
});
afterAll(async () => {
  await system?.stop();
  await pushService?.close();
});

const job = { signal: new AbortController().signal, report: () => undefined };
const app = ({ token }: UserClient) => appAt(system.urls[0], token);
const operate = ({ handle }: UserClient, type: 'SuspendAccount' | 'DeleteAccount') =>
  system.node.commands
    .send(userIdOf(handle as AccountKey, system.node.log.namespace), { type, byOperator: true })
    .then(() => system.caughtUp());

/** Ann has written to Ben and Cem, in the event format of earlier releases. */
async function startGroup() {
  const [ann, ben, cem, dan] = await signUp(system.urls[0], `ann${++number}`, `ben${number}`, `cem${number}`, `dan${number}`);
  return { ann, ben, cem, dan, group: groupClient(await sendTo(ann, [ben, cem], 'first')) };
}

async function query(user: UserClient, field: string) {
  await system.caughtUp();
  return (await user.ask(`{ it: ${field} }`)).it;
}

const view = (user: UserClient, { id }: { id: string }, fields: string) => query(user, `conversation(id: "${id}") { ${fields} }`);
const lastMessage = async (user: UserClient, group: { id: string }) =>
  (await view(user, group, 'lastMessage { id number text }')).lastMessage;
const listed = async (user: UserClient, filter = 'requests: false'): Promise<string[]> =>
  (await query(user, `conversations(${filter}) { edges { node { id } } }`)).edges.map(({ node }: { node: { id: string } }) => node.id);

test('a new member gets a request, and can neither find nor report an earlier message', { tags: 'journey' }, async () => {
  const { ann, ben, cem, dan, group } = await startGroup();
  const early = await lastMessage(ann, group);
  const changes = dan.listen<{ message?: object }>('messageChanges { message { text } deletedId updated { id } }');
  await eventually(() => changes.entries.length, 'the subscription is active');
  await group.add(ann, [dan]);
  expect(await listed(dan, 'requests: true')).toEqual([group.id]);
  const reply = await app(ben).post('statuses', {
    status: `@${ann.handle} @${cem.handle} @${dan.handle} yes`,
    in_reply_to_id: early.number,
  });
  expect(await app(dan).get(`statuses/${reply.id}`)).toMatchObject({ in_reply_to_id: null });
  expect((await app(dan).get(`statuses/${reply.id}/context`)).ancestors).toMatchObject([
    { content: expect.stringContaining('Added'), in_reply_to_id: null },
  ]);
  expect(await app(dan).refusal('GET', `statuses/${early.number}`)).toMatch(/^404/);
  expect(await query(dan, `message(id: "${early.id}") { media { url } }`)).toBeNull();
  expect(await dan.act('report', `messageId: "${early.id}" reason: "guess"`)).toBe('message-not-found');
  await ben.act('likeMessage', `id: "${early.id}"`);
  await ann.act('deleteMessage', `id: "${early.id}"`);
  await group.send(ann, 'last');
  await eventually(() => JSON.stringify(changes.entries).includes('last'), 'the last message arrives');
  expect(changes.entries.slice(1).filter(({ message }) => !message)).toEqual([]);
});

test('recipients and mentions reach only the people they name', async () => {
  const { ann, ben, cem, dan, group } = await startGroup();
  expect(await sendTo(ann, [ben, cem], 'same group')).toBe(group.id);
  const early = await lastMessage(ann, group);
  await group.add(cem, [dan]);
  const second = await sendTo(ann, [ben, cem], 'without Dan');
  expect(second).not.toBe(group.id);
  const { v1 } = createRestAPIClient({ url: system.urls[0], accessToken: ben.token! });
  const reply = (status: string, inReplyToId: string) => v1.statuses.create({ status, inReplyToId, visibility: 'direct' });
  expect((await reply(`@${ann.handle} @${cem.handle} stale app`, early.number)).url).toContain(second);
  await expect(reply('no mentions', early.number)).rejects.toThrow('Someone has joined');
  const line = await lastMessage(dan, group);
  expect(line.text).toBe(`[Added @${dan.handle} to the group]`);
  expect((await reply('welcome', line.number)).url).toContain(group.id);
  expect((await v1.conversations.list()).map(({ accounts }) => accounts.length)).toEqual([3, 2]);
  await groupClient(second).leave(cem);
  expect([group.id, second]).not.toContain(await sendTo(ben, [ann, cem], 'a third'));
  await group.leave(ben);
  await expect(reply(`@${ann.handle} bye`, line.number)).rejects.toThrow('no longer in this group');
});

test('a name leaves the group read, and a message to its members continues it unless it asks for a new group', async () => {
  const { ann, ben, cem, group } = await startGroup();
  await group.send(ben, 'read');
  await group.rename(ann, 'Committee');
  expect(await view(ben, group, 'unread group { name }')).toEqual({ unread: 0, group: { name: 'Committee' } });
  expect(await query(ben, 'unreadConversations')).toBe(0);
  expect(JSON.stringify(await app(ben).get('notifications'))).not.toContain('Committee');
  expect(await sendTo(ann, [ben, cem], 'from a bot')).toBe(group.id);
  const { conversation } = await ann.ask(`{ conversation(with: ["${ben.handle}", "${cem.handle}"], newGroup: true) { id } }`);
  const second = await sendTo(ann, [ben, cem], 'another subject', { newGroup: true });
  expect(second).toBe(conversation.id);
  expect(second).not.toBe(group.id);
  expect(await sendTo(ben, [ann, cem], 'still unnamed')).toBe(second);
  const { url } = await app(ben).post('statuses', {
    status: `@${ann.handle} @${cem.handle} a reply`,
    in_reply_to_id: (await lastMessage(ben, group)).number,
  });
  expect(url).toContain(group.id);
  await groupClient(second).rename(ann, 'Outing');
  expect([group.id, second], 'neither is their only group').not.toContain(await sendTo(ben, [ann, cem], 'which one?'));
});

test('someone who has left cannot like earlier messages', async () => {
  const { ann, ben, cem, group } = await startGroup();
  const { id } = await lastMessage(ann, group);
  await group.leave(cem);
  expect([await cem.act('likeMessage', `id: "${id}"`), await ben.act('likeMessage', `id: "${id}"`)]).toEqual(['group-left', undefined]);
});

test('a removed member keeps the earlier messages, sees who removed them, and can neither read nor write new ones', async () => {
  const { ann, ben, cem, group } = await startGroup();
  const late = await hold(system, () => group.send(ben, 'on its way'));
  for (let count = 0; count < 2; count += 1) expect(await group.remove(ann, cem, 'commandId: "once"')).toBeUndefined();
  await late();
  await group.rename(ann, 'Without Cem');
  const fields = 'messages { edges { node { text change { kind } removal { member { handle } } } } }';
  const line = { text: `[Removed @${cem.handle} from the group]`, change: null, removal: { member: { handle: cem.handle } } };
  expect(await view(cem, group, `unread group { name viewerHasLeft viewerWasRemoved } ${fields}`)).toMatchObject({
    unread: 1,
    group: { name: null, viewerHasLeft: true, viewerWasRemoved: true },
    messages: { edges: [{ node: line }, { node: { text: 'first', removal: null } }] },
  });
  expect(await group.send(cem, 'let me in')).toBe('group-left');
  expect(await view(ben, group, 'others { handle }')).toEqual({ others: [{ handle: ann.handle }] });
  expect((await exportOf(system, ann))('group-changes.ndjson')).toContain(`"kind":"remove","removed":["${cem.handle}"]`);
});

test('only the longest-standing active member can remove someone or undo a removal', async () => {
  const { ann, ben, cem, dan, group } = await startGroup();
  await group.add(ben, [dan]);
  const owners = async (...users: UserClient[]) =>
    (await Promise.all(users.map((user) => view(user, group, 'viewerOwnsGroup')))).map(({ viewerOwnsGroup }) => viewerOwnsGroup);
  expect(await owners(ann, ben, cem, dan)).toEqual([true, false, false, false]);
  expect([await group.remove(ben, dan), await group.remove(ann, ann)]).toEqual(['not-group-owner', 'not-in-group']);
  await group.remove(ann, cem);
  expect([await group.remove(ann, cem), await group.add(ann, [cem])]).toEqual(['not-in-group', 'group-rejoin-forbidden']);
  await group.run(cem, 'allowGroupRejoin');
  expect([await group.add(ben, [cem]), await group.add(ann, [cem])]).toEqual(['not-group-owner', undefined]);
  await group.leave(ann);
  expect(await owners(ann, ben, cem, dan)).toEqual([false, true, false, false]);
  await operate(ben, 'SuspendAccount');
  expect(await owners(cem, dan)).toEqual([false, true]);
  expect(await group.remove(dan, cem)).toBeUndefined();
  expect(await group.add(dan, [cem])).toBe('group-rejoin-forbidden');
});

test('a one-to-one conversation never becomes a group, nor a group a one-to-one conversation', async () => {
  const { ann, ben, cem, dan, group } = await startGroup();
  await group.leave(cem);
  const pair = groupClient(await sendTo(ann, [ben], 'just us'));
  expect(new Set([await pair.add(ann, [dan]), await pair.rename(ann, 'Us'), await pair.leave(ann)])).toEqual(new Set(['not-a-group']));
  await group.send(ann, 'in the group');
  expect((await lastMessage(ben, pair)).text).toBe('just us');
  await group.leave(ben);
  expect(await group.send(ann, 'alone')).toBe('conversation-closed');
  expect(await group.leave(ann)).toBeUndefined();
});

test('concurrent additions cannot exceed the size limit, and a deleted account frees its seat', async () => {
  const { ann, ben, cem, dan, group } = await startGroup();
  const [eve, ...more] = await signUp(system.urls[0], 'seat0', 'seat1', 'seat2', 'seat3', 'seat4');
  await group.add(ann, more);
  const late = await hold(system, () => group.add(ben, [eve]));
  await group.add(ann, [dan]);
  expect(await late()).toBe('group-members-changed');
  expect(await view(eve, group, 'id')).toBeNull();
  await operate(cem, 'SuspendAccount');
  expect(await group.add(ben, [eve])).toBe('group-full');
  await operate(cem, 'DeleteAccount');
  expect(await group.add(ben, [eve])).toBeUndefined();
  expect(await group.send(eve, 'hello')).toBeUndefined();
});

test('only the person who left can undo it, even against an addition that is on its way', async () => {
  const { ann, ben, dan, group } = await startGroup();
  const late = await hold(system, () => group.add(ben, [dan]));
  await group.add(ann, [dan]);
  expect(await ann.act('deleteMessage', `id: "${(await lastMessage(ann, group)).id}"`)).toBe('message-not-found');
  await group.leave(dan);
  expect(await late()).toBe('group-members-changed');
  for (const allowed of [true, false]) await group.run(dan, 'allowGroupRejoin', `allowed: ${allowed}`);
  expect(await group.add(ann, [dan])).toBe('group-rejoin-forbidden');
  await group.run(dan, 'allowGroupRejoin');
  expect(await group.add(ann, [dan])).toBeUndefined();
  await group.leave(dan);
  expect(await group.add(ann, [dan])).toBe('group-rejoin-forbidden');
});

test('a message that is on its way when someone leaves sends them no Web Push notification', async () => {
  const { ann, ben, cem, group } = await startGroup();
  await cem.act('follow', `handle: "${ann.handle}"`);
  const device = pushService.newDevice(await query(ann, 'webPushKey'));
  await cem.ask('mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { userErrors { code } } }', {
    input: { ...device.subscription, mentions: false, answers: false },
  });
  await group.leave(ben);
  const late = await hold(system, () => group.send(ann, 'too late'));
  await group.leave(cem);
  await late();
  const id = await sendTo(ann, [cem], 'direct');
  await eventually(() => device.received.length, 'a Web Push notification');
  expect(device.received).toMatchObject([{ path: `messages/${id}` }]);
});

test('a retry succeeds once, even after the members have changed', async () => {
  const { ann, ben, cem, dan, group } = await startGroup();
  for (let attempt = 0; attempt < 2; attempt += 1) {
    expect(await group.send(ann, 'once', [ben, cem], 'commandId: "send"')).toBeUndefined();
    expect(await group.add(ann, [dan], 'commandId: "add"')).toBeUndefined();
    expect(await group.leave(ann, 'commandId: "leave"')).toBeUndefined();
  }
  expect((await view(ben, group, 'messages { edges { cursor } }')).messages.edges).toHaveLength(4);
});

test('a member who has blocked the adder still learns of the new member at once', async () => {
  const { ann, ben, cem, dan, group } = await startGroup();
  await ben.act('block', `handle: "${cem.handle}"`);
  const changes = ben.listen('messageChanges { conversation { others { handle } } }');
  await eventually(() => changes.entries.length, 'the subscription is active');
  await group.add(cem, [dan]);
  await eventually(() => JSON.stringify(changes.entries).includes(dan.handle), 'the new member is shown');
  expect(await group.send(ben, 'stale', [ann, cem])).toBe('group-members-changed');
});

test('adding and renaming count toward the rate limits, and leaving does not', async () => {
  const { ann, dan, group } = await startGroup();
  for (let count = 0; count < 10; count += 1) await sendTo(ann, [dan], 'hello?');
  await expect(group.add(ann, [dan])).rejects.toThrow('RATE_LIMITED');
  for (let count = 1; count < 10; count += 1) await group.rename(ann, `Name ${count}`);
  await expect(group.rename(ann, 'Again')).rejects.toThrow('RATE_LIMITED');
  expect(await group.leave(ann)).toBeUndefined();
});

test('a new member can report the name, and a moderator can remove it', async () => {
  const { ann, dan, group } = await startGroup();
  for (const name of ['x'.repeat(limits.groupNameGraphemesMax + 1), '\u200B'])
    expect(await group.rename(ann, name)).toBe('group-name-invalid');
  await group.rename(ann, 'Earlier');
  const earlier = await lastMessage(ann, group);
  await group.rename(ann, ' An\ninsult ');
  await group.add(ann, [dan]);
  const { nameMessageId } = (await view(dan, group, 'group { nameMessageId }')).group;
  expect(await dan.act('report', `messageId: "${earlier.id}" reason: "rude"`)).toBe('message-not-found');
  expect(await dan.act('report', `messageId: "${nameMessageId}" reason: "rude"`)).toBeUndefined();
  const nora = userClient(system.urls[0], 'nora', await tokenOf(system.urls[0], 'nora'));
  const about = `handle: "${ann.handle}" postId: "${nameMessageId}"`;
  expect((await query(nora, `moderation { case(${about}) { post { text } } }`)).case.post.text).toBe('An insult');
  await nora.act('decide', `${about} measures: [DELETE] words: "no"`);
  expect(await view(dan, group, 'group { name }')).toEqual({ group: { name: null } });
});

test('a name is exported and erased with its author, whose additions remain', async () => {
  const { ann, ben, cem, dan, group } = await startGroup();
  await group.rename(ann, 'Heron <club>');
  await group.add(ann, [dan]);
  const file = await exportOf(system, ann);
  expect(file('group-changes.ndjson')).toContain('"name":"Heron <club>"');
  expect(file('messages.html')).toMatch(/Heron &/);
  expect(JSON.parse(file('messages.ndjson')).to).toEqual(handlesOf([ben, cem]));
  await operate(ann, 'DeleteAccount');
  expect(await view(dan, group, 'group { name } others { handle }')).toEqual({
    group: { name: null },
    others: [{ handle: ben.handle }, { handle: cem.handle }],
  });
  expect(JSON.stringify(await readAll(await redactDeleted(system.node.log, job, Infinity)))).not.toContain('<club>');
});

test('a request can be declined, accepted later, archived and unarchived', async () => {
  const { ann, dan } = await startGroup();
  const pair = groupClient(await sendTo(ann, [dan], 'hello'));
  const folders = () =>
    Promise.all(['requests: false', 'requests: true', 'archived: true'].map(async (filter) => (await listed(dan, filter)).length));
  await pair.run(dan, 'declineMessageRequest');
  await pair.send(ann, 'still there?');
  expect(await folders()).toEqual([0, 0, 1]);
  await pair.run(dan, 'acceptMessageRequest');
  expect(await folders()).toEqual([1, 0, 0]);
  expect(await query(dan, 'unreadConversations')).toBe(1);
  await dan.act('archiveConversation', `id: "${pair.id}"`);
  expect(await folders()).toEqual([0, 0, 1]);
  await pair.run(dan, 'unarchiveConversation');
  expect(await folders()).toEqual([1, 0, 0]);
});

test('declining a group leaves it, which does not accept it for those who follow you', async () => {
  const { ben, cem, group } = await startGroup();
  await cem.act('follow', `handle: "${ben.handle}"`);
  await group.run(ben, 'declineMessageRequest');
  expect(await view(ben, group, 'archived group { viewerHasLeft }')).toEqual({ archived: true, group: { viewerHasLeft: true } });
  expect(await view(cem, group, 'isRequest unread')).toEqual({ isRequest: true, unread: 1 });
});

test('verify finds no fault in these groups', async () => {
  const { log, readSide, media } = system.node;
  await system.caughtUp();
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 1, seed: 1 }, media }, job);
  expect(faults.flatMap(({ examples }) => examples)).toEqual([]);
});
