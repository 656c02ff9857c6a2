import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { userIdOf, userStreamOf } from '../../../../src/events/ids.ts';
import { saveReportedTotals, withReportedTotals } from '../../../../src/network/content/polls/reported-totals.ts';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { requestAsApp } from '../../../support/oauth-app.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let author: UserClient, ann: UserClient, bob: UserClient, cem: UserClient;
beforeAll(async () => {
  system = await startWholeSystem();
  [author, ann, bob, cem] = await signUp(system.urls[0], 'author', 'ann', 'bob', 'cem');
});
afterAll(() => system?.stop());

const hourMs = 3_600_000;

const createPoll = async (settings: object = { changeable: true }) =>
  (await author.post('Which?', { poll: { options: ['a', 'b', 'c'], seconds: hourMs / 1_000, ...settings } })).id as PostId;
const vote = (user: UserClient, id: PostId, choices: number[], more = '') =>
  user.act('vote', `id: "${id}" choices: [${choices.join()}] ${more}`);

async function readPoll(user: UserClient, id: PostId, fields: string) {
  await system.caughtUp();
  return (await user.ask(`{ post(id: "${id}") { poll { ${fields} } } }`)).post.poll;
}

/** The number of voters, the votes for each option, and the user's choices. */
async function results(user: UserClient, id: PostId) {
  const { voterCount, options, viewerChoices } = await readPoll(user, id, 'voterCount viewerChoices options { voteCount }');
  return [voterCount, options.map(({ voteCount }: { voteCount: number | null }) => voteCount), viewerChoices];
}

async function append({ handle }: UserClient, laterMs: number, ...events: [UserEvent, ...UserEvent[]]) {
  const { log, clock } = system.node;
  const stream = userStreamOf(userIdOf(handle as AccountKey, log.namespace));
  await log.append(stream, await log.head(stream), { time: clock.now() + laterMs, events });
}

const change = (postId: PostId, ...choices: number[]) =>
  [
    { type: 'VoteReplaced', postId },
    { type: 'PollVoted', postId, choices },
  ] as const;

async function notifiedKinds(user: UserClient, id: PostId): Promise<string[]> {
  await system.caughtUp();
  const { edges } = (await user.ask('{ notifications { edges { node { kind post { id } } } } }')).notifications;
  return edges.flatMap(({ node }: { node: { kind: string; post?: { id: string } } }) => (node.post?.id === id ? node.kind : []));
}

test('a vote is final by default', async () => {
  const id = await createPoll({});
  expect([await vote(ann, id, [0]), await vote(ann, id, [1])]).toEqual([undefined, 'already-voted']);
  expect([await readPoll(ann, id, 'changeable'), await results(ann, id)]).toEqual([{ changeable: false }, [1, [1, 0, 0], [0]]]);
});

test('a second vote replaces the first, also after an edit, and a retry of either changes nothing', async () => {
  const id = await createPoll({ changeable: true, multiple: true });
  await vote(bob, id, [0]);
  expect(await vote(ann, id, [0, 1], 'commandId: "first"')).toBeUndefined();
  await author.act('editPost', `id: "${id}" poll: { options: ["A", "b", "c"] }`);
  expect([await vote(ann, id, [2], 'commandId: "second"'), await vote(ann, id, [1, 2])]).toEqual([undefined, undefined]);
  expect([await vote(ann, id, [0, 1], 'commandId: "first"'), await vote(ann, id, [2], 'commandId: "second"')]).toEqual([
    undefined,
    undefined,
  ]);
  await expect(vote(ann, id, [3])).rejects.toThrow('from 0 to 2');
  expect([await readPoll(ann, id, 'changeable'), await results(ann, id)]).toEqual([{ changeable: true }, [2, [1, 1, 1], [1, 2]]]);
  expect(await notifiedKinds(ann, id)).toEqual(['EDIT']);
});

test('simultaneous votes all succeed, and count once', async () => {
  const id = await createPoll();
  expect(new Set(await Promise.all(Array.from({ length: 12 }, (_, index) => vote(ann, id, [index % 3]))))).toEqual(new Set([undefined]));
  const [voters, counts, [choice]] = await results(ann, id);
  expect([voters, counts]).toEqual([1, [0, 0, 0].with(choice, 1)]);
});

test('a change after the end time or after the end leaves the earlier vote', async () => {
  const id = await createPoll();
  for (const user of [ann, bob]) await vote(user, id, [0]);
  await append(ann, 0, ...change(id, 2), ...change(id, 1));
  await append(ann, 2 * hourMs, ...change(id, 2));
  await append(author, 0, { type: 'PollEnded', postId: id });
  await append(bob, 0, ...change(id, 2));
  expect([await results(ann, id), await results(bob, id)]).toEqual([
    [2, [1, 1, 0], [1]],
    [2, [1, 1, 0], [0]],
  ]);
  expect([await notifiedKinds(ann, id), await notifiedKinds(bob, id)]).toEqual([['POLL'], ['POLL']]);
});

test('a change that the end of the poll overtakes is reported as late', async () => {
  const id = await createPoll();
  await vote(ann, id, [0]);
  const { commands } = system.services;
  const send = commands.send.bind(commands);
  vi.spyOn(commands, 'send').mockImplementationOnce(
    async (...args) => (await append(author, 0, { type: 'PollEnded', postId: id }), send(...args)),
  );
  expect([await vote(ann, id, [1]), await results(ann, id)]).toEqual(['poll-ended', [1, [1, 0, 0], [0]]]);
});

test('deleting an account takes its latest choice out of the totals', async () => {
  const id = await createPoll();
  for (const choice of [0, 1]) await vote(cem, id, [choice]);
  await vote(ann, id, [1]);
  await append(cem, 0, ...change(id, 2), { type: 'AccountDeleted' });
  expect(await results(ann, id)).toEqual([1, [0, 1, 0], [1]]);
});

test('a remote poll shows a vote that has moved to a later option, but not a report with fewer voters', async () => {
  const [{ database }, id] = [system.services, await createPoll()];
  for (const votes of [
    [2, 0],
    [1, 1],
    [1, 0],
  ])
    await saveReportedTotals(database, id, { votes, voters: votes[0]! + votes[1]! }, 1, false);
  const tally = { ended: false, closedAt: null, voterCount: 0, voteCounts: [], own: null, hasEarlierVotes: null };
  expect(await withReportedTotals(database, id, tally)).toMatchObject({ voterCount: 2, voteCounts: [1, 1] });
});

test('closing a poll moves its end time, shows the totals and notifies the voters once, but is no edit', async () => {
  const id = await createPoll({ changeable: true, hidesTotals: true });
  await vote(ann, id, [1]);
  const states = bob.listen<{ post: { poll: { ended: boolean } } }[]>(`postStates(ids: ["${id}"]) { post { poll { ended } } }`);
  const isSeenAsEnded = () => states.entries.flat().at(-1)?.post.poll.ended;
  await expect.poll(isSeenAsEnded).toBe(false);
  const close = async () =>
    (await author.ask(`mutation { closePoll(input: { id: "${id}" }) { post { editedAt poll { ended endsAt options { voteCount } } } } }`))
      .closePoll.post;
  const before = Date.now();
  const closed = await close();
  expect(closed).toMatchObject({ editedAt: null, poll: { ended: true, options: [{ voteCount: 0 }, { voteCount: 1 }, { voteCount: 0 }] } });
  expect(Date.parse(closed.poll.endsAt)).toSatisfy((time: number) => time >= before - 1 && time <= Date.now() + 1);
  expect(await close()).toEqual(closed);
  await expect.poll(isSeenAsEnded).toBe(true);
  await states.stop();

  const { log } = system.node;
  const tail = await log.tail();
  const late = [await vote(ann, id, [0]), await vote(bob, id, [0]), await author.act('editPost', `id: "${id}" poll: { seconds: 600 }`)];
  expect([late, await log.tail()]).toEqual([['poll-ended', 'poll-ended', 'poll-ended'], tail]);
  expect([await notifiedKinds(ann, id), await notifiedKinds(bob, id)]).toEqual([['POLL'], []]);
});

test('a Mastodon app can change a vote, and edit the text of a closed poll although it repeats a duration', async () => {
  const id = await createPoll();
  const number = (await author.ask(`{ post(id: "${id}") { url } }`)).post.url.split('/').at(-1);
  const asApp = async ({ token }: UserClient, line: string, body: object) => (await requestAsApp(system.urls[0], line, token, body)).body;
  await vote(ann, id, [0]);
  expect(await asApp(ann, `POST /api/v1/polls/${number}/votes`, { choices: [2] })).toMatchObject({ own_votes: [2], votes_count: 1 });
  await author.act('closePoll', `id: "${id}"`);
  const edit = { status: 'Which one?', poll: { options: ['a', 'b', 'c'], expires_in: 300 } };
  expect(await asApp(author, `PUT /api/v1/statuses/${number}`, edit)).toMatchObject({
    content: '<p>Which one?</p>',
    poll: { expired: true },
  });
});

test('only its author can close a poll', async () => {
  const [id, plain] = [await createPoll(), (await author.post('No poll')).id];
  const close = (user: UserClient, post: string) => user.act('closePoll', `id: "${post}"`);
  expect([await close(ann, id), await close(author, plain), await close(author, 'nothing')]).toEqual([
    'cannot-close-others',
    'no-poll',
    'post-not-found',
  ]);
  expect(await readPoll(ann, id, 'ended')).toEqual({ ended: false });
});

test('a replay of all of this builds the same tables', async () => {
  const replay = JSON.stringify(await system.runOperation({ job: 'replay', arguments: {} }, quietOperation));
  expect(replay).toMatch(/"outcome":"equal/);
  expect(replay).not.toMatch(/"outcome":"(?!equal)/);
});
