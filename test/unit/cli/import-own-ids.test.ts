import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { CommandClient } from '../../../src/actors/command-client.ts';
import type { CommandRequest } from '../../../src/actors/command-attempt.ts';
import { commandMessage, type CommandReply } from '../../../src/actors/messages.ts';
import { importNetwork } from '../../../src/import/import-network.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { startNode } from '../actors/actor-node.ts';
import { deadlineIn } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';

test('an existing user cannot disrupt an import by using command ids that look like the import’s', async () => {
  const follows = join(await tempDir('import'), 'follows.tsv');
  await writeFile(follows, 'follower\tfollowee\n1\t2\n1\t3\n');
  const node = await startNode();
  const squatter = await node.register('u1', { commandId: 'import:register:u1' });
  const [second, third] = [node.userOf('u2'), node.userOf('u3')];
  await node.send(squatter, { type: 'FollowUser', followeeId: second }, { commandId: 'import:follow:u1:u2' });
  await node.send(squatter, { type: 'UnfollowUser', followeeId: second }, { commandId: 'import:follow:u1:u3' });

  const commands: CommandClient = {
    send: () => Promise.reject(new Error('an import should only use sendAll')),
    async sendAll(userId, [first, ...rest]) {
      const envelopeOf = (request: CommandRequest) => ({ userId, deadline: deadlineIn(node.clock, 10_000), ...request });
      const reply = await node.ask(userId, commandMessage([envelopeOf(first), ...rest.map(envelopeOf)], decider));
      return reply.body as readonly CommandReply[];
    },
  };
  const summary = await importNetwork(
    { follows, posts: undefined, passwordHash: '!', seed: 1, inFlight: 8 },
    { commands, namespace: node.realLog.namespace, clock: node.clock, signal: new AbortController().signal, report: () => undefined },
  );
  expect(summary).toMatchObject({ users: 3, knownUsers: 1, follows: 2, repeated: 0 });
  const events = (await node.commitsOf(squatter)).flatMap((commit) => commit.events);
  expect(events.slice(3)).toEqual([second, third].map((followeeId) => ({ type: 'UserFollowed', followeeId })));
});
