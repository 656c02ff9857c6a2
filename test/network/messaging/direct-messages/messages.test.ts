import { writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { newTimedId, userIdOf } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { openStorage } from '../../../../src/media/storage.ts';
import { sweep } from '../../../../src/network/instance/media/sweeper.ts';
import { createUploads } from '../../../../src/network/instance/media/uploads.ts';
import type { MessageId } from '../../../../src/network/messaging/direct-messages/events.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { redactDeleted } from '../../../../src/operations/log-copy/forget.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { tokenOf } from '../../../support/lived-in/log-in.ts';
import { userClient, signUp, type UserClient } from '../../../support/user-client.ts';
import { download, upload } from '../../../support/images.ts';
import { startPushService, type PushService } from '../../../support/push-service.ts';
import { createTempDir } from '../../../support/temp-dir.ts';
import { eventually } from '../../../support/wait-for.ts';
import { readAll } from '../../../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { readZip } from '../../../support/zip.ts';

let system: WholeSystem;
let pushService: PushService;
let warden: UserClient;
let number = 0;

beforeAll(async () => {
  pushService = await startPushService();
  system = await startWholeSystem({ secondGateway: true, livedIn: true, operators: 'nora', rates: 'on', pushServices: pushService.url });
  warden = userClient(system.urls[0], 'nora', await tokenOf(system.urls[0], 'nora'));
});
afterAll(async () => {
  await system?.stop();
  await pushService?.close();
});

const quiet = { signal: new AbortController().signal, report: () => undefined };
const sql = (text: string) => system.node.readSide!.database.query({ text });
const threeUsers = () => signUp(system.urls[0], `ann${++number}`, `ben${number}`, `cem${number}`);
const idOf = ({ handle }: UserClient) => userIdOf(handle as AccountKey, system.node.log.namespace);
const atOtherGateway = ({ handle, token }: UserClient) => userClient(system.urls[1], handle, token);
const readLatest = async (user: UserClient, field: string) => (
  await system.caughtUp(),
  (await atOtherGateway(user).ask(`{ it: ${field} }`)).it
);
const relate = async (user: UserClient, mutation: string, other: UserClient) => (
  await user.act(mutation, `handle: "${other.handle}"`),
  system.caughtUp()
);
/** Erases as if every appeal period had ended. */
const logAfterErasure = async () => JSON.stringify(await readAll(await redactDeleted(system.node.log, quiet, Infinity)));

/** Returns the message with its `conversationId`, or the error code. */
async function send(from: UserClient, to: readonly { handle: string }[] | string, text: string, more: object = {}) {
  const document = `mutation ($input: SendMessageInput!) { sendMessage(input: $input) {
    message { id number conversation { id } media { url } } userErrors { code } } }`;
  const target = typeof to === 'string' ? { conversationId: to } : { to: to.map(({ handle }) => handle) };
  const { message, userErrors } = (await from.ask(document, { input: { ...target, text, ...more } })).sendMessage;
  return userErrors[0]?.code ?? { ...message, conversationId: message?.conversation.id };
}

async function textsIn(user: UserClient, conversationId: string): Promise<string[] | undefined> {
  const found = await readLatest(user, `conversation(id: "${conversationId}") { messages { edges { node { text } } } }`);
  return found?.messages.edges.map(({ node }: { node: { text: string } }) => node.text).toReversed();
}

async function listOf(user: UserClient, requests = false): Promise<string[]> {
  const { edges } = await readLatest(user, `conversations(requests: ${requests}) { edges { node { unread lastMessage { text } } } }`);
  return edges.map(({ node }: { node: { unread: number; lastMessage: { text: string } } }) => `${node.lastMessage.text} ${node.unread}`);
}

test(
  'two users who message each other concurrently share one conversation, which nobody else can access',
  { tags: 'journey' },
  async () => {
    const [ann, ben, cem] = await threeUsers();
    const [first, second] = await Promise.all([send(ann, [ben], `#psst @${cem.handle}`), send(atOtherGateway(ben), [ann, ben], 'psst')]);
    expect(first.conversationId).toBe(second.conversationId);
    expect(await textsIn(ben, first.conversationId)).toHaveLength(2);
    expect(await readLatest(ben, `message(id: "${first.number}") { id }`)).toEqual({ id: first.id });
    for (const outsider of [cem, warden]) {
      for (const field of [
        `message(id: "${first.id}")`,
        `message(id: "${first.number}")`,
        `conversation(id: "${first.conversationId}")`,
        `node(id: "${first.id}")`,
      ])
        expect(await readLatest(outsider, `${field} { id }`)).toBeNull();
      expect(await send(outsider, first.conversationId, 'me too')).toBe('conversation-not-found');
      expect(await outsider.act('markConversationRead', `id: "${first.conversationId}"`)).toBe('conversation-not-found');
      expect(await outsider.act('report', `messageId: "${first.id}" reason: "x"`)).toBe('message-not-found');
    }
    expect(await readLatest(cem, 'unreadNotifications')).toBe(0);
    expect(await ben.act('deleteMessage', `id: "${first.id}"`)).toBe('message-not-found');
    expect(await system.node.metrics.text()).toContain('command="SendMessage"');
  },
);

test('validates input, allows eight participants, and is idempotent', async () => {
  const [ann, ...others] = [...(await threeUsers()), ...(await threeUsers()), ...(await threeUsers())] as const;
  const [ben] = others;
  for (const to of [[], [ann], others]) await expect(send(ann, to, 'hi')).rejects.toThrow('between 1 and 7 other people');
  await expect(send(ann, [ben], 'hi', { conversationId: 'x' })).rejects.toThrow('either');
  await expect(send(ann, [ben], '\0')).rejects.toThrow('NUL');
  expect(await send(ann, [{ handle: 'no one' }], 'hi')).toBe('user-not-found');
  expect(await send(ann, [ben], ' ')).toBe('message-empty');
  expect(await send(ann, [ben], 'x'.repeat(2_001))).toBe('message-too-long');
  expect(await textsIn(others[7], (await send(ann, others.slice(1), 'all')).conversationId)).toEqual(['all']);
  const once = await send(ann, [ben], 'once', { commandId: 'same' });
  await relate(ben, 'block', ann);
  expect(await send(ann, once.conversationId, 'once', { commandId: 'same' })).toEqual(once);
  expect(await textsIn(ann, once.conversationId)).toEqual(['once']);
});

test('delivers messages, read receipts and deletions across gateways, except disabled read receipts', { tags: 'journey' }, async () => {
  const [ann, ben, cem] = await threeUsers();
  const changes = atOtherGateway(ann).listen('messageChanges { message { text } deletedId conversation { readMarks { upTo } } }');
  let seen = 0;
  const next = async () => (await eventually(() => changes.entries.length > seen, 'a subscription event'), changes.entries[seen++]);
  expect(await next()).toMatchObject({ conversation: null });
  // Closing one subscription must not affect the others.
  const leaving = atOtherGateway(cem).listen('messageChanges { deletedId }');
  await eventually(() => leaving.entries.length > 0, 'a second subscription has begun');
  await leaving.stop();
  await send(ben, [cem], 'not for ann');
  const { conversationId } = await send(ann, [ben], 'a request');
  const read = () => ben.act('markConversationRead', `id: "${conversationId}" upTo: "999999999999999999"`);
  expect(await next()).toMatchObject({ message: { text: 'a request' } });
  await read();
  const reply = await send(ben, conversationId, 'yes');
  expect(await next()).toMatchObject({ message: { text: 'yes' }, conversation: { readMarks: [] } });
  const second = await send(ann, conversationId, 'good');
  await next();
  expect(await listOf(ben)).toEqual(['good 1', 'not for ann 0']);
  await read();
  expect(await next()).toMatchObject({ conversation: { readMarks: [{ upTo: second.number }] } });

  await ben.act('changePrivacy', 'hidesReadMarks: true');
  await send(ann, conversationId, 'and?');
  expect(await next()).toMatchObject({ conversation: { readMarks: [] } });
  await read();
  await ben.act('changePrivacy', 'hidesReadMarks: false');
  await ben.act('deleteMessage', `id: "${reply.id}"`);
  expect(await next()).toMatchObject({ deletedId: reply.id, conversation: { readMarks: [{ upTo: second.number }] } });
  await ann.act('changePrivacy', 'hidesReadMarks: true');
  expect(await readLatest(ann, `conversation(id: "${conversationId}") { readMarks { upTo } }`)).toEqual({ readMarks: [] });
});

test('a block rejects new messages and permanently drops those in flight, while a group conversation continues', async () => {
  const [ann, ben, cem] = await threeUsers();
  const [{ conversationId }, group] = [await send(ann, [ben], 'before'), await send(cem, [ann, ben], 'hello')];
  await relate(ben, 'block', ann);
  for (const to of [conversationId, [ben, warden]]) expect(await send(ann, to, 'no')).toBe('conversation-closed');
  expect(await textsIn(ben, conversationId)).toEqual([]);
  // Simulate a gateway that has not seen the block yet.
  const messageId = newTimedId(system.node.clock, system.node.random) as MessageId;
  await system.node.commands.send(idOf(ann), { type: 'SendMessage', messageId, to: [idOf(ben)], text: 'crossed', standing: 'answered' });
  await send(ann, group.conversationId, 'during');
  await ben.act('unblock', `handle: "${ann.handle}"`);
  await send(ann, conversationId, 'after');
  expect([await textsIn(ben, conversationId), await textsIn(ann, conversationId)]).toEqual([
    ['before', 'after'],
    ['before', 'crossed', 'after'],
  ]);
  expect([await textsIn(ben, group.conversationId), await textsIn(cem, group.conversationId)]).toEqual([['hello'], ['hello', 'during']]);
});

test('a stranger gets one entry in message requests and is rate limited, and a muted or limited user gets none', async () => {
  const [spammer, ben, cem] = await threeUsers();
  for (let at = 0; at < 10; at++) await send(spammer, [[ben], [ben, cem], [ben, warden]][at % 3]!, `spam${at}`);
  await expect(send(spammer, [ben], 'more')).rejects.toThrow('RATE_LIMITED');
  expect([await listOf(ben), await listOf(ben, true), await readLatest(ben, 'unreadConversations')]).toEqual([[], ['spam9 4'], 0]);
  await send(ben, [spammer], 'go on');
  await send(spammer, [ben], 'thanks');
  expect(await readLatest(ben, 'unreadConversations')).toBe(1);
  await relate(ben, 'mute', spammer);
  expect([await listOf(ben, true), await readLatest(ben, 'unreadConversations')]).toEqual([[], 0]);
  await warden.act('decide', `handle: "${spammer.handle}" measures: [LIMIT] words: "spam"`);
  expect(await listOf(cem, true)).toEqual([]);
  await relate(cem, 'follow', spammer);
  expect(await listOf(cem)).toEqual(['spam7 3']);
});

test('a new message unarchives a conversation unless it is muted, and Web Push skips muted conversations and strangers', async () => {
  const [ann, ben, cem] = await threeUsers();
  await relate(ann, 'follow', ben);
  const { conversationId } = await send(ben, [ann, cem], 'one');
  const archive = () => ann.act('archiveConversation', `id: "${conversationId}"`);
  await archive();
  expect(await listOf(ann)).toEqual([]);
  await send(ben, conversationId, 'two');
  await ann.ask(`mutation { muteConversation(id: "${conversationId}") { userErrors { code } } }`);
  expect([await listOf(ann), await readLatest(ann, 'unreadConversations')]).toEqual([['two 2'], 0]);
  await archive();
  const device = pushService.newDevice(await readLatest(ann, 'webPushKey'));
  const input = { ...device.subscription, mentions: false, answers: false };
  await ann.ask('mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { userErrors { code } } }', { input });
  await send(ben, conversationId, 'three');
  await send(cem, [ann], 'a stranger');
  const welcome = await send(ben, [ann], 'secret');
  expect(await listOf(ann)).toEqual(['secret 1']);
  await eventually(() => device.received.length, 'a Web Push notification');
  expect(device.received).toMatchObject([{ title: ben.handle, body: 'New message', path: `messages/${welcome.conversationId}` }]);
});

test('moderators can read only the reported message, even after its deletion, and can delete it', async () => {
  const [ann, ben, cem] = await threeUsers();
  const [threat, insult] = [await send(ann, [ben], 'a threat'), await send(ann, [ben], 'an insult')];
  const about = ({ id }: { id: string }) => `handle: "${ann.handle}" postId: "${id}"`;
  expect(JSON.stringify(await readLatest(warden, `moderation { case(${about(threat)}) { post { text } } }`))).not.toContain('threat');
  await ann.act('deleteMessage', `id: "${threat.id}"`);
  expect(await logAfterErasure()).not.toContain('a threat');
  await relate(ben, 'block', ann);
  for (const { id } of [threat, insult]) expect(await ben.act('report', `messageId: "${id}" reason: "look"`)).toBeUndefined();
  const { cases } = await readLatest(
    warden,
    'moderation { cases(first: 100) { post { text isMessage deleted edits { text } } above { text } } }',
  );
  expect(cases.slice(-2)).toMatchObject([
    { post: { text: 'a threat', isMessage: true, deleted: true }, above: [] },
    { post: { text: 'an insult', isMessage: true, deleted: false }, above: [] },
  ]);
  expect(JSON.stringify(await system.runOperation({ job: 'list-reports', arguments: {} }, quiet))).toMatch(/an insult.*a threat/);
  expect(await cem.act('report', `postId: "${threat.id}" author: "${ann.handle}" reason: "x"`)).toBe('post-not-found');
  expect(await warden.act('decide', `${about(insult)} measures: [DELETE] words: "no"`)).toBeUndefined();
  expect(await textsIn(ann, insult.conversationId)).toEqual([]);
  expect((await logAfterErasure()).match(/a threat|an insult/g)).toEqual(['a threat']);
});

test('images need a signed URL, exports include messages, and deleting an account removes its messages', async ({ onTestFinished }) => {
  const [ann, ben, cem] = await threeUsers();
  const { node, urls } = system;
  const { database } = node.readSide!;
  const images = { uploads: createUploads(database), storage: await openStorage(node.media!, node.clock) };
  const sweepLater = async () => {
    await sweep({ ...node, ...node.readSide!, images });
    await sql(`update starling.uploads set lease_ends = lease_ends - interval '2 days'`);
    await sweep({ ...node, ...node.readSide!, images });
  };
  const media = [{ id: (await upload(urls[0], ann.token!)).id }];
  expect(await send(ben, [ann], '', { media })).toBe('media-not-found');
  const sent = await send(ann, [ben, cem], 'my <last> words', { media });
  await send(ben, sent.conversationId, 'farewell');
  await sweepLater();
  const [{ url }] = sent.media;
  expect([(await download(url)).status, (await download(url.split('?')[0])).status]).toEqual([200, 404]);

  const folder = await createTempDir('messages');
  onTestFinished(() => folder.remove());
  await writeFile(
    `${folder.path}/all.zip`,
    (await download(`${urls[0]}/export`, { headers: { authorization: `Bearer ${ann.token}` } })).bytes,
  );
  const exported = (name: string) => readZip(`${folder.path}/all.zip`, name);
  for (const name of ['messages.html', 'messages.ndjson']) expect(exported(name)).toMatch(/farewell.*last.*media_attachments/s);
  expect(exported('outbox.json')).not.toContain('words');

  await ann.act('deleteAccount', 'password: "correct horse battery"');
  await send(cem, sent.conversationId, 'we go on');
  expect(await textsIn(ben, sent.conversationId)).toEqual(['farewell', 'we go on']);
  await sweepLater();
  expect(await images.storage.store.get(`${media[0]!.id}.original`)).toBeUndefined();
  for (const rows of ['messages where sender', 'deliveries where user_id', 'conversations where user_id'])
    expect(await sql(`select from ${live}.${rows} = '${idOf(ann)}'`)).toEqual([]);
  expect(await logAfterErasure()).not.toContain('<last>');
});

test('the operations dashboard and statistics do not reveal that direct messages are sent', async () => {
  const [ann, ben] = await threeUsers();
  await send(ann, [ben], 'unseen');
  await ann.post('seen');
  const rates = async () => JSON.stringify(await warden.ask('{ machineRoom { rates { type } } }'));
  await eventually(async () => (await rates()).includes('CreatePost'), 'the post is counted');
  expect(await rates()).not.toMatch(/message/i);
  expect(JSON.stringify(await readLatest(ben, 'statistics { runs { edges { node { byType { type } } } } }'))).not.toMatch(/message/i);
});

test('verify detects a message delivered to the wrong user, and a replay repairs it', async () => {
  const { log, readSide, media } = system.node;
  const options = { sample: { users: 1, seed: 1 }, media };
  const faults = async () =>
    (await verifySystem({ log, database: readSide!.database }, options, quiet)).faults.flatMap(({ examples }) => examples);
  await system.caughtUp();
  await sql(
    `insert into ${live}.deliveries select message_id, '${idOf(warden)}', place, conversation, sender, is_quiet from ${live}.deliveries order by place limit 1`,
  );
  expect(await faults()).toEqual([expect.stringContaining('deliveries')]);
  await system.runOperation({ job: 'replay', arguments: { force: true } }, quiet);
  expect(await faults()).toEqual([]);
});
