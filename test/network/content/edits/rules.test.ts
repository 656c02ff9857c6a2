import { afterAll, beforeAll, expect, test } from 'vitest';
import { systemClock } from '../../../../src/platform/clock.ts';
import { pollExpiry } from '../../../../src/network/content/polls/jobs.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { upload } from '../../../support/images.ts';
import { runOnce } from '../../../support/run-job.ts';

let system: WholeSystem;
let number = 0;
beforeAll(async () => void (system = await startWholeSystem()));
afterAll(() => system?.stop());

const job = { signal: new AbortController().signal, report: () => undefined };
const threeUsers = () => signUp(system.urls[0], `ann${++number}`, `ben${number}`, `cem${number}`);
const app = ({ token }: UserClient) => appAt(system.urls[0], token);

async function query(user: UserClient, field: string) {
  await system.caughtUp();
  return (await user.ask(`{ it: ${field} }`)).it;
}

type Post = { readonly id: string };
const poll = { options: ['Yse', 'No'], seconds: 300 };
const read = (user: UserClient, { id }: Post, fields: string) => query(user, `post(id: "${id}") { ${fields} }`);
const edit = (user: UserClient, { id }: Post, input: string) => user.act('editPost', `id: "${id}" ${input}`);
const vote = (user: UserClient, { id }: Post) => user.act('vote', `id: "${id}" choices: [0]`);

async function countEditNotifications(user: UserClient): Promise<number> {
  await system.caughtUp();
  return (await app(user).get('notifications?types[]=update')).length;
}

async function endPollsDueIn(ms: number): Promise<void> {
  await system.caughtUp();
  const clock = { ...systemClock, now: () => Date.now() + ms };
  await runOnce(pollExpiry({ ...system.services, clock }));
  await system.caughtUp();
}

test('voters are notified of each change of the question, even after the poll has ended', async () => {
  const [ann, ben, cem] = await threeUsers();
  const post = await ann.post('Do you like cts?', { poll });
  await vote(ben, post);
  await ben.act('repost', `id: "${post.id}"`);
  await edit(ann, post, 'text: "Do you like cats?"');
  await vote(cem, post);
  await endPollsDueIn(400_000);
  await edit(ann, post, 'text: "Should cats be banned?"');
  expect(await Promise.all([ann, ben, cem].map(countEditNotifications))).toEqual([0, 2, 1]);
  expect(await read(ben, post, 'poll { changedAfterVoting voterCount }')).toEqual({ poll: { changedAfterVoting: true, voterCount: 2 } });
});

test('edits before the first vote, and edits that keep the wording, do not mark the results', async () => {
  const [ann, ben] = await threeUsers();
  const post = await ann.post('Tae?', { poll });
  await edit(ann, post, 'text: "Tea?"');
  await vote(ben, post);
  await edit(ann, post, 'language: "en"');
  await edit(ann, post, 'poll: { seconds: 3600 }');
  expect(await countEditNotifications(ben)).toBe(0);
  expect(await read(ben, post, 'poll { changedAfterVoting }')).toEqual({ poll: { changedAfterVoting: false } });
});

test('the options of an open poll can be reworded, but not moved', async () => {
  const [ann, ben] = await threeUsers();
  const post = await ann.post('Tea?', { poll });
  await vote(ben, post);
  await edit(ann, post, 'poll: { options: ["Yes", "No"] }');
  await edit(ann, post, 'language: "en"');
  expect(await read(ben, post, 'poll { changedAfterVoting options { text voteCount } } edits { pollOptions }')).toEqual({
    poll: {
      changedAfterVoting: true,
      options: [
        { text: 'Yes', voteCount: 1 },
        { text: 'No', voteCount: 0 },
      ],
    },
    edits: ['Yes', 'Yes', 'Yse'].map((first) => ({ pollOptions: [first, 'No'] })),
  });
  expect(await countEditNotifications(ben)).toBe(1);
  for (const options of ['["No", "Yes"]', '["Yes", "No", "Maybe"]'])
    await expect(edit(ann, post, `poll: { options: ${options} }`)).rejects.toThrow(/reorder/);
  expect(await edit(ann, await ann.post('plain'), 'poll: { seconds: 300 }')).toBe('no-poll');
  await endPollsDueIn(400_000);
  expect(await edit(ann, post, 'poll: { seconds: 3600 }')).toBe('poll-ended');
});

test('a Mastodon app can extend a poll, and repeating its duration leaves the end alone', async () => {
  const [ann] = await threeUsers();
  const status = (text: string, expires_in: number) => ({ status: text, poll: { options: poll.options, expires_in } });
  const created = await app(ann).post('statuses', status('Tea?', 300));
  const path = `statuses/${created.id}`;
  expect((await app(ann).put(path, status('Tea??', 300))).poll).toEqual(created.poll);
  const extend = () => app(ann).put(path, status('Tea?', 86_400), { 'idempotency-key': 'extend' });
  const extended = await extend();
  expect(Date.parse(extended.poll.expires_at) - Date.parse(created.poll.expires_at)).toBeGreaterThanOrEqual(86_100_000);
  expect((await extend()).poll).toEqual(extended.poll);
  await endPollsDueIn(400_000);
  expect((await app(ann).get(path)).poll.expired).toBe(false);
});

test('someone mentioned by an edit of a followers-only post cannot read the earlier versions', async () => {
  const [ann, ben, cem] = await threeUsers();
  const post = await ann.post(`secret @${ben.handle}`, { visibility: 'FOLLOWERS' });
  const text = `hello @${ben.handle} @${cem.handle}`;
  await edit(ann, post, `text: "${text}"`);
  await edit(ann, post, `text: "${text}!"`);
  const history = async (user: UserClient) => (await read(user, post, 'edits { text }')).edits;
  expect(await history(cem)).toEqual([{ text: `${text}!` }, { text }]);
  expect(await app(cem).get(`statuses/${post.url.split('/').at(-1)}/history`)).toHaveLength(2);
  await cem.act('follow', `handle: "${ann.handle}"`);
  for (const user of [ann, ben, cem]) expect(await history(user)).toHaveLength(3);
});

test('an edit can keep an existing image after its upload record is gone', async () => {
  const [ann] = await threeUsers();
  const { id } = await upload(system.urls[0], ann.token!);
  const post = await ann.post('A brid', { media: [{ id }] });
  await system.node.readSide!.database.query({ text: 'delete from starling.uploads' });
  expect(await edit(ann, post, `text: "A bird" media: [{ id: "${id}" description: "A starling" }]`)).toBeUndefined();
  expect(await read(ann, post, 'media { id description }')).toEqual({ media: [{ id, description: 'A starling' }] });
});

test('verify rebuilds the same rows', async () => {
  await system.caughtUp();
  const { log, readSide } = system.node;
  expect(await verifySystem({ log, database: readSide!.database }, { sample: { users: 10, seed: 1 } }, job)).toMatchObject({ sound: true });
});
