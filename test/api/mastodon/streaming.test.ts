import { once } from 'node:events';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { limits } from '../../../src/config/limits.ts';
import { register } from '../../support/graphql-client.ts';
import { requestAsApp, newApp, untilSubscribed } from '../../support/oauth-app.ts';
import { startPushService, type PushService } from '../../support/push-service.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

let system: WholeSystem;
let service: PushService;
let url: string;

beforeAll(async () => {
  service = await startPushService();
  system = await startWholeSystem({ secondGateway: true, livedIn: true, pushServices: service.url });
  [url] = system.urls;
});
afterAll(async () => {
  await system?.stop();
  await service?.close();
});

async function createUser(name: string) {
  const [app, { token: session }] = await Promise.all([newApp(url), register(url, `a_${name}`)]);
  const token = await app.logIn(session);
  async function request(line: string, sent?: object) {
    const { status, body } = await requestAsApp(url, line.replace(/ (?!\/)/, ' /api/v1/'), token, sent);
    if (status !== 200) throw new Error(`${line}: ${status} ${body.error}`);
    return body;
  }
  const { id } = await request('GET accounts/verify_credentials');
  const post = async (status: string, more = {}): Promise<string> => (await request('POST statuses', { status, ...more })).id;
  return {
    id,
    token,
    request,
    post,
    revoke: () => app.revoke(token),
    tokenFor: async (scope: string) => (await newApp(url, scope)).logIn(session),
  };
}

/** Connects to the second gateway, whereas writes go to the first. */
async function listen(query: string, { protocol = [] as string[], headers = {} } = {}) {
  const socket = new WebSocket(`${system.urls[1]}/api/v1/streaming${query}`, protocol, { headers, origin: 'https://app.example' });
  const frames: { stream?: string[]; event?: string; payload: string; status?: number }[] = [];
  socket.on('message', (data: Buffer) => frames.push(JSON.parse(data.toString())));
  await once(socket, 'open');
  onTestFinished(() => socket.terminate());
  const summaries = () =>
    frames.map(({ stream, event, payload, status }) => {
      if (stream === undefined) return String(status);
      const { type, last_status: last, id } = event === 'delete' ? { type: null, last_status: null, id: payload } : JSON.parse(payload);
      return `${stream.join('/')} ${event} ${type ?? last?.id ?? id}`;
    });
  return {
    socket,
    send: (stream: string, more = {}) => socket.send(JSON.stringify({ type: 'subscribe', stream, ...more })),
    /** Asserts that exactly these events have arrived since the last call. */
    async expectEvents(...expected: string[]) {
      await expect.poll(() => summaries().toSorted(), { timeout: 15_000, interval: 10 }).toEqual(expected.toSorted());
      return frames.splice(0);
    },
  };
}

describe('discovery', () => {
  // Taken from the clients' source code, or observed with a mock server.
  const firstRequests = {
    Phanpy:
      '/.well-known/oauth-authorization-server preferences /api/v2/instance /.well-known/nodeinfo timelines/home?limit=20 followed_tags?limit=200',
    Pinafore: 'instance custom_emojis lists filters timelines/home?limit=20',
    Elk: '/nodeinfo/2.0 timelines/home?limit=30 markers?timeline[]=notifications notifications?limit=30',
    tut: 'instance timelines/home notifications accounts/relationships?id[]=ME',
    Tusky: '/api/v2/filters announcements notifications?min_id=0 markers?timeline[]=home',
    'Ice Cubes': 'timelines/home?limit=50 preferences lists',
    Ivory: 'timelines/home?limit=40 accounts/ME timelines/home?min_id=ME notifications?limit=80 accounts/ME/statuses?pinned=1',
    others:
      'instance/ instance/rules instance/peers instance/activity instance/languages instance/domain_blocks instance/translation_languages',
    'pages about the server': 'instance/extended_description instance/privacy_policy /oauth/userinfo',
  };

  test("responses to the clients' first requests match the schema", async () => {
    const { request, id } = await createUser('first');
    for (const { account } of await request('GET timelines/public?limit=3')) await request(`POST accounts/${account.id}/follow`);
    for (const path of Object.values(firstRequests).join(' ').split(' ')) await request(`GET ${path.replace('ME', id)}`);
    await expect(request('GET push/subscription')).rejects.toThrow('404 Record not found');
  });

  test('reports the streaming URL, registration mode and user count, and supports WebFinger', async () => {
    const { host } = new URL(url);
    await system.setRegistration('INVITED');
    const { body } = await requestAsApp(url, 'GET /api/v1/instance', 'an ended token');
    await system.setRegistration('OPEN');
    expect(body).toMatchObject({ uri: host, registrations: false, urls: { streaming_api: `ws://${host}` } });
    expect(body.version).toMatch(/^4\.5\.0 \(compatible; Starling \d/);
    expect(body.stats.user_count).toBeGreaterThan(50);
    const template = /template="(.*?)"/.exec(await (await fetch(`${url}/.well-known/host-meta`)).text())![1]!;
    const finger = (resource: string) => fetch(template.replace('{uri}', encodeURIComponent(resource)));
    for (const known of [`acct:Hiro@${host}`, `${url}/@hiro`])
      expect(await (await finger(known)).json()).toMatchObject({ subject: `acct:hiro@${host}` });
    const unknown = await Promise.all(['', 'acct:hiro@elsewhere.example', `acct:no_one@${host}`].map(finger));
    expect(unknown.map(({ status }) => status)).toEqual([400, 404, 404]);
  });
});

describe('streaming', () => {
  test('delivers each event once to each matching stream, except for private and muted content', async () => {
    const [ada, bob, cy] = await Promise.all([createUser('ada'), createUser('bob'), createUser('cy')]);
    await ada.request(`POST accounts/${bob.id}/follow`);
    const { id: list } = await ada.request('POST lists', { title: 'Near' });
    await ada.request(`POST lists/${list}/accounts`, { account_ids: [bob.id] });
    const { socket, send, expectEvents } = await listen('', { protocol: [ada.token] });
    for (const stream of ['user', 'user', 'direct', 'public:local', 'public:remote', 'public:media', 'hashtag', 'list'])
      send(stream, { tag: 'Cats', list });
    await untilSubscribed(url, 'listTimeline', 1);

    const post = await bob.post('#cats');
    const [first] = await expectEvents(
      ...['user', 'public:local', 'hashtag/Cats', `list/${list}`].map((stream) => `${stream} update ${post}`),
    );
    expect(JSON.parse(first!.payload.replaceAll(system.urls[1], url))).toEqual(await ada.request(`GET statuses/${post}`));
    send('list', { type: 'unsubscribe', list });
    await untilSubscribed(url, 'listTimeline', 0);
    await cy.post('#cats for my followers', { visibility: 'private' });
    await cy.post('@a_bob #cats', { visibility: 'direct' });
    await ada.request(`POST accounts/${cy.id}/mute`);
    await cy.post('@a_ada #cats');
    await bob.request(`PUT statuses/${post}`, { status: '#cats!' });
    await expectEvents(`user status.update ${post}`);
    const far = await (await createUser('far')).post('from afar', { visibility: 'unlisted' });
    const repost = (await bob.request(`POST statuses/${far}/reblog`)).id;
    await expectEvents(`user update ${repost}`);
    await bob.request(`DELETE statuses/${post}`);
    await bob.request(`POST statuses/${far}/unreblog`);
    await bob.request(`POST accounts/${ada.id}/follow`);
    await expectEvents(`user delete ${post}`, `user delete ${repost}`, 'user notification follow');
    const message = await bob.post('@a_ada psst', { visibility: 'direct' });
    await expectEvents(`direct conversation ${message}`, 'user notification mention');
    await bob.request(`DELETE statuses/${message}`);
    await expectEvents(`direct delete ${message}`, `user delete ${message}`);

    const [[code]] = await Promise.all([once(socket, 'close'), ada.revoke()]);
    expect(code).toBe(1008);
    for (const field of ['homeTimelineChanges', 'notifications', 'postChanges', 'messageChanges']) await untilSubscribed(url, field, 0);
  });

  test('accepts a token in the query or a header, enforces its scopes, and keeps the socket open after errors', async () => {
    const [dee, eve] = await Promise.all([createUser('dee'), createUser('eve')]);
    for (const query of ['', '?access_token=none']) await expect(listen(query)).rejects.toThrow('401');
    const posts = await listen(`/?stream=user&access_token=${await dee.tokenFor('read:statuses')}`, { protocol: ['any'] });
    const notifications = await listen('?stream=user:notification', {
      headers: { authorization: `Bearer ${await dee.tokenFor('read:notifications')}` },
    });
    const { id: list } = await eve.request('POST lists', { title: 'Mine' });
    for (const stream of ['user:notification', 'constructor', 'hashtag', 'list']) posts.send(stream, { list });
    posts.socket.send('{');
    for (const stream of ['user', 'direct']) notifications.send(stream);
    await posts.expectEvents('403', '400', '400', '404', '400');
    await eve.request(`POST accounts/${dee.id}/follow`);
    await notifications.expectEvents('403', '403', 'user:notification notification follow');
    await posts.expectEvents(`user update ${await dee.post('still here')}`);
    for (let at = 0; at < limits.subscriptionsPerSocketMax; at++) posts.send('hashtag', { tag: `t${at}` });
    await posts.expectEvents('429');
  });

  test('sends server-sent events until the client disconnects or its token is revoked', async () => {
    const fay = await createUser('fay');
    const open = (path: string, token = fay.token) =>
      fetch(`${system.urls[1]}/api/v1/streaming${path}`, { headers: { authorization: `Bearer ${token}` } });
    const writeOnly = await fay.tokenFor('write');
    const rejected = await Promise.all([open(''), open('/user', 'none'), open('/user', writeOnly), open('/hashtag?tag=!')]);
    expect(rejected.map(({ status }) => status)).toEqual([404, 401, 403, 400]);
    expect(await (await open('/health', 'none')).text()).toBe('OK');
    await (await open('/public/local')).body!.cancel();
    await untilSubscribed(url, 'publicTimeline', 0);

    const { body, headers } = await open('/hashtag?tag=owls');
    expect(Object.fromEntries(headers)).toMatchObject({ 'content-type': 'text/event-stream', 'access-control-allow-origin': '*' });
    const id = await fay.post('two\nlines #owls');
    let text = '';
    for await (const part of body!.pipeThrough(new TextDecoderStream())) if ((text += part).endsWith('\n\n')) await fay.revoke();
    expect(text).toMatch(new RegExp(`^:thump\nevent: update\ndata: \\{"id":"${id}".*\\}\n\n$`));
  });
});

test.each([true, false])("Web Push respects an app's alert types and policy (standard: %s)", async (standard) => {
  const [me, friend, stranger] = await Promise.all([
    createUser(`me_${standard}`),
    createUser(`friend_${standard}`),
    createUser(`far_${standard}`),
  ]);
  await me.request(`POST accounts/${friend.id}/follow`);
  const [mine, theirs] = [await me.post('mine'), await friend.post('theirs')];
  await me.request(`POST statuses/${theirs}/reblog`);
  const device = service.newDevice((await me.request('GET /api/v2/instance')).configuration.vapid.public_key);
  const { endpoint, p256dh, auth } = device.subscription;
  const subscription = { endpoint, standard, keys: { p256dh, auth: Buffer.from(auth, 'base64url').toString('base64') } };
  await expect(me.request('POST push/subscription', { subscription: { ...subscription, endpoint: url } })).rejects.toThrow(
    'public host name',
  );
  await me.request('POST push/subscription', {
    subscription,
    data: { alerts: { favourite: true, mention: true, update: true, status: true } },
  });
  expect(await me.request('PUT push/subscription', { policy: 'followed' })).toMatchObject({
    standard,
    alerts: { mention: true, status: true, 'admin.report': false },
  });

  await friend.request(`POST statuses/${mine}/reblog`);
  for (const other of [stranger, friend]) await other.request(`POST statuses/${mine}/favourite`);
  await friend.request(`PUT statuses/${theirs}`, { status: 'edited' });
  await friend.post(`@a_me_${standard} secret`, { visibility: 'direct' });
  await eventually(() => device.received.length >= 3, 'the notifications have arrived');
  expect(device.encoding).toBe(standard ? 'aes128gcm' : 'aesgcm');
  expect(device.received.toSorted((a, b) => a.body.localeCompare(b.body))).toMatchObject([
    { notification_type: 'update', body: 'edited' },
    { notification_type: 'favourite', title: `a_friend_${standard} liked your post`, notification_id: expect.any(Number) },
    { notification_type: 'mention', body: 'New message' },
  ]);
  await me.request('DELETE push/subscription');
  await expect(me.request('PUT push/subscription', {})).rejects.toThrow('404');
});

test('new posts are streamed and pushed to those who asked, with the same group keys and quote approval as on pages', async () => {
  const [fan, star] = await Promise.all([createUser('fan'), createUser('star')]);
  const mine = await fan.post('mine');
  await fan.request(`POST accounts/${star.id}/follow`, { notify: true });
  const device = service.newDevice((await fan.request('GET /api/v2/instance')).configuration.vapid.public_key);
  const { endpoint, p256dh, auth } = device.subscription;
  await fan.request('POST push/subscription', { subscription: { endpoint, keys: { p256dh, auth } }, data: { alerts: { status: true } } });
  await untilSubscribed(url, 'notifications', 0);
  const { expectEvents } = await listen('?stream=user', { protocol: [fan.token] });
  await untilSubscribed(url, 'notifications', 1);

  const post = await star.post('news', { quote_approval_policy: 'followers' });
  const frames = await expectEvents(`user update ${post}`, 'user notification status');
  expect(JSON.parse(frames.find(({ event }) => event === 'update')!.payload).quote_approval.current_user).toBe('automatic');
  await star.request(`POST statuses/${mine}/favourite`);
  const [like] = await expectEvents('user notification favourite');
  expect(JSON.parse(like!.payload).group_key).toBe((await fan.request('GET /api/v2/notifications')).notification_groups[0].group_key);
  await eventually(() => device.received.length > 0, 'the notification has arrived');
  expect(device.received).toMatchObject([{ notification_type: 'status', title: 'New post from a_star', body: 'news' }]);
});
