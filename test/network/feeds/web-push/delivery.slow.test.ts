import { afterAll, beforeAll, expect, test } from 'vitest';
import { statusOf, untilAlertIs, untilNoWarnings, warningAbout } from '../../../support/dependency-status.ts';
import { gql, register } from '../../../support/graphql-client.ts';
import { requestAsApp, newApp } from '../../../support/oauth-app.ts';
import { startPushService, type PushService } from '../../../support/push-service.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

// The push service and the phone are test doubles: they verify and decrypt what Starling sends.

let system: WholeSystem;
let service: PushService;
let url: string;
let author: string;

beforeAll(async () => {
  service = await startPushService();
  system = await startWholeSystem({ secondGateway: true, pushServices: service.url });
  [url] = system.urls;
  author = (await register(url, 'author', 'correct horse')).token;
});
afterAll(async () => {
  await system?.stop();
  await service?.close();
});

const sql = (text: string) => system.node.readSide!.database.query({ text });
const post = (text: string) => gql(url, `mutation { createPost(input: { text: "${text}" }) { userErrors { code } } }`, {}, author);

async function phoneOf(handle: string) {
  const session = (await register(url, handle, 'correct horse')).token;
  const token = await (await newApp(url)).logIn(session);
  const device = service.newDevice((await gql(url, '{ webPushKey }', {}, session)).webPushKey);
  const { endpoint, ...keys } = device.subscription;
  const ask = (method: string, body?: object) => requestAsApp(url, `${method} /api/v1/push/subscription`, token, body);
  const response = await fetch(`${url}/api/v1/push/subscription`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ subscription: { endpoint, keys }, data: { alerts: { mention: true } } }),
  });
  const received = (count: number) => eventually(() => device.received[count - 1], `${handle} has ${count} notifications`, 20_000);
  return { token, device, ask, received, created: await response.json() };
}

test('a subscription has a numeric id', async () => {
  expect((await phoneOf('ada')).created).toMatchObject({ id: expect.any(Number) });
});

test('a notification carries the access token, which the database holds only encrypted', async () => {
  const { token, received, ask } = await phoneOf('ben');
  await post('@ben');
  expect(await received(1)).toMatchObject({ access_token: token });
  expect(JSON.stringify(await sql('select * from starling.push_subscriptions'))).not.toContain(token);

  // Simulate a subscription stored by an earlier release. The app's next request supplies the token.
  await sql(`update starling.push_subscriptions set subscription = subscription #- '{app,sealedToken}'`);
  await post('@ben');
  expect(await received(2)).toMatchObject({ access_token: '' });
  await ask('GET');
  await post('@ben');
  expect(await received(3)).toMatchObject({ access_token: token });
});

test('each gateway reuses its connection and its VAPID token', async () => {
  const { device, received } = await phoneOf('cyd');
  for (let count = 0; count < 12; count++) await post('@cyd');
  await received(12);
  expect(device.tokens.size).toBeLessThanOrEqual(system.urls.length);
  expect(device.connections.size).toBeLessThan(6);
});

test('408 is retried', async () => {
  const { device, received } = await phoneOf('dee');
  device.status = 408;
  await post('@dee');
  await eventually(() => device.requests > 0, 'the first attempt');
  device.status = 201;
  await received(1);
});

test('Retry-After as a date pauses that device, and no other at the same service', async () => {
  const [{ device, ask }, other] = [await phoneOf('eve'), await phoneOf('fay')];
  device.status = 429;
  device.response = { headers: { 'retry-after': new Date(Date.now() + 3_600_000).toUTCString() } };
  for (const count of [1, 2]) {
    await post('@eve @fay');
    await eventually(async () => (await sql(`select from starling.pushes where due_at > now() + '50 min'`)).length === count, 'it waits');
    await other.received(count);
  }
  expect(device.requests).toBe(1);
  await ask('DELETE');
});

test('a device that is always rejected is unsubscribed; its reason is shown and raises no alert', async () => {
  const { device, ask } = await phoneOf('gus');
  device.status = 403;
  device.response = { body: `{"reason":"VapidPkHashMismatch"}\u001B[2J\0${'x'.repeat(100_000)}` };
  for (let count = 0; count < 5; count++) await post('@gus');
  expect(await warningAbout(system, '403 {"reason":"VapidPkHashMismatch"}')).toMatch(/^\P{C}{1,600}$/u);
  await eventually(async () => (await ask('GET')).status === 404, 'the subscription has ended');
  expect(await statusOf(system)).toMatchObject({ healthy: true, dependencyFailures: [{ severity: 'warning' }] });
  await untilAlertIs(system, 'push', 0);
  expect(await system.node.metrics.text()).toContain('starling_web_pushes_total{outcome="rejected"} 5');
});

test('a service that rejects everyone raises the alert, and nobody is unsubscribed', async () => {
  const handles = ['hal', 'ida', 'jon', 'kim', 'lou'];
  const phones = await Promise.all(handles.map(phoneOf));
  const everyone = handles.map((handle) => `@${handle}`).join(' ');
  for (const { device } of phones) Object.assign(device, { status: 403, response: { body: '{"reason":"BadJwtToken"}' } });
  await post(everyone);
  await warningAbout(system, 'BadJwtToken');
  await untilAlertIs(system, 'push', 1);
  for (let count = 0; count < 5; count++) await post(everyone);
  await eventually(() => phones.every(({ device }) => device.requests === 6), 'all were attempted');

  for (const { device } of phones) device.status = 201;
  await post(everyone);
  for (const { received } of phones) await received(1);
  await untilNoWarnings(system);
});
