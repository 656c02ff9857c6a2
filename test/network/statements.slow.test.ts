import { afterAll, beforeAll, expect, test } from 'vitest';
import { createPostMutation } from '../../web/site/model/operations.generated.ts';
import { likeMutation } from '../../web/site/content/reactions/operations.generated.ts';
import { notificationsQuery } from '../../web/site/feeds/notifications/operations.generated.ts';
import { homeQuery } from '../../web/site/feeds/timelines/operations.generated.ts';
import { followMutation } from '../../web/site/graph/relationships/operations.generated.ts';
import { measureDatabaseCost } from '../support/database-cost.ts';
import { gql } from '../support/graphql-client.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { recordStatements, statementsOfEveryRound } from '../support/statements.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';

// Names every statement that the website's most common small requests cause, in the gateway and in the projections. On a quiet site, a
// round trip to PostgreSQL costs more than most statements do, so add one to these lists only if nothing in memory has the answer.

const rounds = 5;

let system: WholeSystem;
let ada: string;
let readers: string[];

const send = (document: string, variables: object, token?: string) => gql(system.urls[0], document, variables, token);
const openHome = (token: string) => send(homeQuery, { first: 20 }, token);

async function register(handle: string): Promise<string> {
  const document = 'mutation ($input: RegisterInput!) { register(input: $input) { token } }';
  return (await send(document, { input: { handle, password: 'correct horse' } })).register.token;
}

beforeAll(async () => {
  system = await startWholeSystem({ livedIn: true });
  await system.setRegistration('OPEN');
  ada = await tokenOf(system.urls[0], 'ada');
  readers = await Promise.all(Array.from({ length: rounds }, (_, round) => register(`reader${round}`)));
  await eventually(async () => (await recordStatements(system, () => openHome(ada))).length === 0, 'the caches are warm');
});
afterAll(() => system?.stop());

const statementsOf = (action: (reader: string, round: number) => Promise<unknown>) =>
  statementsOfEveryRound(system, (round) => action(readers[round]!, round), rounds);

const transaction = (...statements: string[]) => [
  'begin isolation level read committed',
  'set local synchronous_commit = off',
  'advance checkpoint',
  ...statements,
  'commit',
];

/** The search index has nothing to write, but a search waits until its checkpoint has passed the user's last write. */
const otherProjections = [
  ...transaction(),
  ...transaction('statistics run-before', 'statistics read-slots', 'statistics count-events', 'statistics record-event-times'),
];

test('the first home page of a visit looks up the session and the viewer’s row', async () => {
  const { readSide, gatewayServices } = system.node;
  for (const reader of readers) await send(followMutation, { input: { handle: 'ada' } }, reader);
  await send('mutation { createPost(input: { text: "Good morning" }) { post { id } } }', {}, ada);
  // Other visitors have already seen the posts and their authors.
  const regular = await register('regular');
  await send(followMutation, { input: { handle: 'ada' } }, regular);
  await openHome(regular);
  await readSide!.database.query({ text: 'update starling.sessions set last_used_at = 1' });
  gatewayServices!.sessions.revalidate();
  expect(await statementsOf(openHome)).toEqual(['find-session', 'known-viewers']);
  const used = await readSide!.database.query({ text: 'select from starling.sessions where last_used_at > 1' });
  expect(used).toHaveLength(rounds);
});

test('a like of a cached post needs no statement for its checks or its response', async () => {
  const { id } = (await openHome(readers[0]!)).page.edges[0].node;
  const statements = await statementsOf(async (reader, round) => {
    const { result } = await send(likeMutation, { input: { id } }, reader);
    expect(result.post).toEqual({ id, likeCount: round + 1, reactions: [{ emoji: '❤️', count: round + 1 }], viewerReaction: '❤️' });
  });
  const writes = ['add likes', 'add notifications', 'add uncounted', 'refresh popular posts'].map((name) => `network ${name}`);
  expect(statements).toEqual([...transaction(...writes), ...otherProjections].toSorted());
});

test('the check of a post reads only that post, although scanning a small table looks cheap to the planner', async () => {
  await system.node.readSide!.database.query({ text: 'analyze' });
  const { id } = (await openHome(readers[0]!)).page.edges[0].node;
  const { details } = await measureDatabaseCost(system, () => send(createPostMutation, { input: { text: 'Hi', inReplyTo: id } }, ada));
  expect(details.find(({ text }) => text.includes('wanted.number'))!.scans).toMatchObject({ posts_pkey: 1 });
});

test('a follow of a cached account needs no statement for its checks or its response', async () => {
  await register('newcomer');
  const statements = await statementsOf(async (reader, round) => {
    const { result } = await send(followMutation, { input: { handle: 'newcomer' } }, reader);
    const viewerFollowOptions = { notify: false, hideReposts: false };
    expect(result.user).toMatchObject({ followerCount: round + 1, viewerFollows: true, viewerMutesUntil: null, viewerFollowOptions });
  });
  const network = transaction(
    'network add follows',
    'network add notifications',
    'network demote follows',
    'network inbox after relations',
  );
  expect(statements).toEqual([...network, ...otherProjections].toSorted());
});

test('an unchanged first page of notifications needs no statement, and any other page one more for its groups', async () => {
  const openPage = async (after?: string) => (await send(notificationsQuery, { first: 3, after }, ada)).page;
  const { edges, pageInfo } = await openPage();
  expect(edges.length + (await openPage(pageInfo.endCursor)).edges.length).toBe(6);
  expect(await statementsOf(() => openPage(pageInfo.endCursor))).toEqual(['members of groups: reactions', 'notifications desc']);
  expect(await statementsOf(() => Promise.all([openPage(), send('{ unreadNotificationGroups }', {}, ada)]))).toEqual([]);
});
