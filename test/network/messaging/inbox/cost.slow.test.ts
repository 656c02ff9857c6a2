import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Command } from '../../../../src/actors/decider.ts';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { userIdOf, userStreamOf, type UserId } from '../../../../src/events/ids.ts';
import type { MessageId } from '../../../../src/network/messaging/direct-messages/events.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { createWriter, postIdOf, type Writer } from '../../../integration/projections/writer.ts';
import { measureDatabaseCost, type DatabaseCost } from '../../../support/database-cost.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

// Inboxes in which the few wanted conversations lie behind many others. Sender 0 wrote first.

interface Shape {
  readonly follows: (sender: number) => boolean;
  readonly hasRead?: (sender: number) => boolean;
  readonly blocks?: (sender: number) => boolean;
  /** The unread conversations and requests. */
  readonly badge: readonly [number, number];
}

const shapes: Readonly<Record<string, Shape>> = {
  strangers: { follows: (sender) => sender < 3, badge: [3, 100] },
  mostly_read: { follows: (sender) => sender !== 1, hasRead: (sender) => sender > 1, badge: [1, 1] },
  all_unread: { follows: () => true, badge: [100, 0] },
  interleaved: { follows: (sender) => sender % 2 === 0, hasRead: (sender) => sender % 2 === 0, badge: [0, 100] },
  blocked_spam: { follows: (sender) => sender < 3, blocks: (sender) => sender > 3, badge: [3, 1] },
};

let system: WholeSystem;
let writer: Writer;
let owners: readonly UserClient[];
let small: ReadonlyMap<string, DatabaseCost>;
let messages = 0;

beforeAll(async () => {
  system = await startWholeSystem();
  writer = createWriter(system.node.log);
  owners = await signUp(system.urls[0], ...Object.keys(shapes));
  await addSenders(0, 200);
  small = await measure('user_2');
  await addSenders(200, 2_000);
});
afterAll(() => system?.stop());

const idOf = (handle: string) => userIdOf(handle as AccountKey, system.node.log.namespace);
const sql = (text: string, ...values: unknown[]) => system.node.readSide!.database.query({ text, values });
const newMessageId = () => postIdOf(++messages) as string as MessageId;
const messageTo = (user: UserId): DomainEvent => ({ type: 'MessageSent', messageId: newMessageId(), to: [user], text: 'hello' });

test('reads and writes cost about the same with 200 and 2,000 conversations', async () => {
  for (const [name, large] of await measure('user_0')) {
    for (const unit of ['statements', 'buffers', 'rows'] as const)
      expect
        .soft(large[unit], `${unit} of ${name}: ${JSON.stringify(large.details[0]?.scans)}`)
        .toBeLessThanOrEqual(2 * Math.max(small.get(name)![unit], unit === 'statements' ? 1 : 20));
  }
});

test('blocking a domain recomputes only the conversations that have a remote member', async () => {
  const { addRemoteUser, send } = directWrites(system.node);
  const owner = owners.find(({ handle }) => handle === 'strangers')!;
  await addRemoteUser('far');
  await send('far@remote.example', {
    type: 'SendMessage',
    standing: 'answered',
    messageId: newMessageId(),
    to: [idOf(owner.handle)],
    text: 'hello',
  });
  const countListed = async () =>
    (
      await sql(
        `select from ${live}.inbox where user_id = $1 and $2 = any(accepted_senders)`,
        idOf(owner.handle),
        idOf('far@remote.example'),
      )
    ).length;
  for (const [type, listed] of Object.entries({ BlockDomain: 0, UnblockDomain: 1 })) {
    const { buffers } = await measureDatabaseCost(system, () => send(owner.handle, { type, domain: 'remote.example' }));
    expect(await countListed(), type).toBe(listed);
    expect(buffers / 2_000, `buffers per conversation of ${type}`).toBeLessThan(15);
  }
});

test('pagination in either direction finds the messages on both sides of thousands of hidden ones', async () => {
  const owner = owners.find(({ handle }) => handle === 'blocked_spam')!;
  const app = appAt(system.urls[0], owner.token);
  await writer.append(userStreamOf(writer.userId(1)), [messageTo(idOf(owner.handle))], Date.now());
  await system.caughtUp();
  const all = await app.all('timelines/direct?limit=1');
  expect(all.map(({ account }) => account.acct).toSorted()).toEqual(['user_0', 'user_1', 'user_1', 'user_2', 'user_3']);
  expect(await app.all(`timelines/direct?limit=1&min_id=${all.at(-1).id}`, 'prev')).toEqual(all.slice(0, -1));
});

async function addSenders(from: number, to: number): Promise<void> {
  const senders = Array.from({ length: to - from }, (_, offset) => from + offset);
  for (let at = 0; at < senders.length; at += 100) await Promise.all(senders.slice(at, at + 100).map(addSender));
  await system.caughtUp();
  for (const [handle, { hasRead = () => false }] of Object.entries(shapes))
    await sql(
      `insert into starling.conversation_marks (user_id, conversation, read)
        select user_id, conversation, place from ${live}.deliveries where user_id = $1 and sender = any($2)`,
      idOf(handle),
      senders.filter(hasRead).map((sender) => writer.userId(sender)),
    );
  await sql('vacuum analyze');
}

async function addSender(sender: number): Promise<void> {
  const id = writer.userId(sender);
  await writer.register(sender, Date.now());
  await writer.append(userStreamOf(id), Object.keys(shapes).map(idOf).map(messageTo));
  for (const [handle, { follows, blocks }] of Object.entries(shapes)) {
    const send = (command: Command) => system.node.commands.send(idOf(handle), command);
    if (follows(sender)) await send({ type: 'FollowUser', followeeId: id });
    if (blocks?.(sender)) await send({ type: 'BlockUser', otherId: id });
  }
}

/** The writes concern `partner`, whom every owner follows. */
async function measure(partner: string): Promise<Map<string, DatabaseCost>> {
  const costs = new Map<string, DatabaseCost>();
  for (const owner of owners)
    for (const [name, action] of Object.entries(actionsOf(owner, partner))) {
      // The first run warms the caches. Either can coincide with a periodic job, whose statements would count too.
      const [first, second] = [await measureDatabaseCost(system, action), await measureDatabaseCost(system, action)];
      costs.set(`${name} (${owner.handle})`, first.statements < second.statements ? first : second);
    }
  return costs;
}

function actionsOf(owner: UserClient, partner: string): Record<string, () => Promise<unknown>> {
  const app = appAt(system.urls[0], owner.token);
  const routes = ['conversations', 'timelines/direct', 'notifications', 'notifications/unread_count'];
  const list = (requests: boolean) => () =>
    owner.ask(`{ conversations(first: 20, requests: ${requests}) { edges { node { unread lastMessage { text } } } } }`);
  async function act(mutation: string, input: string): Promise<void> {
    expect(await owner.act(mutation, input)).toBeUndefined();
    await system.caughtUp();
  }
  return {
    async badge() {
      const counts = await owner.ask('{ unreadConversations requests: unreadConversations(requests: true) }');
      expect(Object.values(counts)).toEqual(shapes[owner.handle]!.badge);
    },
    list: list(false),
    requests: list(true),
    ...Object.fromEntries(routes.map((path) => [`GET ${path}`, () => app.get(path)])),
    async 'send and delete'() {
      const { sendMessage } = await owner.ask(`mutation { sendMessage(input: { to: ["${partner}"], text: "hi" }) { message { id } } }`);
      await act('deleteMessage', `id: "${sendMessage.message.id}"`);
    },
    async 'block and follow'() {
      for (const mutation of ['unfollow', 'block', 'unblock', 'follow']) await act(mutation, `handle: "${partner}"`);
    },
  };
}
