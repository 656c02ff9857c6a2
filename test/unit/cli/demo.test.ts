import { expect, onTestFinished, test } from 'vitest';
import type { CommandClient } from '../../../src/actors/command-client.ts';
import { startDemo } from '../../../src/operations/demo/demo.ts';
import { handles } from '../../../src/operations/demo/people.ts';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { newCommandId, parseHandle, userIdOf } from '../../../src/events/ids.ts';
import { hashPassword } from '../../../src/gateway/sessions/passwords.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { readAll } from '../../support/whole-log.ts';
import { startNode } from '../actors/actor-node.ts';

/** A system to move into, whose process dies after so many commands. */
async function startSystem() {
  const { truth, clock, random, tell } = await startNode();
  const moveIn = async (commandsUntilDeath: number) => {
    const death = new AbortController();
    let left = commandsUntilDeath;
    const commands: CommandClient = {
      async send(userId, command) {
        if (left-- <= 0) death.abort();
        death.signal.throwIfAborted();
        return { reply: await tell(userId, command), commandId: newCommandId(random) };
      },
      sendAll: () => Promise.reject(new Error('the people of the demo send one command at a time')),
    };
    const demo = await startDemo({ log: truth, commands, clock, random }, { signal: death.signal, logger: silentLogger });
    onTestFinished(() => demo.stop());
    return demo;
  };
  const registered = async () =>
    (await readAll(truth)).flatMap(({ events }) => events.flatMap((event) => (event.type === 'UserRegistered' ? [event.handle] : [])));
  const count = async (matches: (event: DomainEvent) => boolean) =>
    (await readAll(truth)).flatMap(({ events }) => events).filter((event) => matches(event)).length;
  const register = async (name: string, password: string) => {
    const handle = parseHandle(name)!;
    await tell(userIdOf(handle, truth.namespace), { type: 'RegisterUser', handle, name, passwordHash: await hashPassword(password) });
  };
  return { moveIn, registered, count, register };
}

test('people whose system died while they moved in all live in it after the next start, each once', async () => {
  const { moveIn, registered } = await startSystem();
  await expect(moveIn(7)).rejects.toThrow();
  expect(await registered()).toHaveLength(7);

  const { welcome } = await moveIn(Infinity);
  expect(welcome.join()).toContain(`Created the demo with ${handles.length} users.`);
  expect((await registered()).toSorted()).toEqual(handles.toSorted());
});

test('the town shows what the network can do, in six languages, and moves in once', async () => {
  const { moveIn, count } = await startSystem();
  await moveIn(Infinity);
  expect((await moveIn(Infinity)).welcome.join()).toContain('Resumed the demo');
  for (const type of ['AnswerHidden', 'WordMuted', 'AccountLocked', 'TagFollowed', 'PostEdited'])
    expect(await count((event) => event.type === type), type).toBe(1);
  for (const type of ['PostLiked', 'PostReposted', 'ListMemberAdded', 'PollVoted', 'MessageSent'])
    expect(await count((event) => event.type === type), type).toBeGreaterThan(4);
  for (const detail of ['to', 'answers', 'visibility', 'quote', 'poll'])
    expect(await count((event) => event.type === 'PostCreated' && detail in event.details!), detail).toBeGreaterThan(0);
  for (const language of ['en', 'de', 'es', 'fr', 'ja', 'ar'])
    expect(await count((event) => event.type === 'PostCreated' && event.details?.language === language), language).toBeGreaterThan(1);
});

test('the town moves in with the people of the former demo, unless somebody else has one of its handles', async () => {
  const [free, taken] = [await startSystem(), await startSystem()];
  for (const { register } of [free, taken]) await register('bruno', 'murmuration');
  await taken.register('lukas_b', 'a password of his own');
  expect((await free.moveIn(Infinity)).welcome.join()).toContain('Created the demo');
  expect((await taken.moveIn(Infinity)).welcome.join()).toContain('has no effect');
});
