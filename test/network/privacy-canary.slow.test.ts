import assert from 'node:assert/strict';
import { pino } from 'pino';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { userIdOf } from '../../src/events/ids.ts';
import type { AccountKey } from '../../src/platform/handle.ts';
import { hashPassword } from '../../src/gateway/sessions/passwords.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { streamKinds } from '../../src/api/mastodon/streaming/streams.ts';
import { operations } from '../../scripts/reference/schema.ts';
import { anonymousFields, anonymousRoutes, anonymousSiteFields } from '../../src/api/access/allowlist.ts';
import { documentFor } from '../api/graphql/minimal-operation.ts';
import { gqlResponse } from '../support/graphql-client.ts';
import { subscribeLive } from '../support/live-entries.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { password } from '../support/lived-in/people.ts';
import { userClient, signUp, type UserClient, type CreatedPost } from '../support/user-client.ts';
import { formOf, sample, upload } from '../support/images.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { declaredRoutes, feedValues, fieldsOf, forgetRoutes, pathsOf, walk, type Values } from './canary-walk.ts';
import { comparable, copyWith, processSpecific } from '../support/other-world.ts';
import { readAll } from '../support/whole-log.ts';

// Ada writes private content, each item with a unique canary word. Every reader then crawls every API, and may find only the canaries meant
// for them. The tests share state and must run in order.

/** The canaries that each reader may find. The stranger has a pending follow request, takes part in the thread, and is an operator. */
const allowedCanaries: Readonly<Record<string, readonly string[]>> = {
  follower: ['canaryearly', 'canarynamed', 'canaryplain'],
  named: ['canaryletter', 'canarynamed'],
  former: [],
  stranger: [],
  nobody: [],
};

const settings = { operators: 'stranger', publicUrl: 'http://localhost' };
const logLines: string[] = [];
let system: WholeSystem;
let ada: UserClient;
let readers: UserClient[];
/** The public posts of the thread. */
let root: CreatedPost, reply: CreatedPost;
let since: string;
/** privacy-canary-channels.slow.test.ts has the secrets of channels. */
let openChannelId: string;
const secretPosts: CreatedPost[] = [];
/** Maps the ids and URLs of private content to its canary word. */
const secretIds = new Map<string, string>();
let directMessage = { id: '0', number: '0', conversation: { id: '0' } };
let adaIds: { id: string; number: string };
const owned = new Map<string, { list: string; listNumber: string; tracker: string }>();
const walked = new Map<string, Map<string, string>>();

beforeAll(async () => {
  forgetRoutes();
  system = await startWholeSystem({ ...settings, logger: pino({ level: 'debug' }, { write: (line) => void logLines.push(line) }) });
  const [url] = system.urls;
  const [author, follower, named, former] = await signUp(url, 'ada', 'follower', 'named', 'former');
  // An operator's handle is reserved, so this account cannot be created by signing up.
  const handle = 'stranger' as AccountKey;
  await system.node.commands.send(userIdOf(handle, system.node.log.namespace), {
    type: 'RegisterUser',
    handle,
    name: handle,
    passwordHash: await hashPassword(password),
  });
  const stranger = userClient(url, handle, await tokenOf(url, handle));
  [ada, readers] = [author, [follower, named, former, stranger, userClient(url, 'nobody')]];
  for (const user of [follower, former]) await user.act('follow', 'handle: "ada"');
  for (const user of [follower, named, former, stranger]) {
    const { made, launched } = await user.ask(`mutation { followTag(input: { tag: "moth" }) { position }
      made: createList(input: { title: "Friends" }) { list { id } } launched: launchTracker(input: { track: ["moth"] }) { tracker { id } } }`);
    await user.act('addToList', `id: "${made.list.id}", handle: "ada"`);
    const lists = (await (await fetch(`${url}/api/v1/lists`, { headers: { authorization: `Bearer ${user.token}` } })).json()) as {
      id: string;
    }[];
    owned.set(user.handle, { list: made.list.id, listNumber: lists[0]!.id, tracker: launched.tracker.id });
  }
  const create = 'mutation { createChannel(input: { name: "Hall", access: OPEN }) { channel { id } } }';
  openChannelId = (await stranger.ask(create)).createChannel.channel.id;
  root = await stranger.post('An open moth');
  reply = await ada.post('An open answer', { inReplyTo: root.id });
  since = (await ada.ask('mutation { lockAccount { position } }')).lockAccount.position;
  const early = await postSecret('canaryearly');
  for (const reaction of ['like', 'bookmark']) assert.equal(await former.act(reaction, `id: "${early.id}"`), undefined);
  const account = (await (await fetch(`${url}/api/v1/accounts/lookup?acct=ada`)).json()) as { id: string };
  adaIds = { id: (await ada.ask('{ viewer { id } }')).viewer.id, number: account.id };
});
afterAll(() => system?.stop());

const numberOf = ({ url }: CreatedPost) => url.split('/').at(-1)!;

async function postSecret(word: string, more: object = {}, text = ''): Promise<CreatedPost> {
  const post = await ada.post(`${word} moth #moth #moth${word} ${text}`, { contentWarning: word, ...more });
  secretPosts.push(post);
  for (const id of [post.id, post.url, ...post.media.map((image) => image.id)]) secretIds.set(id, word);
  return post;
}

function valuesFor({ handle }: UserClient): Values {
  const { list, listNumber, tracker } = owned.get(handle) ?? owned.get('follower')!;
  const posts = [root, reply, ...secretPosts];
  const [ids, numbers] = [posts.map(({ id }) => id), [...posts.map(numberOf), directMessage.number]];
  const each = (names: string, values: Values[string]) => Object.fromEntries(names.split(' ').map((name) => [name, values]));
  return {
    ...each('id ids postId :tweet_id', ids),
    ...each(':id :number', numbers),
    ...each('handle with :handle :user_id :follower_id', ['ada']),
    ...each('text tag topic :tag :name :hashtag', ['moth']),
    onlyMedia: [true],
    'posts.includeChannels': [false],
    ...each('list.id listTimeline.id', [list]),
    ...each('lists/:id list/:id', [listNumber]),
    ...each('tracker.id trackerId :tracker_id', [tracker]),
    ...each('* :part', ['none']),
    others: ['moth', ids.at(-1)!, numberOf(posts.at(-1)!)],
    'node.id': [...secretPosts.map(({ id }) => id), directMessage.id],
    ...each('channel.id channelTimeline.id', [openChannelId]),
    'threadChanges.id': [root.id],
    'message.id': [directMessage.id, directMessage.number],
    'conversation.id': [directMessage.conversation.id],
    'accounts/:id': [adaIds.number],
    'feed/:user_id': [handle],
    'media/:id': secretPosts.flatMap(({ media }) => media.map(({ id }) => id)),
    ':variant': ['small'],
    ...feedValues([`channel: "${openChannelId}"`]),
    url: secretPosts.map(({ url }) => url),
  };
}

function requestsOf(reader: UserClient): string[] {
  const query = `q=moth&pinned=true&user_id=${adaIds.id}&${secretPosts.map((post) => `id[]=${numberOf(post)}`).join('&')}`;
  return [...fieldsOf('Query', valuesFor(reader)), ...pathsOf(valuesFor(reader), query)];
}

/** An id that the request itself contains is not a leak. */
function secretsIn(text: string, request = ''): string[] {
  const byId = [...secretIds].filter(([id]) => text.includes(id) && !request.includes(id.split('/').at(-1)!));
  return [...new Set([...(text.match(/canary[a-z]+/g) ?? []), ...byId.map(([, word]) => word)])].toSorted();
}

function leaksTo({ handle }: UserClient, responses: Iterable<readonly [string, string]>): string[] {
  return [...responses].flatMap(([request, text]) =>
    secretsIn(text, request).flatMap((word) => (allowedCanaries[handle]!.includes(word) ? [] : `${word} to ${handle} by ${request}`)),
  );
}

/** Subscribes to every stream of the Mastodon API. */
function listenAsApp(reader: UserClient) {
  const socket = new WebSocket(`${system.urls[0].replace('http', 'ws')}/api/v1/streaming?access_token=${reader.token}`);
  onTestFinished(() => socket.terminate());
  const [frames, list] = [[] as string[], owned.get(reader.handle)!.listNumber];
  socket.on('message', (frame: Buffer) => frames.push(frame.toString()));
  socket.on('open', () => {
    for (const stream of streamKinds) socket.send(JSON.stringify({ type: 'subscribe', stream, tag: 'moth', list }));
  });
  return { reader, frames };
}

test('no subscription delivers a secret to an outsider, live or on resume', async () => {
  const listen = (more: Values, isWanted: (field: string) => boolean) =>
    readers.flatMap((reader) => {
      const fields = fieldsOf('Subscription', { ...valuesFor(reader), ...more }).filter(isWanted);
      // A document without viewer-specific fields is executed once for all subscribers.
      const shared = `userTimeline(handle: "ada", since: "${more['since']![0]}") { node { id text } }`;
      return [...fields, shared].map((field) => ({ reader, field, subscription: reader.listen(field) }));
    });
  async function drain(streams: ReturnType<typeof listen>, word: string): Promise<void> {
    await Promise.all(streams.map(({ subscription }) => subscription.connected));
    await ada.post(`${word} moth #moth`, { visibility: 'PUBLIC', inReplyTo: reply.id });
    for (const { field, subscription } of streams)
      if (/^(user|public|hashtag)Timeline.*since.* text/.test(field) && !field.includes('REMOTE'))
        await eventually(() => JSON.stringify(subscription.entries).includes(word), field);
  }
  await system.caughtUp();
  const now = (await ada.ask('{ publicTimeline { pageInfo { position } } }')).publicTimeline.pageInfo.position;
  const apps = readers.filter(({ token }) => token).map(listenAsApp);
  const open = listen({ since: [now] }, (field) => !field.includes('since'));
  await drain(open, 'opening');
  // `postStates` begins with the current posts, which `former` may still read.
  for (const { reader, field, subscription } of open)
    if (reader.handle === 'former' && field.startsWith('postStates'))
      await eventually(() => (subscription.entries as unknown[]).shift(), field);

  await readers[2]!.act('unfollow', 'handle: "ada"');
  await readers[3]!.act('follow', 'handle: "ada"');
  const media = [{ id: (await upload(system.urls[0], ada.token!)).id, description: 'canaryplain' }];
  const plain = await postSecret('canaryplain', { media, inReplyTo: reply.id, quote: root.id });
  await postSecret('canarynamed', { poll: { options: ['canarynamed', 'no'], seconds: 3_600 } }, '@named');
  expect(await ada.act('pin', `id: "${plain.id}"`)).toBeUndefined();
  for (const { id } of secretPosts.slice(0, 2))
    expect(await ada.act('editPost', `id: "${id}", text: "${secretIds.get(id)} anew moth #moth"`)).toBeUndefined();
  const send =
    'mutation { sendMessage(input: { to: ["named"], text: "canaryletter moth #moth @stranger" }) { message { id number conversation { id } } } }';
  directMessage = (await ada.ask(send)).sendMessage.message;
  secretIds.set(directMessage.id, 'canaryletter');

  const streams = [...open, ...listen({ since: [since] }, (field) => /since|ids/.test(field))];
  await drain(streams, 'ending');
  for (const { reader, frames } of apps) {
    await eventually(() => frames.join().includes('ending moth'), 'the app has the last post');
    await expect.poll(() => secretsIn(frames.join()), { message: reader.handle }).toEqual(allowedCanaries[reader.handle]);
  }
  for (const reader of readers) {
    const own = streams.filter((stream) => stream.reader === reader);
    await expect
      .poll(() => secretsIn(JSON.stringify(own.map(({ subscription }) => subscription.entries))))
      .toEqual(expect.arrayContaining([...allowedCanaries[reader.handle]!]));
    expect
      .soft(
        leaksTo(
          reader,
          own.map(({ field, subscription }) => [field, JSON.stringify(subscription.entries)]),
        ),
      )
      .toEqual([]);
    // Only the event feed fails, because it requires a server key.
    if (reader.handle === 'follower')
      expect(own.flatMap(({ field, subscription }) => (subscription.failure ? [field, subscription.failure] : []))).toMatchObject([
        expect.stringMatching(/^events /),
        [{ extensions: { code: 'FORBIDDEN' } }],
      ]);
  }
});

test.for(Object.keys(allowedCanaries))('queries, routes and log lines leak nothing to %s', async (name, { annotate }) => {
  await system.caughtUp();
  const reader = readers.find(({ handle }) => handle === name)!;
  const responses = await walk(system.urls[0], reader.token, requestsOf(reader));
  walked.set(reader.handle, responses);
  expect.soft(leaksTo(reader, responses)).toEqual([]);
  expect.soft(secretsIn([...responses.values()].join())).toEqual(allowedCanaries[reader.handle]);
  await annotate(
    `${reader.handle}: ${responses.size} requests, ${[...responses.values()].filter((text) => secretsIn(text).length > 0).length} responses with a secret`,
  );
  expect(logLines).not.toEqual([]);
  expect(secretsIn(logLines.join())).toEqual([]);
});

test('an outsider gets identical responses from a copy of the site that has different secrets', async () => {
  const commits = JSON.stringify(await readAll(system.node.log)).replaceAll(/"canary[^"@]*/g, '"Quite another #matter ');
  const data = await copyWith(system.node, JSON.parse(commits));
  const other = await startWholeSystem({ ...settings, data });
  onTestFinished(() => other.stop());
  await other.caughtUp();
  const original = walked.get('stranger')!;
  const copied = await walk(
    other.urls[0],
    await tokenOf(other.urls[0], 'stranger'),
    [...original.keys()].filter((request) => !processSpecific.test(request)),
  );
  for (const [request, text] of copied) expect.soft(comparable(text), request).toBe(comparable(original.get(request)!));
});

describe('on a members-only site', () => {
  const setMembersOnly = (enabled: boolean) => readers[3]!.ask(`mutation { setMembersOnly(enabled: ${enabled}) { __typename } }`);
  const refusal = [{ extensions: { code: 'UNAUTHENTICATED', messageId: 'error.membersOnly' } }];
  let avatarId: string;

  beforeAll(async () => {
    avatarId = (await upload(system.urls[0], ada.token!, formOf(sample('location.jpg'), { purpose: 'avatar' }))).id;
    await ada.act('updateProfile', `avatar: "${avatarId}"`);
    for (const user of [ada, readers[3]!])
      await user.act('updateProfile', 'name: "canaryname", bio: "canarybio", fields: [{ name: "a", value: "canaryfield" }]');
    await system.caughtUp();
    await setMembersOnly(true);
  });
  afterAll(() => setMembersOnly(false));

  test('a visitor finds no post, profile or image', async () => {
    const content = new RegExp(`canary|An open|moth\\b|@ada|@stranger|"stranger"|WEBP|JFIF|${avatarId}|${adaIds.id}|${root.id}`);
    const known = [
      `/media/${avatarId}/small`,
      '/.well-known/webfinger?resource=acct:ada@localhost',
      '/@ada',
      '/api/v1/accounts/lookup?acct=ada',
    ];
    async function findLeaks(requests: readonly string[]): Promise<string[]> {
      // The API documentation has example users.
      const responses = await walk(
        system.urls[0],
        undefined,
        requests.filter((request) => !/^\/(rest\/(docs|openapi)|graphql\/schema)/.test(request)),
      );
      return [...responses].flatMap(([request, text]) => (content.test(text) ? request : []));
    }
    expect(await findLeaks([...known, `/logo/${avatarId}`, ...requestsOf(readers.at(-1)!)])).toEqual([]);
    await setMembersOnly(false);
    expect.soft((await findLeaks(known)).toSorted()).toEqual(known.toSorted());
    await setMembersOnly(true);
  });

  test('every operation outside the allowlist refuses a visitor', async () => {
    const [url] = system.urls;
    for (const operation of operations) {
      const name = `${operation.root.name}.${operation.field.name}`;
      if (name === 'Query.viewer' || anonymousFields.has(name) || anonymousSiteFields.has(name)) continue;
      const query = documentFor(operation, root.id);
      const stream = name.startsWith('Subscription') && subscribeLive(`${url.replace('http', 'ws')}/graphql`, 'result', { query });
      expect
        .soft(stream ? await eventually(() => stream.failure, name) : (await gqlResponse(url, query)).errors, name)
        .toMatchObject(refusal);
    }
  });

  test('every route outside the allowlist refuses a visitor, or serves only the web client', async () => {
    const [url] = system.urls;
    const withoutBase = (page: string) => page.replace(/<base[^>]*>/, '');
    const webClient = withoutBase(await (await fetch(url)).text());
    for (const route of declaredRoutes) {
      if (
        anonymousRoutes.has(route.replace(/(?<! )\/$/, '')) ||
        /^(HEAD|OPTIONS)|\.(js|css|woff2|ttf|png|svg|md)$|\/(graphiql|machine-room)$/.test(route)
      )
        continue;
      const [method, path] = route.split(' ') as [string, string];
      const response = await fetch(url + path.replaceAll(/:\w+|\*/g, '1'), { method });
      const text = await response.text();
      if (withoutBase(text) !== webClient) expect.soft(`${response.status} ${text}`, route).toMatch(/^401 .*members only/);
    }
  });
});

test('the crawl detects a deliberate leak', async () => {
  // The gateway's cache would not notice the update.
  vi.spyOn(system.services.hydration, 'attachCache').mockResolvedValue();
  await system.node.readSide!.database.query({ text: `update ${live}.posts set closed = false` });
  const nobody = readers.at(-1)!;
  const requests = requestsOf(nobody).filter((request) => /^(user|\/rest|\/@|\/api\/v1\/statuses)/.test(request));
  const leaks = leaksTo(nobody, await walk(system.urls[0], undefined, requests)).join('\n');
  for (const api of ['user(', '/rest/', '/@ada', '/api/v1/']) expect(leaks).toContain(`by ${api}`);
});
