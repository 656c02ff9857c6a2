import { once } from 'node:events';
import type { Socket } from 'node:net';
import type { Client } from 'graphql-ws';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { comparePositions, formatPosition } from '../../../../src/events/position.ts';
import { limits } from '../../../../src/config/limits.ts';
import { startTestPostgres } from '../../../support/postgres.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startPushingSystem } from '../../../integration/live/pushing-system.ts';
import type { PushingGateway, PushingSystem } from '../../../integration/live/pushing-system.ts';
import { catchUpsMax } from '../../../../src/network/feeds/timelines/subscriptions/catch-up.ts';
import { expectTiming } from '../../../support/timing.ts';

let system: PushingSystem;
let gateway: PushingGateway;
beforeAll(async () => {
  system = await startPushingSystem(await startTestPostgres({ own: true }));
  gateway = await system.startGateway();
});
afterAll(() => system?.stop());

// Every test has users of its own.
let test_ = 0;
const name = (user: string) => `${user}_${test_}`;
beforeEach(() => {
  test_ += 1;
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

/** The subscription is part of the live feed: its hand-over is done. */
async function subscribed(client: Client, query?: string, variables?: Record<string, unknown>): Promise<Received> {
  const before = system.counts.catchUps;
  const received = collect(client, query, variables);
  await eventually(() => system.counts.catchUps > before && system.counts.catchUpsAtOnce === 0, 'the hand-over is done');
  return received;
}

test('posts of followed users are pushed, from the follow to the unfollow, and one’s own', async () => {
  const [ann, ben] = [name('ann'), name('ben')];
  await system.register(ann);
  await system.register(ben);
  await system.post(ben, 'before the subscription');
  const pushes = await subscribed(system.client(gateway.url, ann));
  await system.post(ben, 'before the follow');
  await system.follow(ann, ben);
  await system.post(ben, 'first');
  await system.post(ann, 'own');
  await eventually(() => pushes.texts.includes('own'), 'both are pushed');
  await system.unfollow(ann, ben);
  await system.post(ben, 'after the unfollow');
  await system.follow(ann, ben);
  await system.post(ben, 'last');
  await eventually(() => pushes.texts.includes('last'), 'the last post is pushed');
  expect(pushes).toMatchObject({ texts: ['first', 'own', 'last'], errors: [] });
});

test('public posts are pushed to everybody, and with a tag to who watches the tag, but not from who is blocked', async () => {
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
  await eventually(() => everything.texts.length >= 3 && birds.texts.length >= 2, 'all are pushed');
  expect(everything).toMatchObject({ texts: [`1 #${tag}`, '2', `3 #${tag}`], errors: [] });
  expect(birds).toMatchObject({ texts: [`1 #${tag}`, `3 #${tag}`], errors: [] });

  const again = [
    collect(client, all, { after: everything.cursors[0] }),
    collect(client, tagged, { tag, after: birds.cursors[0] }),
  ] as const;
  await eventually(() => again[0].texts.length >= 2 && again[1].texts.length >= 1, 'they resume');
  expect(again.map(({ texts }) => texts)).toEqual([['2', `3 #${tag}`], [`3 #${tag}`]]);
});

test('a cursor of a push resumes exactly behind it, and so does a position', async () => {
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

test('what was deleted in between is left out', async () => {
  const ann = name('ann');
  await system.register(ann);
  const from = await system.post(ann, 'start');
  await system.post(ann, 'kept');
  const { postId } = await system.post(ann, 'deleted');
  await system.remove(ann, postId);
  await system.post(ann, 'also kept');
  const pushes = collect(system.client(gateway.url, ann), home, { since: formatPosition(from.position) });
  await eventually(() => pushes.texts.length === 2, 'two entries');
  expect(pushes.texts).toEqual(['kept', 'also kept']);
});

test('a position of the future is NOT_CAUGHT_UP after a bounded wait', { timeout: limits.caughtUpTimeoutMs + 5_000 }, async () => {
  const ann = name('ann');
  const { commit, logId } = await system.register(ann);
  const pushes = collect(system.client(gateway.url, ann), home, { since: formatPosition({ logId, commit: commit + 1_000_000, index: 0 }) });
  await eventually(() => pushes.errors.length > 0, 'an error', limits.caughtUpTimeoutMs + 2_000);
  expect(pushes.errors).toMatchObject([{ extensions: { code: 'NOT_CAUGHT_UP' } }]);
});

test('more than a thousand missed entries are CURSOR_TOO_OLD, a thousand are not', async () => {
  const ann = name('ann');
  const from = await system.register(ann);
  for (let posted = 0; posted < limits.resumeEntriesMax; posted += 1) await system.post(ann, `post ${posted}`);
  await system.caught();
  const client = system.client(gateway.url, ann);
  const enough = collect(client, home, { since: formatPosition(from) });
  await eventually(() => enough.texts.length === limits.resumeEntriesMax, 'a thousand entries');
  await system.post(ann, 'one more');
  await eventually(() => enough.texts.at(-1) === 'one more', 'one more');
  const tooOld = collect(client, home, { since: formatPosition(from) });
  await eventually(() => tooOld.errors.length > 0, 'an error');
  expect(tooOld).toMatchObject({ texts: [], errors: [{ extensions: { code: 'CURSOR_TOO_OLD' } }] });
});

test('resumes with no gap and no repeat while posts go on and the gateway is replaced, three times', async () => {
  const [ann, ben] = [name('ann'), name('ben')];
  await system.register(ann);
  await system.register(ben);
  const from = await system.follow(ann, ben);
  let passing = await system.startGateway();
  const { port, url } = passing;
  const texts: string[] = [];
  let last: string | undefined;
  let posted = 0;
  let posting = true;
  const poster = (async () => {
    while (posting) {
      posted += 1;
      await system.post(ben, `post ${posted}`);
      await new Promise((resolve) => setImmediate(resolve));
      if (posted % 20 === 0) await system.caught();
    }
  })();
  for (let restart = 0; restart < 4; restart += 1) {
    const pushes = collect(system.client(url, ann), home, last === undefined ? { since: formatPosition(from) } : { after: last });
    const target = 50 + Math.floor(posted / 100);
    await eventually(() => pushes.texts.length > target, 'some entries');
    if (restart === 3) {
      posting = false;
      await poster;
      await eventually(() => texts.length + pushes.texts.length >= posted, 'all of them');
    } else {
      await passing.close();
      passing = await system.startGateway(port);
    }
    texts.push(...pushes.texts);
    last = pushes.cursors.at(-1) ?? last;
  }
  expect(texts).toEqual(Array.from({ length: posted }, (_, index) => `post ${index + 1}`));
  await passing.close();
});

test(
  'a thousand clients that resume at once cost no scan of the log and a bounded number of snapshots at a time',
  { timeout: 60_000 },
  async () => {
    const count = 1_000;
    const star = name('star');
    await system.register(star);
    const viewers = Array.from({ length: count }, (_, index) => name(`v${index}`));
    let from = await system.register(viewers[0]!);
    for (const viewer of viewers) from = await system.follow(viewer, star);
    for (let post = 0; post < 5; post += 1) await system.post(star, `missed ${post}`);
    await system.caught();
    const before = { ...system.counts };
    system.counts.catchUpsAtOnceMax = 0;
    const began = performance.now();
    const all = viewers.map((viewer) => collect(system.client(gateway.url, viewer), home, { since: formatPosition(from) }));
    await system.post(star, 'live');
    await eventually(() => all.every(({ texts }) => texts.length >= 6), 'everybody has everything', 50_000);
    const tookMs = performance.now() - began;
    for (const { texts, errors } of all)
      expect([texts, errors]).toEqual([['missed 0', 'missed 1', 'missed 2', 'missed 3', 'missed 4', 'live'], []]);
    expect(system.counts).toMatchObject({ reads: before.reads, subscribes: before.subscribes });
    expect(system.counts.catchUps - before.catchUps).toBe(count);
    expect(system.counts.catchUpsAtOnceMax).toBeLessThanOrEqual(catchUpsMax);
    expectTiming(tookMs).toBeLessThan(30_000);
  },
);

test('PostgreSQL dies in mid-flight and comes back: nothing is lost and nothing doubled', { timeout: 60_000 }, async () => {
  const ann = name('ann');
  await system.register(ann);
  const pushes = await subscribed(system.client(gateway.url, ann));
  let posted = 0;
  const post = async (count: number) => {
    for (let more = 0; more < count; more += 1) await system.post(ann, `post ${(posted += 1)}`);
  };
  await post(20);
  await eventually(() => pushes.texts.length > 0, 'pushes flow');
  process.kill(system.postgres.server.pid()!, 'SIGKILL');
  await post(50);
  await eventually(() => pushes.texts.length >= posted, 'all of them', 40_000);
  await post(5);
  await eventually(() => pushes.texts.length >= posted, 'those after it too', 20_000);
  expect(pushes.texts).toEqual(Array.from({ length: posted }, (_, index) => `post ${index + 1}`));
  expect(pushes.errors).toEqual([]);
});

interface Message {
  readonly id: string;
  readonly type: string;
  readonly payload?: { readonly data?: Record<string, { readonly node: Record<string, unknown> }> };
}

/** A bare WebSocket that subscribes to each document, by the name of its field. `connection`: the server's side. */
async function openBareSocket(handle: string, documents: Readonly<Record<string, string>>) {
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

test('a client that does not read for a while gets nothing that was hidden meanwhile', { timeout: 60_000 }, async () => {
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
    await system.caught();
  }
  for (const other of others) await system.post(name(other), `@${ann} #${tag} by ${other}`);
  const gone = await system.post(name('friend'), `@${ann} #${tag} taken back`);
  await system.caught();

  await system.unfollow(ann, name('unfollowed'));
  await system.mute(ann, name('muted'));
  await system.block(ann, name('blocked'));
  await system.block(name('blocking'), ann);
  await system.append(name('suspended'), { type: 'AccountSuspended' });
  await system.append(name('deleted'), { type: 'AccountDeleted' });
  await system.remove(name('friend'), gone.postId);
  const last = await system.post(name('friend'), `@${ann} #${tag} the last`);
  await eventually(() => comparePositions(gateway.liveFeed.position, last.position) >= 0, 'the feed has delivered all of it');
  socket.resume();
  const received = (id: string) => messages.filter((message) => message.id === id).map(({ payload }) => JSON.stringify(payload));
  const isLast = (text: string | undefined) => text?.includes('the last') ?? false;
  await eventually(() => ['home', 'changes', 'everybody', 'tag'].every((id) => isLast(received(id).at(-1))), 'it has read all');
  await eventually(() => received('notifications').length >= 3, 'and its notifications');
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

test('a client that does not read is told CONSUMER_TOO_SLOW and closed; what waits for it is bounded', { timeout: 60_000 }, async () => {
  const [ann, ben] = [name('ann'), name('ben')];
  await system.register(ann);
  await system.register(ben);
  await system.follow(ben, ann);
  const { socket: slow, messages, connection } = await openBareSocket(ann, { 1: home });
  const healthy = await subscribed(system.client(gateway.url, ben));
  slow.pause();

  const closed = once(slow, 'close');
  const givenUp = async () => (await gateway.metrics.text()).includes('starling_slow_subscribers_total 1');
  const text = 'x'.repeat(8_000);
  let posted = 0;
  let waitingMax = 0;
  while (!(await givenUp())) {
    for (let more = 0; more < 50; more += 1) await system.post(ann, `${(posted += 1)} ${text}`);
    await system.caught();
    await eventually(() => healthy.texts.length === posted, 'the healthy one has them');
    waitingMax = Math.max(waitingMax, connection.writableLength);
    expect(posted, 'it must be given up some time').toBeLessThan(5_000);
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

test('throughput tells what the log and the nodes did, and not who was blocked or muted', async () => {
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
  await eventually(() => samples.length >= 1, 'a sample without anything');
  await system.block(ann, ben);
  await system.mute(ann, ben);
  for (let posted = 0; posted < 10; posted += 1) await system.post(ann, 'a post');
  const counted = (wanted: string) =>
    samples.flatMap(({ byType }) => byType.filter(({ type }) => type === wanted)).reduce((sum, { amount }) => sum + amount, 0);
  await eventually(() => counted('PostCreated') >= 10, 'the posts are counted');
  await eventually(() => samples.some(({ pushedPerSecond }) => pushedPerSecond > 0), 'pushes are reported');
  stop();
  expect([counted('PostCreated'), counted('Private')]).toEqual([10, 2]);
  expect(new Set(samples.flatMap(({ byType }) => byType.map(({ type }) => type)))).toEqual(new Set(['PostCreated', 'Private']));
  for (const { windowMs, byType, eventsPerSecond } of samples) {
    expect(windowMs).toBeGreaterThanOrEqual(49);
    const total = byType.reduce((sum, each) => sum + each.amount, 0);
    expect(eventsPerSecond).toBeCloseTo((total * 1_000) / windowMs, -1);
  }
});

test('counts in a push are those of that moment', async () => {
  const ann = name('ann');
  await system.register(ann);
  const before = system.counts.catchUps;
  const query = 'subscription { homeTimeline { node { author { postCount } } } }';
  const pushes = system.client(gateway.url, ann).iterate({ query });
  await eventually(() => system.counts.catchUps > before && system.counts.catchUpsAtOnce === 0, 'the hand-over is done');
  for (const postCount of [1, 2]) {
    await system.post(ann, 'one more');
    expect((await pushes.next()).value).toEqual({ data: { homeTimeline: { node: { author: { postCount } } } } });
  }
  await pushes.return?.();
});
