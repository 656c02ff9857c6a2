import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { OperationName } from '../../../../src/operations/control/protocol.ts';
import { createTown } from '../../../../src/operations/demo/town.ts';
import { startSmtpServer, type ReceivedMail, type SmtpServer } from '../../../support/smtp-server.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { queueDigests, sendDigests } from '../../../support/digests.ts';

const quiet = { signal: new AbortController().signal, report: () => undefined };
let system: WholeSystem;
let smtp: SmtpServer;
let ben: UserClient;

beforeAll(async () => {
  smtp = await startSmtpServer();
  system = await startWholeSystem({ secondGateway: true, ...smtp.settings, rates: 'off' });
  [ben] = await signUp(system.urls[0], 'ben');
});
afterAll(async () => {
  await system?.stop();
  await smtp?.stop();
});

const run = (job: OperationName, args = {}) => system.runOperation({ job, arguments: args }, quiet);
const sql = (text: string) => system.services.database.query({ text });
const addressOf = ({ handle }: UserClient) => `${handle}@example.org`;

async function subscriber(handle: string, language = 'en'): Promise<UserClient> {
  const [user] = await signUp(system.urls[0], handle);
  await smtp.addConfirmedAddress(system.urls[0], user.token!, addressOf(user), language);
  await user.act('follow', 'handle: "ben"');
  await user.act('setEmailDigests', 'enabled: true');
  await system.caughtUp();
  return user;
}

async function message(from: UserClient, to: UserClient): Promise<{ id: string; conversation: { id: string } }> {
  const input = `to: ["${to.handle}"], text: "secret words"`;
  return (await from.ask(`mutation { sendMessage(input: { ${input} }) { message { id conversation { id } } } }`)).sendMessage.message;
}

const queue = () => queueDigests(system);

async function deliver(user: UserClient): Promise<ReceivedMail[]> {
  await sendDigests(system, smtp);
  const mails: ReceivedMail[] = [];
  while (smtp.unreadOf(addressOf(user)).length > 0) mails.push(await smtp.next(addressOf(user)));
  return mails;
}

const quotesIn = (mails: readonly ReceivedMail[]) => mails.map(({ text }) => text.match(/(?<=^> ).*/gm));

test("collects an hour's mentions and messages in one email in the user's language, and retries it", async () => {
  const ada = await subscriber('ada', 'de');
  await ben.post('@ada <b>look</b>\n\nhere');
  await queue();
  await ben.post('@ada the butler did it', { contentWarning: 'Spoiler' });
  const { conversation } = await message(ben, ada);
  await message(ben, ada);
  await queue();
  expect(await sql(`select due_at > now() + interval '30 minutes' as waits from starling.digests`)).toEqual([{ waits: true }]);
  smtp.injectFaults(addressOf(ada), '450 try again');
  const mails = await deliver(ada);
  expect(quotesIn(mails)).toEqual([['@ada <b>look</b> here']]);
  expect(mails[0]!.text).toContain('Der Beitrag hat eine Inhaltswarnung: Spoiler');
  const { subject, links, parsed } = mails[0]!;
  expect(subject).toBe('Was du auf Starling verpasst hast');
  expect(links.filter((link) => link.includes('/messages'))).toEqual([`https://starling.example/messages/${conversation.id}`]);
  expect(parsed.html).not.toMatch(/<b>|butler|secret/);

  await ben.post('@ada later');
  expect(quotesIn(await deliver(ada))).toEqual([['@ada later']]);
});

test('names the group of a message', { tags: 'journey' }, async () => {
  const gus = await subscriber('gus');
  await signUp(system.urls[0], 'hal');
  const send = 'mutation { sendMessage(input: { to: ["gus", "hal"], text: "secret words" }) { message { conversation { id } } } }';
  const { id } = (await ben.ask(send)).sendMessage.message.conversation;
  expect((await deliver(gus))[0]!.text).toContain('ben wrote in one of your groups');
  await ben.act('renameGroup', `id: "${id}", name: "Committee"`);
  await ben.ask(`mutation { sendMessage(input: { conversationId: "${id}", text: "secret words" }) { message { id } } }`);
  const [{ text, parsed }] = (await deliver(gus)) as [ReceivedMail];
  expect(text).toContain('ben wrote in the group “Committee”');
  expect(parsed.html).toContain('>Open the conversation</a>');
});

test('leaves out requests, and whatever was read, deleted, filtered, muted, blocked or suspended after it was queued', async () => {
  const cyd = await subscriber('cyd');
  const [stranger, ...others] = await signUp(system.urls[0], 'stranger', 'muted', 'blocked', 'suspended', 'deleted');
  await ben.post('@cyd read');
  const { cursor } = (await cyd.ask('{ notifications { edges { cursor } } }')).notifications.edges[0];
  for (const other of others) {
    await cyd.act('follow', `handle: "${other.handle}"`);
    await other.post(`@cyd ${other.handle}`);
    await message(other, cyd);
  }
  await message(stranger, cyd);
  const { conversation } = await message(ben, cyd);
  const regretted = await ben.post('@cyd regretted');
  for (const word of ['cricket', 'remains']) await ben.post(`@cyd ${word}`);
  await queue();

  await cyd.ask(`mutation { markNotificationsRead(upTo: "${cursor}") { userErrors { code } } }`);
  await cyd.act('markConversationRead', `id: "${conversation.id}"`);
  await cyd.act('mute', 'handle: "muted"');
  await cyd.act('block', 'handle: "blocked"');
  await cyd.act('muteWord', 'word: "cricket"');
  await ben.act('deletePost', `id: "${regretted.id}"`);
  await run('suspend-user', { handle: 'suspended' });
  await run('delete-user', { handle: 'deleted' });
  const mails = await deliver(cyd);
  expect(quotesIn(mails)).toEqual([['@cyd remains']]);
  expect(mails[0]!.text).not.toContain('sent you a message');
});

test('sends nothing to users who have turned it off, are suspended or have no confirmed address', async () => {
  const [off, away] = [await subscriber('off'), await subscriber('away')];
  const [unconfirmed] = await signUp(system.urls[0], 'unconfirmed');
  expect(await unconfirmed.ask('{ emailDigests }')).toEqual({ emailDigests: false });
  await unconfirmed.act('changeEmail', `address: "${addressOf(unconfirmed)}"`);
  await unconfirmed.act('setEmailDigests', 'enabled: true');
  await ben.post('@off @away @unconfirmed');
  await queue();
  await off.act('setEmailDigests', 'enabled: false');
  await run('suspend-user', { handle: 'away' });
  for (const user of [off, away, unconfirmed])
    expect((await deliver(user)).filter(({ subject }) => subject.includes('missed'))).toEqual([]);

  await ben.post('@off before opting in again');
  await off.act('setEmailDigests', 'enabled: true');
  expect(await deliver(off)).toEqual([]);
});

test('sends nothing old after an import, a replay or the loss of its tables', async () => {
  const dan = await subscriber('dan');
  const town = createTown(system.node, system.node.random, quiet.signal);
  // An id begins with the time of writing.
  const oldId = () => `0150${town.newId().slice(4)}`;
  await ben.post('@dan one');
  await town.send('ben', { type: 'ImportPost', postId: oldId(), text: '@dan imported', history: {} } as never);
  await town.send('ben', { type: 'SendMessage', messageId: oldId(), to: [town.idOf('dan')], text: 'old', standing: 'answered' } as never);
  await ben.post('@dan two');
  const mails = await deliver(dan);
  expect(quotesIn(mails)).toEqual([['@dan two', '@dan one']]);
  expect(mails[0]!.text).not.toContain('sent you a message');

  await run('replay');
  expect(await deliver(dan)).toEqual([]);
  await sql('delete from starling.digest_checkpoints');
  await queue();
  await ben.post('@dan three');
  expect(quotesIn(await deliver(dan))).toEqual([['@dan three']]);
});

test('links to the site when there is too much to list', async () => {
  const eve = await subscriber('eve');
  for (let number = 0; number <= limits.digestItemsMax; number++) await ben.post(`@eve ${number}`);
  const mails = await deliver(eve);
  expect(quotesIn(mails)[0]).toHaveLength(limits.digestItemsMax);
  expect(mails[0]!.links).toContain('https://starling.example/notifications');
});

test('only a POST with the right token unsubscribes, without a login on a members-only site', async () => {
  const fay = await subscriber('fay');
  await run('set-operator', { handle: 'ben' });
  await ben.post('@fay hello');
  const { links, parsed } = (await deliver(fay))[0]!;
  await ben.ask('mutation { setMembersOnly(enabled: true) { userErrors { code } } }');
  expect(parsed.headerLines.map(({ line }) => line).filter((line) => line.startsWith('List-'))).toEqual([
    `List-Unsubscribe: <${links.at(-1)}>`,
    'List-Unsubscribe-Post: List-Unsubscribe=One-Click',
  ]);
  const url = links.at(-1)!.replace(smtp.settings.publicUrl, system.urls[0]);
  async function request(target: string, init?: RequestInit) {
    const { status } = await fetch(target, { ...init, redirect: 'error' });
    await system.caughtUp();
    return [status, (await fay.ask('{ emailDigests }')).emailDigests];
  }
  expect(await request(url)).toEqual([200, true]);
  expect(await request(url.replace(/\w{32}$/, '0'.repeat(32)), { method: 'POST' })).toEqual([404, true]);
  const multipart = new FormData();
  multipart.set('List-Unsubscribe', 'One-Click');
  expect(await request(url, { method: 'POST', body: multipart })).toEqual([200, false]);
  const tail = await system.node.log.tail();
  expect(await request(url, { method: 'POST', body: new URLSearchParams('List-Unsubscribe=One-Click') })).toEqual([200, false]);
  expect(await system.node.log.tail()).toEqual(tail);
});
