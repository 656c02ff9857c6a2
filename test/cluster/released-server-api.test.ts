import { expect, onTestFinished, test } from 'vitest';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { releasedProgram } from '../support/released-version.ts';
import { ensureUser, gqlAs, serverKey } from '../support/server-api.ts';
import { startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

test('the server API is safe during a rolling upgrade, and works after it', { timeout: 240_000 }, async (context) => {
  const released = await releasedProgram('last');
  if ('missing' in released) return context.skip(released.missing);
  const [nats, postgres] = await Promise.all([startNatsCluster(), startTestPostgres()]);
  onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop()])));
  const { target, database } = await postgres.createDatabase();
  const env = {
    NATS_URL: nats.urls.join(','),
    DATABASE_URL: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`,
    STARLING_LOG: 'jetstream',
    STARLING_LOG_LEVEL: 'debug',
    STARLING_SERVER_KEYS: serverKey,
  };
  async function start(program?: string) {
    const node = await startStarling({ dataDirectory: await tempDir('node'), env, program });
    onTestFinished(() => node.kill());
    return node;
  }
  const old = await start(released.program);
  const token = (await register(old.url, 'ada')).token.replace('st_', 'su_');
  const current = await start();
  const viewer = '{ viewer { handle } }';

  // No account can have an external id yet, so a session is converted into a user token.
  await database.query({ text: 'update starling.sessions set token_hash = sha256($1)', values: [Buffer.from(token)] });
  expect(await gql(current.url, viewer, {}, token)).toEqual({ viewer: { handle: 'ada' } });
  expect((await gqlResponse(old.url, viewer, {}, token)).status).toBe(401);
  await expect(ensureUser(current.url, 'private-id', { handle: 'ben' })).rejects.toThrow('OVERLOADED');

  await old.kill();
  await eventually(() => ensureUser(current.url, 'private-id', { handle: 'ben' }), 'the account can be created', 90_000, 200);
  expect((await gqlAs(current.url, 'private-id', viewer)).data).toEqual({ viewer: { handle: 'ben' } });
  await gqlResponse(current.url, viewer, {}, `${serverKey}x`);
  for (const secret of [serverKey, token, 'private-id']) expect(current.output()).not.toContain(secret);
});
