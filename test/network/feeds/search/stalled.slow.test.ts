import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { searchSchema } from '../../../../src/network/feeds/search/projection.ts';
import { joinWithApp, type AppUser } from '../../../support/app-users.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

const quiet = { signal: new AbortController().signal, report: () => undefined };

let system: WholeSystem;
let ada: UserClient;
let amy: AppUser;

beforeAll(async () => {
  system = await startWholeSystem({ databaseConnections: String(limits.databaseConnectionsMin) });
  [[ada], amy] = await Promise.all([signUp(system.urls[0], 'ada'), joinWithApp(system.urls[0], 'amy')]);
});
afterAll(() => system.stop());

const sql = (text: string): Promise<object[]> => system.node.readSide!.database.query({ text });
const textsOf = (page: { edges: { node: { text: string } }[] }): string[] => page.edges.map(({ node }) => node.text);
const readiness = async (): Promise<number> => (await fetch(`${system.urls[0]}/readyz`)).status;

async function search(text: string, atLeast?: string): Promise<string[]> {
  const query = `query ($atLeast: Position) { search(type: POSTS, text: "${text}", atLeast: $atLeast) { edges { node { ... on Post { text } } } } }`;
  return textsOf((await ada.ask(query, { atLeast })).search);
}

/** Returns the post's position, after checking that the home timeline has it. */
async function postAndRead(text: string): Promise<string> {
  const { position } = (await ada.ask(`mutation { createPost(input: { text: "${text}" }) { position post { id } } }`)).createPost;
  const { homeTimeline } = await ada.ask(`{ homeTimeline(first: 1, atLeast: "${position}") { edges { node { text } } } }`);
  expect(textsOf(homeTimeline)).toEqual([text]);
  return position;
}

async function whileLocked<Result>(work: () => Promise<Result>): Promise<Result> {
  await system.caughtUp();
  return system.node.readSide!.database.transaction({}, async (db) => {
    await db.query({ text: `set local idle_in_transaction_session_timeout = 0; lock table ${searchSchema}.post_words` });
    return work();
  });
}

test('a search finds a post as soon as its author has received it, even without atLeast', async () => {
  for (const word of ['wren', 'lark', 'tern']) {
    await ada.post(word);
    expect(await search(word)).toEqual([word]);
    const { id } = await amy.say(`${word}song`);
    expect((await amy.get(`/api/v2/search?q=${word}song`)).statuses).toMatchObject([{ id }]);
  }
});

test('while the index is locked, only post searches wait, and they catch up afterwards', async () => {
  const { waiting } = await whileLocked(async () => {
    const position = await postAndRead('owl #birds');
    await amy.say('another owl');
    const others = await ada.ask(`{
      users: search(type: USERS, text: "ada", atLeast: "${position}") { edges { cursor } }
      tags: search(type: HASHTAGS, text: "birds", atLeast: "${position}") { edges { cursor } } }`);
    expect(others).toMatchObject({ users: { edges: [{}] }, tags: { edges: [{}] } });
    expect(await readiness()).toBe(200);

    const fromApp = fetch(`${system.urls[0]}/api/v2/search?q=owl`);
    await expect(search('owl', position)).rejects.toThrow('The search index is not up to date');
    expect((await fromApp).status).toBe(503);
    expect(await (await fetch(`${system.urls[0]}/metrics`)).text()).toMatch(/lag_commits\{[^}]*projection="search"[^}]*\} 2/);
    expect(await system.runOperation({ job: 'status', arguments: {} }, quiet)).toMatchObject({
      projections: [{ name: 'network', lagEvents: 0 }, { name: 'statistics' }, { name: 'search', lagEvents: 2 }],
      warnings: [expect.stringMatching(/"search" is \d+ seconds behind.*PostgreSQL process \d+ has locked/)],
    });

    const found = search('owl', position);
    await eventually(() => system.node.readSide!.caughtUp.hasWaiters('search'), 'the search is waiting');
    return { waiting: found };
  });
  expect(await waiting).toEqual(['another owl', 'owl #birds']);
});

test('blocked searches leave connections for other requests', async () => {
  await ada.post('stork');
  const { poolSize } = system.node.readSide!.database;
  const blocked = `select from pg_locks where not granted and mode = 'AccessShareLock' and relation = '${searchSchema}.post_words'::regclass`;
  const searches = await whileLocked(async () => {
    const started = Array.from({ length: 4 * poolSize }, () => search('stork'));
    await eventually(async () => (await sql(blocked)).length >= poolSize / 2, 'searches are blocked');
    await postAndRead('still here');
    expect(await sql(blocked)).toHaveLength(poolSize / 2);
    return started;
  });
  for (const found of await Promise.all(searches)) expect(found).toEqual(['stork']);
});

test('a stopped and incomplete index is reported and gives no results until a replay, while the node stays ready', async () => {
  await ada.post('first egret');
  await system.caughtUp();
  await sql(`alter table ${searchSchema}.post_words add check (false) not valid`);
  await postAndRead('second egret');
  await expect(search('egret')).rejects.toThrow('The search index is not up to date');
  expect(await readiness()).toBe(200);
  expect(await system.runOperation({ job: 'status', arguments: {} }, quiet)).toMatchObject({
    problems: ['the read model "search" has stopped'],
  });

  await system.runOperation({ job: 'replay', arguments: { projection: 'search' } }, quiet);
  expect(await search('egret')).toEqual(['second egret', 'first egret']);
});

test('an erasure on the smallest connection budget leaves no earlier copy of the index', async () => {
  const { id } = await amy.say('regret');
  await system.runOperation({ job: 'replay', arguments: {} }, quiet);
  await amy.delete(`statuses/${id}`);
  await system.runOperation({ job: 'erase', arguments: {} }, quiet);
  expect(await sql(`select nspname from pg_namespace where nspname like 'search%'`)).toEqual([{ nspname: searchSchema }]);
  await ada.post('no regret');
  expect(await search('regret')).toEqual(['no regret']);
});
