import { expect, test } from 'vitest';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { freshData } from '../support/fresh-data.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { endOrphans, startStarling } from '../support/starling-process.ts';
import { eventually } from '../support/wait-for.ts';

test('revoked sessions stay invalid if the node is killed before it deletes their rows', async ({ onTestFinished }) => {
  const data = await freshData('ended-sessions');
  const postgres = await startTestPostgres();
  const { database, target } = await postgres.createDatabase();
  const env = { DATABASE_URL: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}` };
  const first = await startStarling({ dataDirectory: data, env });
  let running = first;
  onTestFinished(async () => {
    await running.stop();
    await endOrphans(data);
    await database.close();
    await postgres.stop();
  });
  const { token } = await register(first.url, 'ada', 'correct horse');

  // Lock the session rows, so that the gateway cannot delete them before it is killed.
  await database.transaction({}, async (session) => {
    await session.query({ text: 'select from starling.sessions for update' });
    const loggingOut = gqlResponse(first.url, 'mutation { logoutEverywhere { userErrors { code } } }', {}, token).catch(() => undefined);
    await eventually(
      async () => (await database.query({ text: `select from ${live}.users where sessions_from > place` })).length === 1,
      'the revocation is in the read model',
    );
    await first.kill();
    await loggingOut;
    await session.query({
      text: `select pg_terminate_backend(pid) from pg_stat_activity where query like 'delete from starling.sessions%'`,
    });
  });
  expect(await database.query({ text: 'select from starling.sessions' })).toHaveLength(1);

  running = await startStarling({ dataDirectory: data, env });
  expect((await gqlResponse(running.url, '{ viewer { id } }', {}, token)).errors).toMatchObject([
    { extensions: { code: 'UNAUTHENTICATED' } },
  ]);
  const { login } = await gql(running.url, 'mutation { login(input: { handle: "ada", password: "correct horse" }) { token } }');
  expect((await gql(running.url, '{ viewer { handle } }', {}, login.token)).viewer).toEqual({ handle: 'ada' });
});
