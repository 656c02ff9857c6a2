import { pino } from 'pino';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { streamKinds } from '../../src/api/mastodon/streaming/streams.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { quiet } from '../support/archives.ts';
import { sendDigests } from '../support/digests.ts';
import { upload } from '../support/images.ts';
import { startPushService, type Device, type PushService } from '../support/push-service.ts';
import { serverKey } from '../support/server-api.ts';
import { startSmtpServer, type SmtpServer } from '../support/smtp-server.ts';
import { signUp, userClient, type CreatedPost, type UserClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { feedValues, fieldsOf, forgetRoutes, pathsOf, walk, type Values } from './canary-walk.ts';
import { createLink } from './content/channel-links/links.ts';

// The canary test for private channels. Ada manages two, and writes in them. Outsiders must find none of their posts or images, and must not
// learn that `fellow` is a member. The tests share state and must run in order.

/**
 * `outsider` follows Ada, has asked to join, and is mentioned in one post and quoted in another. `expelled` wrote `canaryown` as a member,
 * follows two threads, and was told `canaryreason` about another post.
 * `staff` is an operator, and may therefore see the name of an unlisted channel.
 */
const allowedCanaries: Readonly<Record<string, readonly string[]>> = {
  member: [
    'canaryaside',
    'canaryearly',
    'canaryown',
    'canaryplain',
    'canarypoll',
    'canaryreply',
    'canarythread',
    'canarytitle',
    'canaryunlisted',
  ],
  outsider: [],
  expelled: ['canaryown', 'canaryreason'],
  staff: ['canarytitle'],
  nobody: [],
};

const logLines: string[] = [];
let system: WholeSystem, smtp: SmtpServer, pushService: PushService;
let ada: UserClient, fellow: UserClient;
let readers: UserClient[];
let fellowId: string, adaNumber: string, since: string;
/** The first is joined by approval, and the second by invitation. */
const channelIds: string[] = [];
let root: CreatedPost, own: CreatedPost, early: CreatedPost;
const secretPosts: CreatedPost[] = [];
/** Maps the ids and URLs of private content to its canary word. */
const secretIds = new Map<string, string>();
const owned = new Map<string, { list: string; listNumber: string; tracker: string }>();
const devices = new Map<string, Device>();

const act = async (user: UserClient, mutation: string, input: string) => expect(await user.act(mutation, input), mutation).toBeUndefined();
const readerOf = (name: string) => readers.find(({ handle }) => handle === name)!;
const loggedIn = () => readers.filter(({ token }) => token);
const numberOf = ({ url }: CreatedPost) => url.split('/').at(-1)!;
const getJson = async (path: string, { token }: UserClient) =>
  (await fetch(system.urls[0] + path, { headers: { authorization: `Bearer ${token}` } })).json();

beforeAll(async () => {
  forgetRoutes();
  [smtp, pushService] = await Promise.all([startSmtpServer(), startPushService()]);
  const logger = pino({ level: 'debug' }, { write: (line) => void logLines.push(line) });
  system = await startWholeSystem({ ...smtp.settings, pushServices: pushService.url, serverKeys: serverKey, rates: 'off', logger });
  const [url] = system.urls;
  [ada, fellow, ...readers] = await signUp(url, 'ada', 'fellow', 'member', 'outsider', 'expelled', 'staff');
  readers.push(userClient(url, 'nobody'));
  await system.runOperation({ job: 'set-operator', arguments: { handle: 'staff' } }, quiet);
  await eventually(async () => (await readerOf('staff').ask('{ viewerRole }')).viewerRole, 'the role arrives');
  await readerOf('staff').ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
  await act(readerOf('outsider'), 'follow', 'handle: "ada"');
  await act(readerOf('outsider'), 'setFollowOptions', 'handle: "ada", notify: true');
  await setUpChannels();
  fellowId = (await fellow.ask('{ viewer { id } }')).viewer.id;
  adaNumber = ((await getJson('/api/v1/accounts/lookup?acct=ada', ada)) as { id: string }).id;
  for (const reader of loggedIn()) await setUpFeeds(reader);

  root = await readerOf('outsider').post('An open moth');
  since = (await ada.ask('{ publicTimeline { pageInfo { position } } }')).publicTimeline.pageInfo.position;
  const expelled = readerOf('expelled');
  own = await postSecret(expelled, 'canaryown', { channel: channelIds[0] });
  early = await postSecret(ada, 'canaryearly', { channel: channelIds[0] }, '@expelled');
  const removed = await expelled.post('Off topic', { channel: channelIds[0] });
  await ada.ask(`mutation { removeChannelPost(input: { id: "${removed.id}" }, reason: "canaryreason") { __typename } }`);
  for (const reaction of ['like', 'bookmark']) await act(expelled, reaction, `id: "${early.id}"`);
  for (const follower of [expelled, readerOf('member')])
    for (const { id } of [own, early]) await act(follower, 'followThread', `id: "${id}"`);
  await act(fellow, 'like', `id: "${own.id}"`);
  await system.caughtUp();
});
afterAll(async () => {
  await system?.stop();
  await Promise.all([smtp?.stop(), pushService?.close()]);
});

async function setUpChannels(): Promise<void> {
  for (const input of ['name: "Committee", access: APPROVAL', 'name: "canarytitle", access: INVITATION']) {
    const { id } = (await ada.ask(`mutation { createChannel(input: { ${input} }) { channel { id } } }`)).createChannel.channel;
    channelIds.push(id);
    // A link is a secret, and it lists those who have used it.
    const { code } = await createLink(ada, id);
    secretIds.set(code, 'canarylink');
    await act(fellow, 'joinChannelByLink', `code: "${code}"`);
    for (const user of [fellow, readerOf('member'), readerOf('expelled')]) {
      await act(ada, 'setChannelRole', `id: "${id}", user: "${user.handle}", role: INVITED`);
      await act(user, 'joinChannel', `id: "${id}"`);
      await act(user, 'setChannelOptions', `id: "${id}", notify: true`);
    }
  }
  await act(readerOf('outsider'), 'joinChannel', `id: "${channelIds[0]}"`);
}

async function setUpFeeds(user: UserClient): Promise<void> {
  const { made, launched } = await user.ask(`mutation { followTag(input: { tag: "moth" }) { position }
    made: createList(input: { title: "Friends" }) { list { id } } launched: launchTracker(input: { track: ["moth"] }) { tracker { id } } }`);
  await user.act('addToList', `id: "${made.list.id}", handle: "ada"`);
  const [list] = (await getJson('/api/v1/lists', user)) as { id: string }[];
  owned.set(user.handle, { list: made.list.id, listNumber: list!.id, tracker: launched.tracker.id });
  await smtp.addConfirmedAddress(system.urls[0], user.token!, `${user.handle}@example.org`);
  await act(user, 'setEmailDigests', 'enabled: true');
}

async function subscribeDevice(user: UserClient): Promise<void> {
  const device = pushService.newDevice((await user.ask('{ webPushKey }')).webPushKey);
  const input = { ...device.subscription, mentions: true, answers: true, threads: true };
  await user.ask('mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { __typename } }', { input });
  devices.set(user.handle, device);
}

async function postSecret(author: UserClient, word: string, more: object, text = ''): Promise<CreatedPost> {
  const post = await author.post(`${word} moth #moth #moth${word} ${text}`, more);
  secretPosts.push(post);
  for (const id of [post.id, post.url, ...post.media.map((image) => image.id)]) secretIds.set(id, word);
  return post;
}

async function writeSecrets(): Promise<void> {
  const [channel, unlisted] = channelIds;
  const media = [{ id: (await upload(system.urls[0], ada.token!)).id, description: 'canaryplain' }];
  const plain = await postSecret(ada, 'canaryplain', { channel, media, quote: root.id }, '@member');
  const poll = { options: ['canarypoll', 'no'], seconds: 3_600 };
  const question = await postSecret(ada, 'canarypoll', { channel, poll, visibility: 'PUBLIC' });
  await postSecret(fellow, 'canaryreply', { inReplyTo: own.id, visibility: 'PUBLIC' }, '@expelled');
  await postSecret(fellow, 'canarythread', { inReplyTo: early.id });
  await postSecret(fellow, 'canaryaside', { inReplyTo: question.id });
  await postSecret(ada, 'canaryunlisted', { channel: unlisted }, '@outsider @staff');
  await act(fellow, 'vote', `id: "${question.id}", choices: [0]`);
  await act(ada, 'pinChannelPost', `id: "${plain.id}"`);
  await act(ada, 'editPost', `id: "${early.id}", text: "canaryearly anew moth #moth @outsider @member"`);
  await act(ada, 'editPost', `id: "${plain.id}", text: "canaryplain anew moth #moth @member"`);
}

function valuesFor({ handle }: UserClient): Values {
  const { list, listNumber, tracker } = owned.get(handle) ?? owned.get('outsider')!;
  const posts = [root, ...secretPosts];
  const [ids, numbers] = [posts.map(({ id }) => id), posts.map(numberOf)];
  const each = (names: string, values: Values[string]) => Object.fromEntries(names.split(' ').map((name) => [name, values]));
  const idsOf = (...words: string[]) => ids.filter((id) => words.includes(secretIds.get(id)!));
  return {
    ...each('id ids postId :tweet_id', ids),
    ...each(':id :number', numbers),
    // A channel is an account, so its id is also tried in place of a user.
    ...each('handle :user_id :follower_id', ['ada', 'fellow', channelIds[0]!]),
    ...each('with :handle', ['ada']),
    ...each('channel.id channelTimeline.id search.channel channelCase.id channels/:id', channelIds),
    ...each('text tag :tag :name :hashtag', ['moth']),
    ...each('list.id listTimeline.id', [list]),
    ...each('lists/:id list/:id', [listNumber]),
    ...each('tracker.id trackerId :tracker_id', [tracker]),
    ...each('* :part message.id conversation.id', ['none']),
    others: ['moth', ids.at(-1)!, numbers.at(-1)!],
    'publicTimeline.includeChannels': [true],
    onlyMedia: [true],
    topic: ['moth'],
    groupThreads: [true],
    'rolesOf.users': ['fellow'],
    'node.id': [...ids.slice(1, 4), ...channelIds],
    // Each combination costs about 70 requests, and `moderation` refuses everyone but staff before it reads them.
    'case.handle': handle === 'staff' ? ['ada', 'fellow', channelIds[0]!] : ['fellow'],
    'case.postId': handle === 'staff' ? idsOf('canaryplain', 'canaryreply', 'canaryunlisted') : idsOf('canaryreply'),
    'threadChanges.id': [own.id],
    'accounts/:id': [adaNumber],
    'feed/:user_id': [handle, channelIds[0]!],
    'media/:id': secretPosts.flatMap(({ media }) => media.map(({ id }) => id)),
    ':variant': ['small'],
    ...feedValues(['user: "fellow"', ...channelIds.map((id) => `channel: "${id}"`)]),
    url: secretPosts.map(({ url }) => url),
  };
}

function requestsOf(reader: UserClient): string[] {
  const query = `q=moth&pinned=true&user_id=${channelIds[0]}&${secretPosts.map((post) => `id[]=${numberOf(post)}`).join('&')}`;
  return [...fieldsOf('Query', valuesFor(reader)), ...pathsOf(valuesFor(reader), query)];
}

/** An id that the request itself contains is not a leak. */
function secretsIn(text: string, request = ''): string[] {
  const byId = [...secretIds].filter(([id]) => text.includes(id) && !request.includes(id.split('/').at(-1)!));
  return [...new Set([...(text.match(/canary[a-z]+/g) ?? []), ...byId.map(([, word]) => word)])].toSorted();
}

/** `fellow` does nothing outside the channels, so a response must not connect that user with a channel or with one of its posts. */
function revealsMember(text: string, request: string): boolean {
  const [isMember, isPrivate] = [new RegExp(`fellow|${fellowId}`), new RegExp([...channelIds, ...secretIds.keys()].join('|'))];
  return (isMember.test(text) && isPrivate.test(request + text)) || (isMember.test(request) && isPrivate.test(text));
}

function leaksTo({ handle }: UserClient, responses: Iterable<readonly [string, string]>): string[] {
  return [...responses].flatMap(([request, text]) =>
    [...secretsIn(text, request), ...(handle !== 'member' && revealsMember(text, request) ? ['a member'] : [])].flatMap((word) =>
      allowedCanaries[handle]!.includes(word) ? [] : `${word} to ${handle} by ${request}`,
    ),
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
  const listen = (start: string, isWanted: (field: string) => boolean) =>
    readers.flatMap((reader) =>
      fieldsOf('Subscription', { ...valuesFor(reader), since: [start] })
        .filter(isWanted)
        .map((field) => ({ reader, field, subscription: reader.listen(field) })),
    );
  async function drain(streams: ReturnType<typeof listen>, word: string, text = ''): Promise<void> {
    await Promise.all(streams.map(({ subscription }) => subscription.connected));
    await ada.post(`${word} moth #moth ${text}`);
    for (const { field, subscription } of streams)
      if (/^(public|hashtag)Timeline.* text/.test(field) && field.includes('since') && !field.includes('REMOTE'))
        await eventually(() => JSON.stringify(subscription.entries).includes(word), field);
  }
  const apps = loggedIn().map(listenAsApp);
  const open = listen(since, (field) => !field.includes('since'));
  await drain(open, 'opening');
  // `postStates` begins with the current posts, which `expelled` may still read.
  for (const { reader, field, subscription } of open)
    if (reader.handle === 'expelled' && field.startsWith('postStates'))
      await eventually(() => (subscription.entries as unknown[]).shift(), field);

  await act(ada, 'setChannelRole', `id: "${channelIds[0]}", user: "expelled", role: BANNED`);
  await act(ada, 'setChannelRole', `id: "${channelIds[1]}", user: "expelled", role: NONE`);
  // Devices are notified at once, so they subscribe only after the posts that `expelled` was meant to see.
  for (const reader of loggedIn()) await subscribeDevice(reader);
  await writeSecrets();

  const streams = [...open, ...listen(since, (field) => /since|ids/.test(field))];
  await drain(
    streams,
    'ending',
    loggedIn()
      .map(({ handle }) => `@${handle}`)
      .join(' '),
  );
  for (const { reader, frames } of apps) {
    await eventually(() => frames.join().includes('ending moth'), 'the app has the last post');
    expect.soft(leaksTo(reader, [['the Mastodon streams', frames.join()]])).toEqual([]);
  }
  const receivedBy = (reader: UserClient) =>
    streams
      .filter((each) => each.reader === reader)
      .map(({ field, subscription }) => [field, JSON.stringify(subscription.entries)] as const);
  await expect.poll(() => secretsIn(receivedBy(readerOf('member')).join())).toEqual(allowedCanaries['member']);
  for (const reader of readers) expect.soft(leaksTo(reader, receivedBy(reader))).toEqual([]);
});

test('no Web Push notification or email carries a secret to an outsider', async () => {
  for (const reader of loggedIn()) {
    const { received } = devices.get(reader.handle)!;
    await eventually(() => JSON.stringify(received).includes('ending moth'), 'the device has the last post', 60_000);
  }
  const { database } = system.services;
  await database.query({ text: 'update starling.pushes set due_at = now() where series is not null' });
  await eventually(async () => (await database.query({ text: 'select from starling.pushes' })).length === 0, 'the reminders are sent');
  for (const reader of loggedIn())
    expect.soft(leaksTo(reader, [['Web Push', JSON.stringify(devices.get(reader.handle)!.received)]])).toEqual([]);
  expect(secretsIn(JSON.stringify(devices.get('member')!.received))).toEqual(
    expect.arrayContaining(['canaryplain', 'canarythread', 'canaryaside']),
  );

  await sendDigests(system, smtp);
  const mailsTo = ({ handle }: UserClient) =>
    smtp
      .unreadOf(`${handle}@example.org`)
      .map(({ subject, text }) => subject + text)
      .join();
  for (const reader of loggedIn()) {
    const text = mailsTo(reader);
    expect(text).toContain('ending moth');
    expect.soft(leaksTo(reader, [['email', text]])).toEqual([]);
  }
  expect(secretsIn(mailsTo(readerOf('member')))).toEqual(expect.arrayContaining(['canaryplain', 'canarypoll', 'canarythread']));
});

test.for(Object.keys(allowedCanaries))('queries, routes, exports and log lines leak nothing to %s', async (name) => {
  await system.caughtUp();
  const reader = readerOf(name);
  const responses = await walk(system.urls[0], reader.token, requestsOf(reader));
  expect.soft(leaksTo(reader, responses)).toEqual([]);
  expect.soft(secretsIn([...responses].flatMap(([request, text]) => secretsIn(text, request)).join())).toEqual(allowedCanaries[name]);
  if (name === 'expelled') expect([...responses.values()].find((text) => text.includes('channel_posts.json'))).toContain('canaryown');
  expect(logLines).not.toEqual([]);
  expect(secretsIn(logLines.join())).toEqual([]);
});

test('no query shows the server key a post in a private channel', async () => {
  const responses = await walk(system.urls[0], serverKey, fieldsOf('Query', valuesFor(readerOf('nobody'))));
  const found = new Set([...responses.values()].join().match(/canary[a-z]+/g));
  // It manages every channel.
  expect([...found].toSorted()).toEqual(['canaryreason', 'canarytitle']);
});

test('search, hashtag timelines, profiles, unread marks and followed threads show a member the secrets that the crawl looks for', async () => {
  const requests = requestsOf(readerOf('member'));
  for (const field of [
    /^search\((?!.*channel:)/,
    /^search\(.*channel:/,
    /^hashtagTimeline\(/,
    /^user\(.*posts\(/,
    /viewerActivity/,
    /^notifications\(.*groupThreads/,
  ]) {
    const responses = await walk(
      system.urls[0],
      readerOf('member').token,
      requests.filter((request) => field.test(request)),
    );
    expect(secretsIn([...responses.values()].join()), String(field)).toContain('canaryreply');
  }
});

test('a filtered home timeline shows a member the secrets that the crawl looks for', async () => {
  const requests = requestsOf(readerOf('member')).filter((request) => /^homeTimeline\(.*topic/.test(request));
  const responses = await walk(system.urls[0], readerOf('member').token, requests);
  expect(secretsIn([...responses.values()].join())).toContain('canaryown');
});

test('an author who was expelled is not notified about the reactions to their post', async () => {
  const { notifications } = await readerOf('expelled').ask('{ notifications { edges { node { kind actor { handle } } } } }');
  expect(notifications.edges.map(({ node }: { node: object }) => node)).toEqual([
    { kind: 'MENTION', actor: { handle: 'ada' } },
    { kind: 'CHANNEL_POST_REMOVED', actor: { handle: 'expelled' } },
  ]);
});

test('staff learn who wrote a post only from a report, and still find that user after it is closed', async () => {
  const { id } = await postSecret(fellow, 'canaryrude', { channel: channelIds[0] });
  const [staff, about] = [readerOf('staff'), `handle: "fellow", postId: "${id}"`];
  const read = async () => (await staff.ask(`{ moderation { case(${about}) { person { handle } post { text } } } }`)).moderation.case;
  expect(await read()).toBeNull();
  await act(readerOf('member'), 'report', `postId: "${id}", reason: "rude"`);
  expect(await read()).toEqual({ person: { handle: 'fellow' }, post: { text: expect.stringContaining('canaryrude') } });
  await act(staff, 'decide', `${about}, measures: []`);
  expect(await read()).toEqual({ person: { handle: 'fellow' }, post: null });
});

test('the crawl detects a deliberate leak', async () => {
  // The gateway's cache would not notice the update.
  vi.spyOn(system.services.hydration, 'attachCache').mockResolvedValue();
  const { database } = system.node.readSide!;
  await database.query({ text: `update ${live}.posts set closed = false` });
  const nobody = readerOf('nobody');
  const requests = requestsOf(nobody).filter((request) => /^(postByUrl|\/api\/v1\/statuses|\/@)/.test(request));
  const leaks = leaksTo(nobody, await walk(system.urls[0], undefined, requests)).join('\n');
  for (const leak of ['canaryreply to nobody by postByUrl(', 'a member to nobody by postByUrl(', 'by /api/v1/', 'by /@'])
    expect.soft(leaks).toContain(leak);
});
