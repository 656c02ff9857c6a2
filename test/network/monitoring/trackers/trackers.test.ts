import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually } from '../../../support/wait-for.ts';
import { startSystem, type System } from '../../../integration/gateway/system.ts';

let system: System;
beforeAll(async () => {
  system = await startSystem();
});
afterAll(() => system?.stop());

const launch = `mutation ($input: LaunchTrackerInput!) {
  launchTracker(input: $input) { tracker { id track } position userErrors { code } } }`;
const read = `query ($id: ID!) { tracker(id: $id) {
  stoppedAt seen amount dropped messages(first: 10) { edges { cursor node { id text authorName post { id } } } pageInfo { hasNextPage } } } }`;
const post =
  'mutation ($text: String!, $visibility: PostVisibility) { createPost(input: { text: $text, visibility: $visibility }) { post { id } } }';

async function textsOf(id: string, token: string): Promise<string[]> {
  const { tracker } = await system.gql(read, { id }, token);
  return tracker.messages.edges.map(({ node }: { node: { text: string } }) => node.text);
}

test('a tracker stores each message that matches a keyword, until it is stopped', { tags: 'journey' }, async () => {
  const [ada, bob] = [await system.register('ada'), await system.register('bob')];
  await system.gql(post, { text: 'An early moth' }, bob.token);
  const input = { track: ['moth', 'red admiral'], commandId: 'once' };
  const { launchTracker } = await system.gql(launch, { input }, ada.token);
  const { id } = launchTracker.tracker;
  expect((await system.gql(launch, { input }, ada.token)).launchTracker.tracker.id).toBe(id);
  expect((await system.gql(launch, { input: { ...input, track: ['x'] } }, ada.token)).launchTracker.userErrors).toEqual([
    { code: 'command-id-reused' },
  ]);

  const { createPost: first } = await system.gql(post, { text: 'A Moth, a MOTH!' }, bob.token);
  await system.gql(post, { text: 'Nothing' }, bob.token);
  await system.gql(post, { text: 'Hidden moth', visibility: 'UNLISTED' }, bob.token);
  await system.gql(post, { text: 'A Red  Admiral' }, ada.token);
  await eventually(async () => (await textsOf(id, ada.token)).length === 2, 'both messages are stored');
  const { tracker } = await system.gql(read, { id }, ada.token);
  expect(tracker).toMatchObject({
    stoppedAt: null,
    seen: 3,
    amount: 2,
    dropped: 0,
    messages: {
      edges: [
        { node: { text: 'A Red  Admiral', authorName: 'ada' } },
        { node: { text: 'A Moth, a MOTH!', authorName: 'bob', post: first.post } },
      ],
      pageInfo: { hasNextPage: false },
    },
  });
  const [{ node }] = tracker.messages.edges;
  expect(
    (await system.gql('query ($id: ID!) { node(id: $id) { ... on TrackedMessage { text } } }', { id: node.id }, ada.token)).node,
  ).toEqual({ text: node.text });

  // The tracker is private to its owner, and omits deleted posts and blocked authors.
  expect((await system.gql(read, { id }, bob.token)).tracker).toBeNull();
  expect((await system.gql('query ($id: ID!) { node(id: $id) { id } }', { id }, bob.token)).node).toBeNull();
  await system.gql('mutation { block(input: { handle: "bob" }) { position viewer { id } } }', {}, ada.token);
  expect(await textsOf(id, ada.token)).toEqual(['A Red  Admiral']);
  await system.gql('mutation { unblock(input: { handle: "bob" }) { position viewer { id } } }', {}, ada.token);
  await system.gql('mutation ($id: ID!) { deletePost(input: { id: $id }) { position } }', { id: first.post.id }, bob.token);
  await eventually(async () => (await textsOf(id, ada.token)).length === 1, 'the deleted post is removed');

  const { stopTracker } = await system.gql(
    'mutation ($id: ID!) { stopTracker(input: { id: $id }) { tracker { stoppedAt amount } } }',
    { id },
    ada.token,
  );
  expect(stopTracker.tracker).toEqual({ stoppedAt: expect.any(String), amount: 2 });
  await system.gql(post, { text: 'A late moth' }, bob.token);
  const { trackers } = await system.gql('{ trackers(first: 5) { edges { node { id amount } } } }', {}, ada.token);
  expect(trackers.edges).toEqual([{ node: { id, amount: 2 } }]);
});

test('deleting an account deletes its trackers and their messages, and removes its posts from other trackers', async () => {
  const [gone, stays] = [await system.register('gone'), await system.register('stays')];
  const track = async ({ token }: { token: string }) =>
    (await system.gql(launch, { input: { track: ['heron'] } }, token)).launchTracker.tracker.id as string;
  const trackers = [await track(gone), await track(stays)];
  for (const { token } of [gone, stays]) await system.gql(post, { text: 'A heron' }, token);
  const stored = () => system.database.query({ text: 'select tracker from trackers.messages where tracker = any($1)', values: [trackers] });
  await eventually(async () => (await stored()).length === 4, 'both trackers have stored both posts');
  await system.gql('mutation { deleteAccount(input: { password: "correct horse" }) { position } }', {}, gone.token);
  const rows = { text: 'select id from trackers.trackers where id = any($1)', values: [trackers] };
  await eventually(async () => (await system.database.query(rows)).length === 1, 'the tracker is gone');
  await eventually(async () => (await stored()).length === 1, 'one message is left');
  expect(await stored()).toEqual([{ tracker: trackers[1] }]);
});

test('rejects invalid keywords, disallowed sources, unknown trackers and anonymous callers', async () => {
  const { token } = await system.register('eve');
  const errorOf = async (input: object) => (await system.gql(launch, { input }, token)).launchTracker.userErrors;
  expect(await errorOf({ track: [] })).toEqual([{ code: 'track-invalid' }]);
  for (const keyword of ['a\0b', 'a\ud800b'])
    expect((await system.request(launch, { input: { track: ['moth', keyword] } }, token)).errors[0]?.extensions?.code).toBe(
      'BAD_USER_INPUT',
    );
  expect((await system.gql('{ trackers { edges { cursor } } }', {}, token)).trackers.edges).toEqual([]);
  expect(await errorOf({ track: ['x'], source: 'NDJSON_FILE', endpoint: '/etc/passwd' })).toEqual([{ code: 'source-not-allowed' }]);
  const stopped = await system.gql('mutation { stopTracker(input: { id: "nothing" }) { userErrors { code } } }', {}, token);
  expect(stopped.stopTracker.userErrors).toEqual([{ code: 'tracker-not-found' }]);
  expect((await system.request('{ trackers { edges { cursor } } }')).errors[0]?.extensions?.code).toBe('UNAUTHENTICATED');
});
