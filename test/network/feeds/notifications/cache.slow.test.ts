import { afterAll, beforeAll, expect, test } from 'vitest';
import { isDeletionInProgress } from '../../../../src/network/feeds/timelines/hydration/queries.ts';
import { createShutdownStack } from '../../../../src/node/shutdown-stack.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { oneOf } from '../../../api/graphql/generate-operation.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { gql } from '../../../support/graphql-client.ts';
import { useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { startRemoteGateway, type RemoteGateway } from '../../../support/remote-gateway.ts';
import { seed } from '../../../support/seeds.ts';
import { serverKey } from '../../../support/server-api.ts';
import { eventually } from '../../../support/wait-for.ts';
import { randomActions } from './random-actions.ts';

// Compares two gateways, neither of which receives the writes. `cached` keeps notifications in memory, and `plain` always asks PostgreSQL.

const operations = Number(process.env['STARLING_OPERATIONS'] ?? 300);
const random = seededRandom(seed);
const { site, join, decide } = useModeratedSite({ serverKeys: serverKey });
const stack = createShutdownStack(silentLogger);
let cached: RemoteGateway;
let plain: RemoteGateway;

beforeAll(async () => {
  [cached, plain] = [await startRemoteGateway(site.system, stack, 64), await startRemoteGateway(site.system, stack, 0)];
  await gql(site.system.urls[0], 'mutation { setChannelCreators(creators: EVERYONE) { __typename } }', {}, serverKey);
});
afterAll(() => stack.stop());

const document = `query ($atLeast: Position) {
  grouped: notifications(first: 30, groupThreads: true, atLeast: $atLeast) { ...Page }
  short: notifications(first: 3, atLeast: $atLeast) { ...Page }
  unread: unreadNotifications(groupThreads: true, atLeast: $atLeast) }
fragment Page on NotificationConnection { pageInfo { hasNextPage } edges { cursor node {
  id kind group createdAt isNew actor { handle name followerCount } post { id text } channel { name } removal { reason } } } }`;

async function ask({ url }: RemoteGateway, { token }: Member) {
  return gql(url, document, { atLeast: formatPosition((await site.system.services.logTail())!) }, token);
}

/** This also fills the cache, so that the next change has something to invalidate. */
async function compare(users: readonly Member[], after: string) {
  const [found, expected] = await Promise.all([cached, plain].map((gateway) => Promise.all(users.map((user) => ask(gateway, user)))));
  expect(found, `after ${after}`).toEqual(expected);
  return expected!;
}

async function statementsFor(user: Member): Promise<string[]> {
  cached.statements.length = 0;
  await ask(cached, user);
  return cached.statements.filter((name) => name.includes('notifications') || name === 'find-read-mark');
}

const warmUp = (user: Member) => eventually(async () => (await statementsFor(user)).length === 0, 'the notifications are cached');

/** Users whose every `act` is followed by a comparison. */
async function joinAndCompare(count: number): Promise<Member[]> {
  const users: Member[] = [];
  while (users.length < count) {
    const user = await join();
    users.push({
      ...user,
      async act(mutation, input) {
        const outcome = await user.act(mutation, input);
        await compare(users, `${user.handle}: ${mutation}(${input})`);
        return outcome;
      },
    });
  }
  for (const user of users) await warmUp(user);
  return users;
}

test('the likes, posts, replies and follows of others invalidate only the users whom they concern', async () => {
  const [ann, ben, cat, dan] = [await join(), await join(), await join(), await join()];
  const [ofAnn, ofBen, ofCat] = [await ann.post('one'), await ben.post('two'), await cat.post('three')];
  await cat.act('like', `id: "${ofAnn.id}"`);
  await ben.act('followThread', `id: "${ofAnn.id}"`);
  await warmUp(ann);
  await warmUp(ben);

  await ann.act('like', `id: "${ofCat.id}"`);
  await dan.act('follow', `handle: "${cat.handle}"`);
  await dan.post('news');
  await dan.post('reply', { inReplyTo: ofCat.id });
  await cat.act('updateProfile', 'name: "Catherine"');
  expect([await statementsFor(ann), await statementsFor(ben)]).toEqual([[], []]);
  expect((await compare([ann], 'a new name'))[0].short.edges[0].node.actor.name).toBe('Catherine');

  await dan.act('like', `id: "${ofBen.id}"`);
  expect(await statementsFor(ann)).toEqual([]);
  expect(await statementsFor(ben)).toContain('notifications desc');
});

test('following a stranger moves their notifications into the list', async () => {
  const [ann, ben] = (await joinAndCompare(2)) as [Member, Member];
  await ann.act('changePrivacy', 'strangersApart: true');
  await ben.act('follow', `handle: "${ann.handle}"`);
  for (const [mutation, unread] of [
    ['follow', 1],
    ['unfollow', 0],
  ] as const) {
    await ann.act(mutation, `handle: "${ben.handle}"`);
    expect((await ask(cached, ann)).unread).toBe(unread);
  }
});

test('reading a channel up to a post reads the notification of that post', async () => {
  const [ann, ben] = (await joinAndCompare(2)) as [Member, Member];
  const { id } = (await ben.ask('mutation { createChannel(input: { name: "News", access: OPEN }) { channel { id } } }')).createChannel
    .channel;
  await ann.act('joinChannel', `id: "${id}"`);
  await ann.act('setChannelOptions', `id: "${id}" notify: true`);
  await ben.post('news', { channel: id });
  expect((await compare([ann], 'the post'))[0].unread).toBe(1);
  const [{ cursor }] = (await ann.ask(`{ channel(id: "${id}") { posts { edges { cursor } } } }`)).channel.posts.edges;
  await ann.ask(`mutation { markChannelRead(input: { id: "${id}", upTo: "${cursor}" }) { __typename } }`);
  await eventually(async () => (await ask(cached, ann)).unread === 0, 'the notification is read');
});

test('a notification appears when the filter that hid it expires', async () => {
  const [ann, ben] = [await join(), await join()];
  const filter = 'title: "Soon over" action: HIDE contexts: [NOTIFICATIONS] seconds: 3600 keywords: [{ keyword: "spoiler" }]';
  expect(await ann.act('createFilter', filter)).toBe('ok');
  await ben.post(`a spoiler for @${ann.handle}`);
  expect((await compare([ann], 'the mention'))[0].unread).toBe(0);
  await site.system.services.database.query({ text: `update ${live}.filters set expires_at = 1 where title = 'Soon over'` });
  expect((await compare([ann], 'the expiry'))[0].unread).toBe(1);
});

test('a gateway learns of a read marker from PostgreSQL, even if the transport loses the message or the connection breaks', async () => {
  const { readMarkers, readWatchers, logTail, database } = site.system.services;
  const [ann, ben] = [await join(), await join()];
  const annId = directWrites(site.system.node).idOf(ann.handle);
  const endListeners = `select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and application_name like '% listener'`;
  for (const tell of [() => readWatchers.changes.announce(annId), () => database.query({ text: endListeners })]) {
    await ben.post(`hello @${ann.handle}`);
    await warmUp(ann);
    expect((await ask(cached, ann)).unread).toBe(1);
    await readMarkers.set(annId, (await logTail())!);
    await tell();
    await eventually(async () => (await ask(cached, ann)).unread === 0, 'the notification is read');
  }
  await warmUp(ann);
});

test(
  `cached notifications equal fresh ones after each of ${operations} random operations (STARLING_SEED=${seed})`,
  async () => {
    const users = await joinAndCompare(4);
    const act = randomActions(site.system, users, random, (user, isLimited) => decide(site.mod, user, isLimited ? 'LIMIT' : 'UNLIMIT'));
    for (let done = 0; done < operations; done++) {
      await act();
      const pages = await compare(users, `operation ${done}`);
      const index = oneOf([...users.keys()], random);
      const edge = oneOf<Edge | undefined>(pages[index].grouped.edges.slice(0, 5), random);
      if (edge && random.float() < 0.5) await respondTo(users[index]!, edge);
      await compare(users, `the response to operation ${done}`);
    }
    const { send } = directWrites(site.system.node);
    await send(users.pop()!.handle, { type: 'SuspendAccount', byOperator: true });
    await compare(users, 'a suspension');
    await send(users.pop()!.handle, { type: 'DeleteAccount' });
    await ask(cached, users[0]!);
    await eventually(async () => !(await isDeletionInProgress(site.system.services.database)), 'the account’s rows are gone');
    await compare(users, 'a deletion');
  },
  operations * 1_000 + 100_000,
);

interface Edge {
  readonly cursor: string;
  readonly node: { readonly id: string; readonly actor: { readonly handle: string }; readonly post: { readonly id: string } | null };
}

/** What someone does about one of their notifications. Random pairs of users would seldom have any to change. */
function respondTo(user: Member, { cursor, node }: Edge): Promise<unknown> {
  const mark = (field: string) => () => user.ask(`mutation { ${field} { __typename } }`);
  const [actor, post] = [`handle: "${node.actor.handle}"`, `id: "${node.post?.id}"`];
  const toggle = (on: string, off: string, input: string) => () => user.act(on, input).then(() => user.act(off, input));
  const responses = [
    mark(`markNotificationRead(id: "${node.id}")`),
    mark(`markNotificationsRead(upTo: "${cursor}")`),
    mark('markAllChannelsRead'),
    toggle('mute', 'unmute', actor),
    toggle('block', 'unblock', actor),
    toggle('muteWord', 'unmuteWord', 'word: "hello"'),
    () => user.act('updateProfile', `name: "${random.float()}"`),
    () => user.act('sendMessage', `to: ["${node.actor.handle}"] text: "Thank you"`),
  ];
  const aboutPost = [
    mark(`markPostsRead(ids: ["${node.post?.id}"])`),
    toggle('bookmark', 'removeBookmark', post),
    toggle('like', 'unlike', post),
    toggle('repost', 'undoRepost', post),
    toggle('leaveThread', 'rejoinThread', post),
  ];
  return oneOf([...responses, ...(node.post ? aboutPost : [])], random)();
}
