import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { applyRetention } from '../../../../src/network/retention.ts';
import { register } from '../../../support/graphql-client.ts';
import { requestAsApp, newApp } from '../../../support/oauth-app.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let url: string;
let ada: string;

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true });
  [url] = system.urls;
  ada = (await register(url, 'ada', 'correct horse')).token;
});
afterAll(() => system?.stop());

type App = Awaited<ReturnType<typeof newApp>>;
const sql = (text: string) => system.node.readSide!.database.query({ text });
const works = async (token: string) => (await requestAsApp(url, 'GET /api/v1/apps/verify_credentials', token)).status === 200;
const clientTokenOf = async (app: App): Promise<string> => (await app.redeem({ grant_type: 'client_credentials' })).body.access_token;

test.each([
  ['http://127.0.0.1/cb', 'http://127.0.0.1:51004/cb'],
  ['http://[::1]:80?a=1', 'http://[::1]:51004?a=1'],
])('an app that registered %s can be redirected to any port', async (registered, redirect_uri) => {
  const app = await newApp(url, 'read', registered);
  const { code, url: next } = await app.allow(ada, { redirect_uri });
  expect(next).toContain(redirect_uri);
  expect((await app.redeem({ code, redirect_uri })).status).toBe(200);
});

test.each([
  ['http://127.0.0.1/cb', 'http://127.0.0.1:1/other'],
  ['http://127.0.0.1/cb', 'http://127.0.0.1:1@app.example/cb'],
  ['http://127.0.0.1/cb', 'http://127.0.0.1:99999/cb'],
  ['http://127.0.0.1.example/cb', 'http://127.0.0.1:1.example/cb'],
  ['https://app.example/cb', 'https://app.example:8443/cb'],
])('%s does not allow %s', async (registered, redirect_uri) => {
  await expect((await newApp(url, 'read', registered)).allow(ada, { redirect_uri })).rejects.toThrow('redirect_uri');
});

test('using a code twice revokes its token, but knowing the code alone does not', async () => {
  const [app, other] = [await newApp(url), await newApp(url)];
  const { code } = await app.allow(ada);
  const token = (await app.redeem({ code })).body.access_token;
  await other.redeem({ code });
  await app.redeem({ code, code_verifier: 'wrong' });
  expect(await works(token)).toBe(true);
  expect((await app.redeem({ code }, system.urls[1])).body.error).toBe('invalid_grant');
  await eventually(async () => !(await works(token)), 'the token is revoked');
});

test('using a code at two gateways at once leaves no token', async () => {
  const app = await newApp(url);
  const { code } = await app.allow(ada);
  const responses = await Promise.all(system.urls.map((at) => app.redeem({ code }, at)));
  for (const { body } of responses) await eventually(async () => !(await works(body.access_token)), 'the token is revoked');
});

test.each(['token', 'revoke'])('a wrong Basic secret at /oauth/%s gets a Basic challenge', async (path) => {
  const { status, headers } = await fetch(`${url}/oauth/${path}`, {
    method: 'POST',
    headers: { authorization: `Basic ${btoa(`${(await newApp(url)).pair.client_id}:wrong`)}` },
    body: new URLSearchParams({ grant_type: 'client_credentials' }),
  });
  expect([status, headers.get('www-authenticate')]).toEqual([401, 'Basic realm="OAuth"']);
});

test('idle apps and tokens without a user are deleted once they pile up; authorized and active ones stay', async () => {
  const sweep = () => applyRetention({ ...system.node, ...system.node.readSide! });
  const [abandoned, authorized, active] = [await newApp(url), await newApp(url), await newApp(url)];
  await authorized.revoke(await authorized.logIn(ada));
  const tokens = [await clientTokenOf(abandoned), await clientTokenOf(authorized), await clientTokenOf(active)];
  await sql(`insert into starling.apps values ('from an earlier release', '', 'Old', null, '[]', '[]')`);
  for (const table of ['apps', 'app_tokens']) await sql(`update starling.${table} set idle_since = idle_since - interval '1 year'`);
  await sweep();
  expect(await sql('select from starling.app_tokens')).toHaveLength(3);

  await works(tokens[2]!);
  const flood = `from generate_series(1, ${limits.idleAppsMax + 50}) n`;
  await sql(`insert into starling.apps select n, '', 'Flood', null, '[]', '[]', now() - interval '1 month' ${flood}`);
  await sql(`insert into starling.app_tokens select int4send(n), '${active.pair.client_id}', '[]', now() - interval '1 month' ${flood}`);
  await sweep();
  expect(await sql(`select from starling.apps where name = 'Flood'`)).toHaveLength(limits.idleAppsMax);
  expect(await sql(`select from starling.apps where name = 'Old'`)).toHaveLength(1);
  expect(await Promise.all(tokens.map(works))).toEqual([false, false, true]);
  expect((await Promise.all([abandoned, authorized, active].map(clientTokenOf))).map(Boolean)).toEqual([false, true, true]);
});
