import { once } from 'node:events';
import type { Socket } from 'node:net';
import type { Client } from 'graphql-ws';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { comparePositions, formatPosition } from '../../../../src/events/position.ts';
import { limits } from '../../../../src/config/limits.ts';
import { startTestPostgres } from '../../../support/postgres.ts';
import { eventually } from '../../../support/wait-for.ts';
import {
  startSubscriptionSystem,
  type SubscriptionGateway,
  type SubscriptionSystem,
} from '../../../integration/live/subscription-system.ts';
import { catchUpsMax } from '../../../../src/network/feeds/timelines/subscriptions/catch-up.ts';
import { expectTiming } from '../../../support/timing.ts';

let system: SubscriptionSystem;
let gateway: SubscriptionGateway;
beforeAll(async () => {
  system = await startSubscriptionSystem(await startTestPostgres({ own: true }));
  // On a busy machine, these timeouts would close a client that stops reading, or that shares its thread with a thousand others.
  gateway = await system.startGateway(0, { connectionInitMs: 600_000, pingMs: 600_000 });
});
afterAll(() => system?.stop());

// Every test has users of its own.
let testNumber = 0;
const name = (user: string) => `${user}_${testNumber}`;
beforeEach(() => {
  testNumber += 1;
});

const home =
  'subscription ($after: String, $since: Position) { homeTimeline(after: $after, since: $since) { cursor node { text author { handle } } } }';

interface Received {
  readonly texts: string[];
  readonly cursors: string[];
  readonly errors: unknown[];
  stop(): void;
}

function collect(client: Client, query = home, variables: Record<string, unknown> = {}): Received {
  const received: Received = { texts: [], cursors: [], errors: [], stop: () => undefined };
  const stop = client.subscribe<Record<string, { cursor: string; node: { text: string } }>>(
    { query, variables },
    {
      next({ data, errors }) {
        if (errors) received.errors.push(...errors);
        for (const edge of Object.values(data ?? {})) {
          received.texts.push(edge.node.text);
          received.cursors.push(edge.cursor);
        }
      },
      error: (error) => received.errors.push(...(Array.isArray(error) ? error : [error])),
      complete: () => undefined,
    },
  );
  return Object.assign(received, { stop });
}

/** Resolves when the subscription has caught up and joined the live feed. */
async function subscribed(client: Client, query?: string, variables?: Record<string, unknown>): Promise<Received> {
  const before = system.counts.catchUps;
  const received = collect(client, query, variables);
  await eventually(() => system.counts.catchUps > before && system.counts.catchUpsAtOnce === 0, 'the catch-up has finished');
  return received;
}

test('delivers the viewer’s own posts, and a followee’s posts between the follow and the unfollow', async () => {
  const [ann, ben] = [name('ann'), name('ben')];
  await system.register(ann);
  await system.register(ben);
  await system.post(ben, 'before the subscription');
  const subscription = await subscribed(system.client(gateway.url, ann));
  await system.post(ben, 'before the follow');
  await system.follow(ann, ben);
  await system.post(ben, 'first');
  await system.post(ann, 'own');
  await eventually(() => subscription.texts.includes('own'), 'both posts are delivered');
  await system.unfollow(ann, ben);
  await system.post(ben, 'after the unfollow');
  await system.follow(ann, ben);
  await system.post(ben, 'last');
  await eventually(() => subscription.texts.includes('last'), 'the last post is delivered');
  expect(subscription).toMatchObject({ texts: ['first', 'own', 'last'], errors: [] });
});

test('delivers public posts to public and hashtag subscriptions, except those of blocked users', async () => {
  const [ann, ben, eve] = [name('ann'), name('ben'), name('eve')];
  for (const user of [ann, ben, eve]) await system.register(user);
  const all = 'subscription ($after: String) { publicTimeline(after: $after) { cursor node { text } } }';
  const tagged = 'subscription ($tag: String!, $after: String) { hashtagTimeline(tag: $tag, after: $after) { cursor node { text } } }';
  const tag = `bird_${ann}`;
  const client = system.client(gateway.url, ann);
  const [everything, birds] = [await subscribed(client, all), await subscribed(client, tagged, { tag: `#${tag.toUpperCase()}` })];
  await system.post(ben, `1 #${tag}`);
  await system.post(ben, '2');
  await system.block(ann, eve);
  await system.post(eve, `hidden #${tag}`);
  await system.post(ben, `3 #${tag}`);
  await eventually(() => everything.texts.length >= 3 && birds.texts.length >= 2, 'all posts are delivered');
  expect(everything).toMatchObject({ texts: [`1 #${tag}`, '2', `3 #${tag}`], errors: [] });
  expect(birds).toMatchObject({ texts: [`1 #${tag}`, `3 #${tag}`], errors: [] });

  const again = [
    collect(client, all, { after: everything.cursors[0] }),
    collect(client, tagged, { tag, after: birds.cursors[0] }),
  ] as const;
  await eventually(() => again[0].texts.length >= 2 && again[1].texts.length >= 1, 'they resume');
  expect(again.map(({ texts }) => texts)).toEqual([['2', `3 #${tag}`], [`3 #${tag}`]]);
});

test('resumes directly after a cursor or a position', async () => {
  const ann = name('ann');
  await system.register(ann);
  const positions = [];
  for (const text of ['1', '2', '3', '4']) positions.push((await system.post(ann, text)).position);
  const client = system.client(gateway.url, ann);
  const first = collect(client, home, { since: formatPosition(positions[0]!) });
  await eventually(() => first.texts.length === 3, 'three entries');
  first.stop();
  const second = collect(client, home, { after: first.cursors[1] });
  await eventually(() => second.texts.length === 1, 'one entry');
  await system.post(ann, '5');
  await eventually(() => second.texts.length === 2, 'two entries');
  expect([first.texts, second.texts]).toEqual([
    ['2', '3', '4'],
    ['4', '5'],
  ]);
});

test('omits posts that were deleted while the client was disconnected', async () => {
  const ann = name('ann');
  await system.register(ann);
  const from = await system.post(ann, 'start');
  await system.post(ann, 'kept');
  const { postId } = await system.post(ann, 'deleted');
  await system.remove(ann, postId);
  await system.post(ann, 'also kept');
  const subscription = collect(system.client(gateway.url, ann), home, { since: formatPosition(from.position) });
  await eventually(() => subscription.texts.length === 2, 'two entries');
  expect(subscription.texts).toEqual(['kept', 'also kept']);
});

test('fails with NOT_CAUGHT_UP after a timeout if the position is beyond the end of the log', async () => {
  const ann = name('ann');
  const { commit, logId } = await system.register(ann);
  const subscription = collect(system.client(gateway.url, ann), home, {
    since: formatPosition({ logId, commit: commit + 1_000_000, index: 0 }),
  });
  await eventually(() => subscription.errors.length > 0, 'an error', limits.caughtUpTimeoutMs + 2_000);
  expect(subscription.errors).toMatchObject([{ extensions: { code: 'NOT_CAUGHT_UP' } }]);
});

test('resumes after 1,000 missed entries, and fails with CURSOR_TOO_OLD after more', async () => {
  const ann = name('ann');
  const from = await system.register(ann);
  for (let posted = 0; posted < limits.resumeEntriesMax; posted += 1) await system.post(ann, `post ${posted}`);
  await system.waitForReadModel();
  const client = system.client(gateway.url, ann);
  const enough = collect(client, home, { since: formatPosition(from) });
  await eventually(() => enough.texts.length === limits.resumeEntriesMax, 'a thousand entries');
  await system.post(ann, 'one more');
  await eventually(() => enough.texts.at(-1) === 'one more', 'one more');
  const tooOld = collect(client, home, { since: formatPosition(from) });
  await eventually(() => tooOld.errors.length > 0, 'an error');
  expect(tooOld).toMatchObject({ texts: [], errors: [{ extensions: { code: 'CURSOR_TOO_OLD' } }] });
});

test('resumes without gaps or duplicates across three gateway restarts while posts continue', async () => {
  const [ann, ben] = [name('ann'), name('ben')];
  await system.register(ann);
  await system.register(ben);
  const from = await system.follow(ann, ben);
  let temporary = await system.startGateway();
  const { port, url } = temporary;
  const texts: string[] = [];
  let last: string | undefined;
  let posted = 0;
  let posting = true;
  const poster = (async () => {
    while (posting) {
      posted += 1;
      await system.post(ben, `post ${posted}`);
      await new Promise((resolve) => setImmediate(resolve));
      if (posted % 20 === 0) await system.waitForReadModel();
    }
  })();
  for (let restart = 0; restart < 4; restart += 1) {
    const subscription = collect(system.client(url, ann), home, last === undefined ? { since: formatPosition(from) } : { after: last });
    const target = 50 + Math.floor(posted / 100);
    await eventually(() => subscription.texts.length > target, 'some entries');
    if (restart === 3) {
      posting = false;
      await poster;
      await eventually(() => texts.length + subscription.texts.length >= posted, 'all posts are delivered');
    } else {
      await temporary.close();
      temporary = await system.startGateway(port);
    }
    texts.push(...subscription.texts);
    last = subscription.cursors.at(-1) ?? last;
  }
  expect(texts).toEqual(Array.from({ length: posted }, (_, index) => `post ${index + 1}`));
  await temporary.close();
});

test('a thousand clients resume at once without reading the log, and with a limited number of concurrent snapshots', async () => {
  const count = 1_000;
  const star = name('star');
  await system.register(star);
  const viewers = Array.from({ length: count }, (_, index) => name(`v${index}`));
  let from = await system.register(viewers[0]!);
  for (const viewer of viewers) from = await system.follow(viewer, star);
  for (let post = 0; post < 5; post += 1) await system.post(star, `missed ${post}`);
  await system.waitForReadModel();
  const before = { ...system.counts };
  system.counts.catchUpsAtOnceMax = 0;
  const startedAt = performance.now();
  const all = viewers.map((viewer) => collect(system.client(gateway.url, viewer), home, { since: formatPosition(from) }));
  await system.post(star, 'live');
  await eventually(
    () => all.every(({ texts, errors }) => texts.length >= 6 || errors.length > 0),
    'every client has all posts or an error',
    200_000,
  );
  const tookMs = performance.now() - startedAt;
  for (const { texts, errors } of all)
    expect([texts, errors]).toEqual([['missed 0', 'missed 1', 'missed 2', 'missed 3', 'missed 4', 'live'], []]);
  expect(system.counts).toMatchObject({ reads: before.reads, subscribes: before.subscribes });
  expect(system.counts.catchUps - before.catchUps).toBe(count);
  expect(system.counts.catchUpsAtOnceMax).toBeLessThanOrEqual(catchUpsMax);
  expectTiming(tookMs).toBeLessThan(30_000);
});

test('loses and duplicates nothing when PostgreSQL crashes and restarts', async () => {
  const ann = name('ann');
  await system.register(ann);
  const subscription = await subscribed(system.client(gateway.url, ann));
  let posted = 0;
  const post = async (count: number) => {
    for (let more = 0; more < count; more += 1) await system.post(ann, `post ${(posted += 1)}`);
  };
  await post(20);
  await eventually(() => subscription.texts.length > 0, 'the first post is delivered');
  process.kill(system.postgres.server.pid()!, 'SIGKILL');
  await post(50);
  await eventually(() => subscription.texts.length >= posted, 'all posts are delivered', 40_000);
  await post(5);
  await eventually(() => subscription.texts.length >= posted, 'the later posts are delivered', 20_000);
  expect(subscription.texts).toEqual(Array.from({ length: posted }, (_, index) => `post ${index + 1}`));
  expect(subscription.errors).toEqual([]);
});

interface Message {
  readonly id: string;
  readonly type: string;
  readonly payload?: { readonly data?: Record<string, { readonly node: Record<string, unknown> }> };
}

/** Opens a raw WebSocket and subscribes to each document, with its key as the id. `connection` is the server's end of the socket. */
async function openBareSocket(handle: string, documents: Readonly<Record<string, string>>) {
  // A subscription looks its users up in the read model, which lags after the test that kills PostgreSQL.
  await system.waitForReadModel();
  const connections: Socket[] = [];
  const onConnection = (socket: Socket) => connections.push(socket);
  gateway.server.on('connection', onConnection);
  const socket = new WebSocket(gateway.url, 'graphql-transport-ws');
  const messages: Message[] = [];
  socket.on('message', (data: Buffer) => messages.push(JSON.parse(data.toString())));
  await once(socket, 'open');
  gateway.server.off('connection', onConnection);
  socket.send(JSON.stringify({ type: 'connection_init', payload: { authorization: `Bearer token-${system.idOf(handle)}` } }));
  await eventually(() => messages.length === 1, 'acknowledged');
  const { catchUps } = system.counts;
  for (const [id, query] of Object.entries(documents)) socket.send(JSON.stringify({ id, type: 'subscribe', payload: { query } }));
  const all = () => system.counts.catchUps === catchUps + Object.keys(documents).length && system.counts.catchUpsAtOnce === 0;
  await eventually(all, 'subscribed');
  return { socket, messages, connection: connections[0]! };
}

test('a slow client does not receive items that became hidden while they were queued', async () => {
  const ann = name('ann');
  const others = ['friend', 'unfollowed', 'muted', 'blocked', 'blocking', 'suspended', 'deleted'];
  const tag = `slow_${ann}`;
  for (const user of [ann, ...others.map(name)]) await system.register(user);
  for (const other of others) await system.follow(ann, name(other));
  const post = 'node { text author { handle } }';
  const { socket, messages, connection } = await openBareSocket(ann, {
    home: `subscription { homeTimeline { ${post} } }`,
    changes: `subscription { homeTimelineChanges { ... on PostAdded { edge { ${post} } } } }`,
    everybody: `subscription { publicTimeline { ${post} } }`,
    tag: `subscription { hashtagTimeline(tag: "${tag}") { ${post} } }`,
    profile: `subscription { userTimeline(handle: "${name('blocking')}") { ${post} } }`,
    notifications: 'subscription { notifications { node { kind actor { handle } } } }',
  });
  socket.pause();
  while (connection.writableLength === 0) {
    await system.post(name('friend'), 'x'.repeat(8_000));
    await system.waitForReadModel();
  }
  for (const other of others) await system.post(name(other), `@${ann} #${tag} by ${other}`);
  const gone = await system.post(name('friend'), `@${ann} #${tag} taken back`);
  await system.waitForReadModel();

  await system.unfollow(ann, name('unfollowed'));
  await system.mute(ann, name('muted'));
  await system.block(ann, name('blocked'));
  await system.block(name('blocking'), ann);
  await system.append(name('suspended'), { type: 'AccountSuspended' });
  await system.append(name('deleted'), { type: 'AccountDeleted' });
  await system.remove(name('friend'), gone.postId);
  const last = await system.post(name('friend'), `@${ann} #${tag} the last`);
  await eventually(() => comparePositions(gateway.liveFeed.position, last.position) >= 0, 'the feed has processed all events');
  socket.resume();
  const received = (id: string) => messages.filter((message) => message.id === id).map(({ payload }) => JSON.stringify(payload));
  const isLast = (text: string | undefined) => text?.includes('the last') ?? false;
  await eventually(
    () => ['home', 'changes', 'everybody', 'tag'].every((id) => isLast(received(id).at(-1))),
    'the client has read all posts',
  );
  await eventually(() => received('notifications').length >= 3, 'the client has read its notifications');
  const authors = (id: string) => others.filter((other) => received(id).some((text) => text.includes(`"${name(other)}"`)));
  expect(Object.fromEntries(['home', 'changes', 'everybody', 'tag', 'profile', 'notifications'].map((id) => [id, authors(id)]))).toEqual({
    home: ['friend'],
    changes: ['friend'],
    everybody: ['friend', 'unfollowed'],
    tag: ['friend', 'unfollowed'],
    profile: [],
    notifications: ['friend', 'unfollowed'],
  });
  expect(JSON.stringify(messages)).not.toContain('taken back');
  socket.terminate();
});

test('a client that stops reading has a bounded buffer, and is disconnected with CONSUMER_TOO_SLOW', async () => {
  const [ann, ben] = [name('ann'), name('ben')];
  await system.register(ann);
  await system.register(ben);
  await system.follow(ben, ann);
  const { socket: slow, messages, connection } = await openBareSocket(ann, { 1: home });
  const healthy = await subscribed(system.client(gateway.url, ben));
  slow.pause();

  const closed = once(slow, 'close');
  const isDisconnected = async () => (await gateway.metrics.text()).includes('starling_slow_subscribers_total 1');
  const text = 'x'.repeat(8_000);
  let posted = 0;
  let waitingMax = 0;
  while (!(await isDisconnected())) {
    for (let more = 0; more < 50; more += 1) await system.post(ann, `${(posted += 1)} ${text}`);
    await system.waitForReadModel();
    await eventually(() => healthy.texts.length === posted, 'the healthy client has all posts');
    waitingMax = Math.max(waitingMax, connection.writableLength);
    expect(posted, 'the slow client must eventually be disconnected').toBeLessThan(5_000);
  }
  expect(waitingMax).toBeLessThanOrEqual(limits.subscriberBufferBytesMax);
  expect(posted).toBeGreaterThan(limits.subscriberBufferEntriesMax);

  slow.resume();
  const [code, reason] = (await closed) as [number, Buffer];
  expect([code, reason.toString()]).toEqual([1013, 'CONSUMER_TOO_SLOW']);
  expect(messages.at(-1)).toMatchObject({ id: '1', type: 'error', payload: [{ extensions: { code: 'CONSUMER_TOO_SLOW' } }] });
  expect(healthy.texts.length).toBe(posted);
  expect(healthy.errors).toEqual([]);
});

test('the throughput subscription counts events and deliveries without revealing blocks and mutes', async () => {
  const [ann, ben] = [name('ann'), name('ben')];
  await system.register(ann);
  await system.register(ben);
  await subscribed(system.client(gateway.url, ann));
  const samples: {
    eventsPerSecond: number;
    pushedPerSecond: number;
    windowMs: number;
    byType: { type: string; amount: number; perSecond: number }[];
  }[] = [];
  const query =
    'subscription { throughput(everyMs: 100) { at windowMs eventsPerSecond pushedPerSecond projectedPerSecond commandsPerSecond byType { type amount perSecond peakPerSecond } } }';
  const stop = system
    .client(gateway.url)
    .subscribe<{ throughput: (typeof samples)[number] }>(
      { query },
      { next: ({ data }) => data && samples.push(data.throughput), error: () => undefined, complete: () => undefined },
    );
  await eventually(() => samples.length >= 1, 'the first sample');
  await system.block(ann, ben);
  await system.mute(ann, ben);
  for (let posted = 0; posted < 10; posted += 1) await system.post(ann, 'a post');
  const counted = (wanted: string) =>
    samples.flatMap(({ byType }) => byType.filter(({ type }) => type === wanted)).reduce((sum, { amount }) => sum + amount, 0);
  await eventually(() => counted('PostCreated') >= 10, 'the posts are counted');
  await eventually(() => samples.some(({ pushedPerSecond }) => pushedPerSecond > 0), 'deliveries are reported');
  stop();
  expect([counted('PostCreated'), counted('Private')]).toEqual([10, 2]);
  expect(new Set(samples.flatMap(({ byType }) => byType.map(({ type }) => type)))).toEqual(new Set(['PostCreated', 'Private']));
  for (const { windowMs, byType, eventsPerSecond } of samples) {
    const total = byType.reduce((sum, each) => sum + each.amount, 0);
    expect(eventsPerSecond).toBeCloseTo((total * 1_000) / windowMs, -1);
  }
});

test('a subscription event has current counts', async () => {
  const ann = name('ann');
  await system.register(ann);
  const before = system.counts.catchUps;
  const query = 'subscription { homeTimeline { node { author { postCount } } } }';
  const subscription = system.client(gateway.url, ann).iterate({ query });
  await eventually(() => system.counts.catchUps > before && system.counts.catchUpsAtOnce === 0, 'the catch-up has finished');
  for (const postCount of [1, 2]) {
    await system.post(ann, 'one more');
    expect((await subscription.next()).value).toEqual({ data: { homeTimeline: { node: { author: { postCount } } } } });
  }
  await subscription.return?.();
});
