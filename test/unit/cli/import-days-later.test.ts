import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { CommandClient } from '../../../src/actors/command-client.ts';
import type { CommandRequest } from '../../../src/actors/command-attempt.ts';
import { commandMessage, type CommandReply } from '../../../src/actors/messages.ts';
import { importNetwork } from '../../../src/import/import-network.ts';
import { newPostId } from '../../../src/network/model/values/post-id.ts';
import { limits } from '../../../src/config/limits.ts';
import { applyOnce } from '../../../src/import/sending/apply-once.ts';
import { quiet, writeFolder } from '../../support/archives.ts';
import { readAll } from '../../support/whole-log.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { startNode } from '../actors/actor-node.ts';
import { deadlineIn } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';

const users = limits.rememberedCommandsMin + 50;
const posts = 3 * limits.rememberedCommandsMin;
const day = 24 * 3_600_000;

function clientOf(node: Awaited<ReturnType<typeof startNode>>, onSend?: (count: number) => unknown) {
  const sendAll: CommandClient['sendAll'] = async (userId, [first, ...rest]) => {
    onSend?.(1 + rest.length);
    const envelopeOf = (request: CommandRequest) => ({ userId, deadline: deadlineIn(node.clock, 10_000), ...request });
    const reply = await node.ask(userId, commandMessage([envelopeOf(first), ...rest.map(envelopeOf)], decider));
    return reply.body as readonly CommandReply[];
  };
  return applyOnce({ sendAll }, node.realLog, { readsFollowees: true });
}

test('an import days later repeats nothing that a user has undone', async () => {
  const folder = await writeFolder({
    'first.csv': 'follower,followee\nann,ben\ncyd,ben\n',
    'follows.csv': 'follower,followee\nann,ben\nann,cyd\n',
    'posts.csv': 'id,author,text,visibility\n1,ben,Hello,public\n2,ann,Psst,followers\n',
    'more.csv': 'id,author,text,visibility\n1,ann,Another,followers\n',
    'removed.csv': 'follower,followee\nben,cyd\n',
    'reactions.csv': 'user,post,type\nann,1,like\nann,1,repost\n',
  });
  const node = await startNode({ limits: { passivateAfterMs: day } });
  const { realLog: log, clock } = node;
  const run = (files: Record<string, string>) =>
    importNetwork(
      {
        ...Object.fromEntries(Object.entries(files).map(([key, name]) => [key, join(folder, name)])),
        passwordHash: '!',
        seed: 1,
        inFlight: 8,
      },
      { ...quiet, commands: clientOf(node), namespace: log.namespace, clock },
    );
  const [ann, ben, cyd] = [node.userOf('ann'), node.userOf('ben'), node.userOf('cyd')];
  await run({ follows: 'first.csv' });
  await node.send(ann, { type: 'FollowUser', followeeId: cyd });
  const files = { follows: 'follows.csv', posts: 'posts.csv', reactions: 'reactions.csv' };
  expect(await run(files)).toMatchObject({ locked: 1 });

  const { postId } = (await readAll(log)).flatMap(({ events }) => events).find((event) => event.type === 'PostLiked')!;
  for (const followeeId of [ben, cyd]) await node.send(ann, { type: 'UnfollowUser', followeeId });
  for (const type of ['UnlikePost', 'UndoRepost'] as const) await node.send(ann, { type, postId, authorId: ben });
  await node.send(ann, { type: 'ChangeLock', locked: false });
  await clock.advance(3 * day);
  for (let count = 0; count <= limits.rememberedCommandsMin; count++) await node.send(ann, { type: 'BookmarkPost', postId, authorId: ben });

  const before = await log.tail();
  expect(await run(files)).toMatchObject({ repeated: 6 });
  expect(await log.tail()).toEqual(before);
  expect(await run({ posts: 'more.csv' })).toMatchObject({ locked: 1 });

  // A recovery can keep a removal without the follow.
  await node.send(cyd, { type: 'RemoveFollower', followerId: ben });
  expect(await run({ follows: 'removed.csv' })).toMatchObject({ repeated: 1 });
});

test('an interrupted import resumes without duplicates days later, after actors have evicted its command ids', async () => {
  const folder = await tempDir('import');
  const [follows, texts] = [join(folder, 'follows.tsv'), join(folder, 'posts.txt')];
  // The first user has more follows and posts than the minimum number of command ids that an actor retains.
  const others = Array.from({ length: users - 1 }, (_, index) => index + 2);
  const lines = others.flatMap((other) => [`1\t${other}`, `${other}\t1`]);
  await writeFile(follows, `follower\tfollowee\n${lines.join('\n')}\n`);
  await writeFile(texts, Array.from({ length: posts }, (_, index) => `text ${index % 700}\n`).join(''));

  const node = await startNode({ limits: { passivateAfterMs: day } });
  const commits = async () => (await node.realLog.tail())!.position.commit;
  const run = async (stopAfter: number) => {
    const interrupted = new AbortController();
    let sent = 0;
    const commands = clientOf(node, (count) => (sent += count) >= stopAfter && interrupted.abort(new Error('interrupted')));
    return importNetwork(
      { follows, posts: texts, passwordHash: '!', seed: 1, inFlight: 8 },
      { commands, namespace: node.realLog.namespace, clock: node.clock, signal: interrupted.signal, report: () => undefined },
    );
  };

  // An actor only evicts old command ids when it records its next event.
  const daysLater = async () => {
    await node.clock.advance(3 * day);
    const text = `written on ${new Date(node.clock.now()).toISOString()}`;
    await node.send(node.userOf('u1'), { type: 'CreatePost', postId: newPostId(node.clock, node.random), text });
  };

  const all = users + lines.length + posts;
  await expect(run(all - 100)).rejects.toThrow('interrupted');
  expect(await commits()).toBeLessThan(all);
  await daysLater();
  await run(Infinity);
  expect(await commits()).toBe(all + 1);
  await daysLater();
  expect(await run(Infinity)).toMatchObject({ knownUsers: users, repeated: lines.length + posts });
  expect(await commits()).toBe(all + 2);
});
