import { afterAll, beforeAll, expect, test } from 'vitest';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { userIdOf, userStreamOf } from '../../../../src/events/ids.ts';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { signUp } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
beforeAll(async () => void (system = await startWholeSystem()));
afterAll(() => system?.stop());

async function append(handle: string, ...events: [UserEvent, ...UserEvent[]]) {
  const { log, clock } = system.node;
  const stream = userStreamOf(userIdOf(handle as AccountKey, log.namespace));
  await log.append(stream, await log.head(stream), { time: clock.now(), events });
}

test('totals keep suspended voters, omit deleted and late ones, and survive an edit and a replay', async () => {
  const [author, ann, bob, cem] = await signUp(system.urls[0], 'author', 'ann', 'bob', 'cem', 'brief', 'late');
  const postId = (await author.post('Which?', { poll: { options: ['a', 'b', 'c', 'd'], seconds: 3_600, multiple: true } })).id as PostId;
  const results = async () => {
    await system.caughtUp();
    const { poll } = (await author.ask(`{ post(id: "${postId}") { poll { voterCount changedAfterVoting options { voteCount } } } }`)).post;
    return [poll.voterCount, poll.options.map(({ voteCount }: { voteCount: number }) => voteCount), poll.changedAfterVoting];
  };
  expect(await results()).toEqual([0, [0, 0, 0, 0], false]);
  await ann.act('vote', `id: "${postId}", choices: [0, 3]`);
  await author.act('editPost', `id: "${postId}", text: "Which ones?"`);
  await bob.act('vote', `id: "${postId}", choices: [0, 1, 3]`);
  await cem.act('vote', `id: "${postId}", choices: [3]`);
  await append('bob', { type: 'AccountSuspended' });
  expect(await results()).toEqual([3, [2, 1, 0, 3], true]);

  await append('ann', { type: 'AccountDeleted' });
  await append('brief', { type: 'PollVoted', postId, choices: [2] }, { type: 'AccountDeleted' });
  await append('author', { type: 'PollEnded', postId });
  await append('late', { type: 'PollVoted', postId, choices: [2] });
  expect(await results()).toEqual([2, [1, 1, 0, 2], false]);
  await system.runOperation({ job: 'replay', arguments: {} }, { signal: new AbortController().signal, report: () => undefined });
  expect(await results()).toEqual([2, [1, 1, 0, 2], false]);
});
