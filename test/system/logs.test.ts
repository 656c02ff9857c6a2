import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { live as liveSchema } from '../../src/network/model/sql/live-schema.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { subscribeLive } from '../support/live-entries.ts';
import { postgresPidOf } from '../support/postgres-of.ts';
import { endOrphans, startStarling } from '../support/starling-process.ts';
import { eventually } from '../support/wait-for.ts';

// Every value that the client sends contains this marker.
const marker = 'zq7zq';
const password = `${marker} password`;

test('logs contain no handle, name, text, password, token, command id or IP address, even on errors', async () => {
  const data = await livedInData('logs');
  const node = await startStarling({ dataDirectory: data, args: ['--log-level', 'debug'] });
  onTestFinished(async () => {
    await node.stop();
    await endOrphans(data);
  });
  const { token } = await register(node.url, `${marker}_ann`, password);
  const request = (query: string, bearer = token) => gqlResponse(node.url, query, {}, bearer);
  const codes = async (query: string, bearer = token) => (await request(query, bearer)).errors.map((error) => error.extensions?.code);
  const post = (text: string) =>
    `mutation { createPost(input: { text: "${marker} ${text}" }) { post { text } position userErrors { code } } }`;
  const logIn = `mutation { login(input: { handle: "${marker}_ann", password: "${marker} wrong" }) { token userErrors { code } } }`;

  const live = subscribeLive(node.webSocketUrl, 'homeTimeline', { query: 'subscription { homeTimeline { node { text } } }' }, token);
  await live.connected;
  await gql(node.url, `mutation { register(input: { handle: "${marker}_ben", password: "${password}", name: "${marker}" }) { token } }`);
  await gql(node.url, `mutation { follow(input: { handle: "${marker}_ben", commandId: "${marker}" }) { position } }`, {}, token);
  await gql(node.url, post('hello'), {}, token);
  await eventually(() => live.entries.length > 0, 'the post is received');

  // Rejected requests.
  for (let time = 0; time < 11; time += 1) await request(logIn, undefined);
  expect(await codes(logIn)).toEqual(['RATE_LIMITED']);
  expect(await codes(`{ ${marker} }`)).toEqual(['BAD_USER_INPUT']);
  expect(await codes('{ viewer { id } }', `${token}${marker}`)).toEqual(['UNAUTHENTICATED']);
  const headers = { 'content-type': 'application/json', 'x-forwarded-for': marker };
  expect((await fetch(`${node.graphqlUrl}?${marker}`, { method: 'POST', headers, body: `{ "${marker}` })).status).toBe(400);
  expect((await fetch(`${node.url}/${marker}`)).status).toBe(404);

  // Unexpected errors. PostgreSQL's error details include the whole rejected row.
  const address = { host: join(data, 'postgres', 'socket'), user: 'starling', database: 'postgres' };
  const database = await openDatabase(address, { logger: silentLogger });
  await database.query({ text: `alter table ${liveSchema}.posts add constraint refused check (text not like '${marker}%') not valid` });
  await database.query({ text: `alter table ${liveSchema}.users rename column bio to biography` });
  await database.close();
  // Ann and Ben are cached.
  expect(await codes(`{ user(handle: "${marker}_cy") { bio } }`)).toEqual(['INTERNAL']);
  expect((await request(post('refused'))).data).toMatchObject({ createPost: { post: null, userErrors: [] } });
  const postgres = (await postgresPidOf(data))!;
  process.kill(postgres, 'SIGKILL');
  await eventually(() => node.output().includes('PostgreSQL restarted'), 'PostgreSQL is back', 30_000);
  expect(await node.stop()).toBe(0);

  const output = node.output();
  expect(output).toContain('operation failed with an unexpected error');
  expect(output).toContain('projection stopped');
  const entries = output.split('\n').filter((line) => line.startsWith('{'));
  for (const entry of entries) expect(() => JSON.parse(entry) as unknown).not.toThrow();
  expect(output.split('\n').filter((line) => line.includes(marker))).toEqual([]);
  expect(entries.filter((entry) => /127\.0\.0\.1|argon2/.test(entry) || entry.includes(token))).toEqual([]);
});
