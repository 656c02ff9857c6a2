import { expect, onTestFinished, test } from 'vitest';
import type { CommandClient } from '../../../src/actors/command-client.ts';
import { startDemo } from '../../../src/operations/demo/demo.ts';
import { handles } from '../../../src/operations/demo/people.ts';
import { simulateActivity } from '../../../src/operations/demo/simulation.ts';
import type { Studio } from '../../../src/operations/demo/studio.ts';
import type { Town } from '../../../src/operations/demo/town.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { newCommandId, parseAccountKey, userIdOf } from '../../../src/events/ids.ts';
import { hashPassword } from '../../../src/gateway/sessions/passwords.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { readAll } from '../../support/whole-log.ts';
import { startNode } from '../actors/actor-node.ts';

/** `seedDemo` starts the demo, and simulates a crash after the given number of commands. */
async function startSystem() {
  const { realLog, clock, random, send } = await startNode();
  const seedDemo = async (commandsUntilCrash: number) => {
    const crash = new AbortController();
    let left = commandsUntilCrash;
    const commands: CommandClient = {
      async send(userId, command) {
        if (left-- <= 0) crash.abort();
        crash.signal.throwIfAborted();
        return { reply: await send(userId, command), commandId: newCommandId(random) };
      },
      sendAll: () => Promise.reject(new Error('the demo should not use sendAll')),
    };
    const demo = await startDemo({ log: realLog, commands, clock, random }, { signal: crash.signal, logger: silentLogger });
    onTestFinished(() => demo.stop());
    return demo;
  };
  const registered = async () =>
    (await readAll(realLog)).flatMap(({ events }) => events.flatMap((event) => (event.type === 'UserRegistered' ? [event.handle] : [])));
  const count = async (matches: (event: DomainEvent) => boolean) =>
    (await readAll(realLog)).flatMap(({ events }) => events).filter((event) => matches(event)).length;
  const register = async (name: string, password: string) => {
    const handle = parseAccountKey(name)!;
    await send(userIdOf(handle, realLog.namespace), { type: 'RegisterUser', handle, name, passwordHash: await hashPassword(password) });
  };
  return { seedDemo, registered, count, register };
}

test('a restart after a crash during seeding creates each demo user exactly once', async () => {
  const { seedDemo, registered } = await startSystem();
  await expect(seedDemo(7)).rejects.toThrow();
  expect(await registered()).toHaveLength(7);

  const { welcome } = await seedDemo(Infinity);
  expect(welcome.join()).toContain(`Created the demo with ${handles.length} users.`);
  expect((await registered()).toSorted()).toEqual(handles.toSorted());
});

test('the demo covers the main features in six languages, and is seeded only once', async () => {
  const { seedDemo, count } = await startSystem();
  await seedDemo(Infinity);
  expect((await seedDemo(Infinity)).welcome.join()).toContain('Resumed the demo');
  for (const type of ['AnswerHidden', 'WordMuted', 'TagFollowed', 'PostEdited'])
    expect(await count((event) => event.type === type), type).toBe(1);
  expect(await count((event) => event.type === 'ChannelCreated')).toBe(4);
  // One account and two channels are private.
  expect(await count((event) => event.type === 'AccountLocked')).toBe(3);
  for (const type of ['PostLiked', 'PostReposted', 'ListMemberAdded', 'PollVoted', 'MessageSent'])
    expect(await count((event) => event.type === type), type).toBeGreaterThan(4);
  for (const detail of ['to', 'answers', 'visibility', 'quote', 'poll', 'channel'])
    expect(await count((event) => event.type === 'PostCreated' && detail in event.details!), detail).toBeGreaterThan(0);
  for (const language of ['en', 'de', 'es', 'fr', 'ja', 'ar'])
    expect(await count((event) => event.type === 'PostCreated' && event.details?.language === language), language).toBeGreaterThan(1);
});

test('the demo can be added to the users of the previous demo, unless a real user has one of its handles', async () => {
  const [free, taken] = [await startSystem(), await startSystem()];
  for (const { register } of [free, taken]) await register('bruno', 'murmuration');
  await taken.register('lukas_b', 'a password of his own');
  expect((await free.seedDemo(Infinity)).welcome.join()).toContain('Created the demo');
  expect((await taken.seedDemo(Infinity)).welcome.join()).toContain('has no effect');
});

test('the demo never repeats a picture in a channel, and elsewhere only after 40 threads', async () => {
  let threads = 0;
  const postedAt = new Map<string, number>();
  const repeats: { gap: number; channel: unknown }[] = [];
  const town = {
    clock: { sleep: async () => undefined },
    react: async () => undefined,
    idOf: String,
    channelIdOf: String,
    send: async () => true,
    postThread: async () => void threads++,
    async say(_: string, text: string, { channel }: { channel?: unknown } = {}) {
      if (postedAt.has(text)) repeats.push({ gap: threads - postedAt.get(text)!, channel });
      postedAt.set(text, threads);
      return { post: {} };
    },
  } as unknown as Town;
  const studio = { picture: async () => ({}), video: async () => ({}) } as unknown as Studio;
  const options = { studio, isNew: true, random: seededRandom(1), signal: new AbortController().signal, logger: silentLogger };
  await simulateActivity(town, { follows: [], threads: [] }, options);
  expect(Math.min(...repeats.map(({ gap }) => gap))).toBe(40);
  expect(repeats.filter(({ channel }) => channel)).toEqual([]);
});
