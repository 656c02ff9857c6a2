import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { systemClock } from '../../../../src/platform/clock.ts';
import { positionParameter } from '../../../../src/events/position.ts';
import { createPushSender, generateKeys } from '../../../../src/network/feeds/web-push/send.ts';
import { gql, gqlResponse, register } from '../../../support/graphql-client.ts';
import { startPushService, type Device, type PushService } from '../../../support/push-service.ts';
import { noInternet } from '../../../../src/platform/http/internet.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let service: PushService;

beforeAll(async () => {
  service = await startPushService();
  system = await startWholeSystem({ secondGateway: true, livedIn: true, pushServices: service.url });
});
afterAll(async () => {
  await system?.stop();
  await service?.close();
});

const subscribeMutation = 'mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { userErrors { code } } }';
const signUp = async (handle: string) => (await register(system.urls[0], handle, 'correct horse')).token;
const rows = (text: string, ...values: string[]) => system.node.readSide!.database.query({ text, values });
const rowsOf = ({ subscription }: Device) =>
  rows(`select from starling.push_subscriptions where subscription->>'auth' = $1`, subscription.auth);

async function act(token: string, field: string): Promise<void> {
  expect((await gql(system.urls[0], `mutation { done: ${field} { userErrors { code } } }`, {}, token)).done.userErrors).toEqual([]);
}

/** Subscribes at both gateways, so that both of their workers compete for the queue. */
async function subscribe(token: string, choices: object = {}): Promise<Device> {
  const device = service.newDevice((await gql(system.urls[1], '{ webPushKey }', {}, token)).webPushKey);
  for (const url of system.urls)
    await gql(url, subscribeMutation, { input: { ...device.subscription, mentions: true, answers: true, ...choices } }, token);
  return device;
}

async function post(token: string, text: string, more: object = {}): Promise<{ id: string; url: string }> {
  const create = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id url } } }';
  return (await gql(system.urls[0], create, { input: { text, ...more } }, token)).createPost.post;
}

/** Waits until the device's queue is empty, and returns the texts that it received. */
async function receivedBy(device: Device): Promise<string[]> {
  const end = positionParameter((await system.node.log.tail())!.position);
  const waiting = `select from starling.push_subscriptions where subscription->>'auth' = $1
    and (token_hash in (select token_hash from starling.pushes) or (select place from starling.push_checkpoints) < $2)`;
  await eventually(async () => (await rows(waiting, device.subscription.auth, end)).length === 0, 'all notifications are sent', 30_000);
  return device.received.map(({ body }) => body).toSorted();
}

describe.concurrent('Web Push', () => {
  test('sends mentions and replies once, by the device’s preferences and language, tagged by thread', { tags: 'journey' }, async () => {
    const [ada, bob, cy] = [await signUp('p_ada'), await signUp('p_bob'), await signUp('p_cy')];
    const [adaDevice, bobDevice] = [
      await subscribe(ada, { mentions: false, language: 'de-AT' }),
      await subscribe(bob, { answers: false, language: 'ar' }),
    ];
    const [byAda, byBob] = [await post(ada, 'first'), await post(bob, 'second')];
    const mention = await post(cy, '@p_ada @p_bob she dies', { contentWarning: 'the ending' });
    for (const { id } of [byAda, byAda, byBob]) await post(cy, 'yes', { inReplyTo: id });
    expect([await receivedBy(adaDevice), await receivedBy(bobDevice)]).toEqual([['yes', 'yes'], ['the ending']]);
    expect(adaDevice.received[0]).toMatchObject({ title: 'p_cy hat geantwortet', lang: 'de', tag: adaDevice.received[1]!.tag });
    expect(Math.max(...adaDevice.received.map(({ unread }) => unread!))).toBe(3);
    expect(bobDevice.received[0]).toMatchObject({ title: 'أشار إليك p_cy', dir: 'rtl', path: new URL(mention.url).pathname.slice(1) });
  });

  test('gives notifications that replace each other one topic, which differs between devices', async () => {
    const [ada, bob, cy] = [await signUp('p_topic1'), await signUp('p_topic2'), await signUp('p_topic3')];
    const [adaDevice, bobDevice] = [await subscribe(ada), await subscribe(bob)];
    const { id } = await post(cy, '@p_topic1 @p_topic2 one');
    await post(cy, '@p_topic1 two', { inReplyTo: id });
    await post(cy, '@p_topic1 elsewhere');
    await Promise.all([receivedBy(adaDevice), receivedBy(bobDevice)]);
    const topicOf = ({ received, topics }: Device, word: string) => topics[received.findIndex(({ body }) => body.endsWith(word))];
    const topic = topicOf(adaDevice, 'one');
    expect([topic, topicOf(adaDevice, 'two')]).toEqual([expect.stringMatching(/^[\w-]{32}$/), topic]);
    expect([topicOf(adaDevice, 'elsewhere'), topicOf(bobDevice, 'one')]).not.toContain(topic);
  });

  test('sends the new posts of an author for whom the user turned on notifications, once each', async () => {
    const [fan, star] = [await signUp('p_bell'), await signUp('p_rings')];
    const device = await subscribe(fan, { answers: false });
    await act(fan, 'follow(input: { handle: "p_rings" })');
    await post(star, 'before');
    await act(fan, 'setFollowOptions(input: { handle: "p_rings", notify: true })');
    for (const text of ['after', '@p_bell']) await post(star, text);
    expect(await receivedBy(device)).toEqual(['@p_bell', 'after']);
  });

  test('sends a follow request, but not a follow', async () => {
    const [shy, early, late] = [await signUp('p_shy'), await signUp('p_before'), await signUp('p_asks')];
    const device = await subscribe(shy);
    await act(early, 'follow(input: { handle: "p_shy" })');
    await act(shy, 'lockAccount');
    await act(late, 'follow(input: { handle: "p_shy" })');
    expect(await receivedBy(device)).toEqual(['@p_asks']);
    expect(device.received[0]).toMatchObject({ title: 'p_asks requested to follow you', path: 'notifications' });
  });

  test('skips muted words, muted users, filtered strangers and the user’s own posts', async () => {
    const [dee, friend, bore, stranger] = [
      await signUp('p_dee'),
      await signUp('p_friend'),
      await signUp('p_bore'),
      await signUp('p_other'),
    ];
    const device = await subscribe(dee);
    for (const handle of ['p_friend', 'p_bore']) await act(dee, `follow(input: { handle: "${handle}" })`);
    await act(dee, 'mute(input: { handle: "p_bore" })');
    await act(dee, 'muteWord(input: { word: "football" })');
    await act(dee, 'changePrivacy(input: { strangersApart: true })');
    for (const token of [dee, bore, stranger]) await post(token, '@p_dee look');
    for (const text of ['@p_dee Football!', '@p_dee tea?']) await post(friend, text);
    expect(await receivedBy(device)).toEqual(['@p_dee tea?']);
  });

  test('retries after a 429 but drops notifications from a user blocked since, and is not delayed by an unresponsive service', async () => {
    const [eve, fay, rude] = [await signUp('p_eve'), await signUp('p_fay'), await signUp('p_rude')];
    const [busy, silent] = [await subscribe(eve), await subscribe(fay)];
    [busy.status, silent.status] = [429, 'silence'];
    await post(rude, '@p_fay @p_eve fools');
    await post(fay, `@p_eve ${'🦜'.repeat(490)}`);
    await eventually(() => busy.requests >= 2 && silent.requests === 1, 'both services have received requests');
    await act(eve, 'block(input: { handle: "p_rude" })');
    await system.caughtUp();
    const leased = `select from starling.pushes join starling.push_subscriptions using (token_hash)
      where subscription->>'auth' = $1 and due_at > now() + '30 s'`;
    await eventually(async () => (await rows(leased, busy.subscription.auth)).length === 0, 'no attempt is in progress');
    busy.status = 201;
    expect(await receivedBy(busy)).toEqual([`@p_eve ${'🦜'.repeat(293)}…`]);
  });

  test('deletes a subscription after a 410, and does not follow redirects', async () => {
    const [gone, moved] = [await subscribe(await signUp('p_gus')), await subscribe(await signUp('p_hal'))];
    [gone.status, moved.status] = [410, 307];
    await post(await signUp('p_ida'), '@p_gus @p_hal');
    await Promise.all([receivedBy(gone), receivedBy(moved)]);
    expect([(await rowsOf(gone)).length, (await rowsOf(moved)).length, moved.requests]).toEqual([0, 1, 1]);
  });

  test.for([
    ['p_off', 'unsubscribeWebPush'],
    ['p_out', 'logout'],
    ['p_left', 'deleteAccount(input: { password: "correct horse" })'],
  ] as const)('deletes the subscription of %s after %s', async ([handle, field]) => {
    const token = await signUp(handle);
    const device = await subscribe(token);
    expect(await rowsOf(device)).toHaveLength(1);
    await act(token, field);
    expect(await rowsOf(device)).toEqual([]);
  });

  test('stops notifying the previous user when another user subscribes in the same browser', async () => {
    const [jo, kim] = [await signUp('p_jo'), await signUp('p_kim')];
    const device = await subscribe(jo);
    await subscribe(kim, device.subscription);
    await Promise.all([post(kim, '@p_jo'), post(jo, '@p_kim')]);
    expect(await receivedBy(device)).toEqual(['@p_kim']);
  });

  test('rejects invalid endpoints, invalid keys and anonymous callers', async () => {
    const token = await signUp('p_lu');
    const good = { ...service.newDevice('').subscription, mentions: true, answers: true };
    const codeOf = async (bad: object, as?: string) =>
      (await gqlResponse(system.urls[0], subscribeMutation, { input: { ...good, ...bad } }, as)).errors?.[0]?.extensions?.code;
    for (const bad of [{ endpoint: system.urls[1] }, { endpoint: '\0' }, { auth: 'short' }, { p256dh: `B${'A'.repeat(86)}` }]) {
      expect(await codeOf(bad, token)).toBe('BAD_USER_INPUT');
    }
    expect(await codeOf({})).toBe('UNAUTHENTICATED');
  });

  test('sends the site’s contact as the VAPID subject, and never connects to a host that resolves to loopback', async () => {
    const keys = generateKeys();
    const device = service.newDevice(keys.publicKey);
    const subscription = {
      ...device.subscription,
      mentions: true,
      answers: true,
      messages: true,
      language: 'en',
      site: system.urls[0],
    } as const;
    const options = { keys, contact: 'Write to ama@school.example.', signal: AbortSignal.timeout(20_000) };
    const internet = { ...noInternet, resolve: async () => ['127.0.0.1'] };
    const sender = createPushSender(systemClock, { internet, privateOrigins: [service.url] });
    await sender.send(subscription, { text: '{}' }, options);
    expect(device.subject).toBe('mailto:ama@school.example');
    const endpoint = `https://push.localhost:${new URL(service.url).port}/`;
    expect(await sender.send({ ...subscription, endpoint }, { text: '{}' }, options)).toEqual({
      outcome: 'gone',
      reason: 'the host has no public IP address',
    });
    sender.close();
  });
});
