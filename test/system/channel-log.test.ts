import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { noPassword } from '../../src/network/identity/accounts/login-methods.ts';
import { directWrites } from '../support/direct-writes.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { gql } from '../support/graphql-client.ts';
import { serverKey } from '../support/server-api.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { expectTiming } from '../support/timing.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem } from '../support/whole-system.ts';

const [memberCount, postsEach, membersAtOnce] = [1000, 10, 50];
const postCount = memberCount * postsEach;

/** Creates a private channel in which `rogue` has removed every post and banned every member. */
async function createEmptiedChannel(data: string): Promise<string> {
  const system = await startWholeSystem({ data });
  const { send, sendTo, post, idOf, channelIdOf } = directWrites(system.node);
  const [channelId, by] = [channelIdOf('club'), idOf('rogue')];
  async function add(handle: string, role: string): Promise<void> {
    await send(handle, { type: 'RegisterUser', handle, name: handle, passwordHash: noPassword });
    await send(handle, { type: 'FollowUser', followeeId: channelId });
    await sendTo(channelId, { type: 'SetChannelRole', userId: idOf(handle), role, absent: [], isWaiting: true });
  }
  async function addVictim(handle: string): Promise<void> {
    await add(handle, 'MEMBER');
    for (let count = 0; count < postsEach; count += 1) {
      const postId = await post(handle, { channel: channelId });
      await send(handle, { type: 'RemovePost', postId, authority: 'MANAGER', by, channelId, byOperator: true });
    }
    await sendTo(channelId, { type: 'SetChannelRole', by, userId: idOf(handle), role: 'BANNED', formerRole: 'MEMBER', absent: [] });
  }
  await sendTo(channelId, { type: 'CreateChannel', profile: { name: 'Club' }, access: 'APPROVAL', posting: 'MEMBERS' });
  await add('rogue', 'MANAGER');
  for (let first = 0; first < memberCount; first += membersAtOnce) {
    await Promise.all(Array.from({ length: membersAtOnce }, (_, at) => addVictim(`user${first + at}`)));
    await system.caughtUp();
  }
  await system.stop();
  return channelId;
}

test('10,000 removals and 1,000 bans are taken back although the server is killed midway', async () => {
  const dataDirectory = await createFreshData(join(await tempDir('channel-log'), 'data'));
  const id = await createEmptiedChannel(dataDirectory);
  const start = () => startStarling({ dataDirectory, env: { STARLING_SERVER_KEYS: serverKey } });
  let node = await start();
  onTestFinished(async () => {
    await node.kill();
    await endOrphans(dataDirectory);
  });
  const ask = async (document: string) => (await gql(node.url, document, {}, serverKey)).it;
  const read = () => ask(`{ it: channel(id: "${id}") { memberCount latestRevert { isFinished reverted skipped } } }`);

  const startedAt = performance.now();
  const input = `id: "${id}" manager: "rogue" since: "2000-01-01T00:00:00Z"`;
  const request = ask(`mutation { it: revertChannelActions(input: { ${input} }) { position } }`).catch(() => undefined);
  // The first kill interrupts the members, and the second one the posts.
  for (const count of [0, memberCount]) {
    await eventually(async () => (await read()).latestRevert?.reverted > count, `more than ${count} are reverted`, 60_000, 20);
    await node.kill();
    node = await start();
    expect((await read()).latestRevert.isFinished).toBe(false);
  }
  await request;
  await eventually(async () => (await read()).latestRevert.isFinished, 'the revert has finished', 180_000, 200);
  expectTiming(performance.now() - startedAt).toBeLessThan(60_000);

  expect(await read()).toEqual({
    memberCount: memberCount + 1,
    latestRevert: { isFinished: true, reverted: memberCount + postCount, skipped: 0 },
  });
  expect(await ask('{ it: removedPosts { edges { cursor } } }')).toEqual({ edges: [] });
  const { exitCode, output } = await runStarling(['replay', '--data', dataDirectory], { timeoutMs: 120_000 });
  expect(exitCode, output).toBe(0);
}, 480_000);
