import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { startPushService } from '../../../support/push-service.ts';
import { useClubSite } from '../../content/channels/club-site.ts';
import { readNotificationPage } from '../../../support/product.ts';
import { serverKey } from '../../../support/server-api.ts';
import { watchPushes } from './watch-pushes.ts';

const pushService = await startPushService();
afterAll(() => pushService.close());
const { site, join, openClub } = useClubSite({ serverKeys: serverKey, pushServices: pushService.url, rates: 'off' });

type Post = { readonly id: string };
type Device = Awaited<ReturnType<typeof subscribe>>;

const reply = (user: Member, text: string, { id }: Post) => user.post(text, { inReplyTo: id });
const pathOf = ({ url }: { readonly url: string }) => new URL(url).pathname.slice(1);

async function subscribe(user: Member, more: object = {}) {
  const device = await watchPushes(pushService, user, await join(), more);
  // The device may still get what was posted just before it subscribed.
  await device.messages();
  return device;
}

/** Moves the queue's clock, and returns what each device has then received. The devices must have no pushes on their way. */
async function after(minutes: number, ...devices: Device[]) {
  const text = `update starling.pushes set due_at = due_at - $1::interval, created_at = created_at - $1::interval where series is not null`;
  await site.system.services.database.query({ text, values: [`${minutes} min`] });
  const received = [];
  for (const device of devices) received.push(await device.messages());
  return received;
}

const bodiesAfter = async (minutes: number, ...devices: Device[]) =>
  (await after(minutes, ...devices)).map((messages) => messages.map(({ body }) => body));

async function backdate(ms: number, ...posts: Post[]): Promise<void> {
  const text = `update ${live}.posts set created_at = created_at - $1 where id = any($2::uuid[])`;
  await site.system.services.database.query({ text, values: [ms, `{${posts.map(({ id }) => id).join()}}`] });
}

test('a series alerts at its first unread reply, and then at most hourly until every reply is announced', async () => {
  const { ann, ben, post } = await openClub('INVITATION');
  const thread = await post(ann, 'thread');
  const device = await subscribe(ann);
  const replies: Post[] = [];
  const alerts: Record<number, string[]> = {};
  let now = 0;
  for (const minute of [0, 10, 20, 65, 70, 115, 125, 175, 180, 240, 700, 710, 770, 830]) {
    await backdate((minute - now) * 60_000, ...replies);
    const bodies = (await bodiesAfter(minute - now, device))[0]!;
    now = minute;
    if (![70, 175, 240, 770, 830].includes(minute)) replies.push(await reply(ben, `${minute}`, thread));
    bodies.push(...(await device.bodies()));
    if (bodies.length > 0) alerts[minute] = bodies;
  }
  expect(alerts).toEqual({ 0: ['0'], 70: ['3 new replies\n10'], 175: ['2 new replies\n115'], 240: ['180'], 700: ['700'], 770: ['710'] });
});

test('the notification feed has the first reply of each hour of a series', async () => {
  const { ann, ben, post } = await openClub('INVITATION');
  const thread = await post(ann, 'thread');
  const replies: Post[] = [];
  const listed: number[] = [];
  let now = 0;
  for (const minute of [0, 20, 50, 70, 110, 130]) {
    await backdate((minute - now) * 60_000, ...replies);
    now = minute;
    const { next } = await readNotificationPage(site.system.urls[0], 'after=now');
    replies.push(await reply(ben, `${minute}`, thread));
    await site.system.caughtUp();
    const page = await readNotificationPage(site.system.urls[0], `after=${next}&groupThreads=true`);
    if (JSON.stringify(page).includes('"THREAD"')) listed.push(minute);
  }
  expect(listed).toEqual([0, 70, 130]);
});

test('the notification feed omits the posts that were read before its consumer got to them', async () => {
  const { ann, ben, post } = await openClub('INVITATION');
  const { next } = await readNotificationPage(site.system.urls[0], 'after=now');
  const { id } = (await ann.ask('{ viewer { id } }')).viewer;
  const countListed = async () =>
    (await readNotificationPage(site.system.urls[0], `after=${next}&groupThreads=true`)).notifications.filter(({ userId }) => userId === id)
      .length;
  for (const text of ['one', 'two', 'three']) await post(ben, text);
  expect(await countListed()).toBe(1);
  await ann.ask('mutation { markAllChannelsRead { __typename } }');
  expect(await countListed()).toBe(0);
});

test('a busy channel alerts once and its managers always, and reading a post reads its notification', async () => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  const [pushes, olderPushes] = [(await subscribe(ann)).bodies, (await subscribe(manager, { threads: false })).bodies];
  await post(ben, 'one');
  expect(await pushes()).toEqual(['one']);
  for (const [author, text] of [
    [ben, 'two'],
    [manager, 'news'],
    [ben, 'three'],
  ] as const)
    await post(author, text);
  const four = await post(ben, 'four');
  expect([await pushes(), await olderPushes()]).toEqual([['news'], ['one', 'two', 'three', 'four']]);

  await ann.act('like', `id: "${four.id}"`);
  await post(ben, 'five');
  // The push that is due at once takes along the posts that were waiting.
  expect(await pushes()).toEqual(['3 new posts\ntwo']);
  const counts = '{ older: unreadNotifications(kinds: [POST]) newer: unreadNotifications(kinds: [POST, THREAD]) }';
  expect(await ann.ask(counts)).toEqual({ older: 6, newer: 5 });
  await ann.ask('mutation { markAllChannelsRead { __typename } }');
  expect(await ann.ask(counts)).toEqual({ older: 6, newer: 0 });
});

test('a series reminds of what is still unread, and leads to the whole thread', async () => {
  const { manager, ann, ben, post } = await openClub('OPEN');
  const thread = await post(ann, 'thread');
  await manager.act('followThread', `id: "${thread.id}"`);
  const devices = [await subscribe(ann), await subscribe(manager)];
  await reply(ben, 'small talk', thread);
  expect(await bodiesAfter(0, ...devices)).toEqual([['small talk'], ['small talk']]);
  const [vote, yes, oops] = [
    await reply(ben, 'The vote closes at six', thread),
    await reply(ben, 'Yes', thread),
    await reply(ben, 'oops', thread),
  ];
  expect(await bodiesAfter(0, ...devices)).toEqual([[], []]);
  await manager.ask(`mutation { markPostsRead(ids: ["${vote.id}", "${yes.id}"]) { __typename } }`);
  await ben.act('deletePost', `id: "${oops.id}"`);
  await site.system.caughtUp();
  expect(await bodiesAfter(59, ...devices)).toEqual([[], []]);
  expect(await after(1, ...devices)).toMatchObject([[{ body: '2 new replies\nThe vote closes at six', path: pathOf(thread) }], []]);
  expect(await bodiesAfter(60, ...devices)).toEqual([[], []]);
});

test('the reminder of a followed thread shows what a manager wrote', async () => {
  const { manager, ann, ben, post } = await openClub('OPEN');
  const thread = await post(ann, 'thread');
  const device = await subscribe(ann);
  await reply(ben, 'chat', thread);
  expect(await device.bodies()).toEqual(['chat']);
  for (const [author, text] of [
    [ben, 'more chat'],
    [manager, 'We vote now'],
    [ben, 'Yes'],
  ] as const)
    await reply(author, text, thread);
  expect([await device.bodies(), ...(await bodiesAfter(60, device))]).toEqual([[], ['3 new replies\nWe vote now']]);
});

test('further posts do not postpone a reminder, which leads to the channel', async () => {
  const { id, ann, ben, post } = await openClub('INVITATION');
  const device = await subscribe(ann);
  await post(ben, 'A nice photo');
  expect(await device.bodies()).toEqual(['A nice photo']);
  const received = [];
  for (let minute = 0; minute < 60; minute += 10) {
    await post(ben, `${minute}`);
    received.push([...(await device.messages()), ...(await after(10, device))[0]!]);
  }
  expect(received).toMatchObject([[], [], [], [], [], [{ body: '6 new posts\n0', path: `channels/${id}` }]]);
});

test('after the member has read everything, the next post alerts at once and starts a new hour', async () => {
  const { ann, ben, post } = await openClub('INVITATION');
  const device = await subscribe(ann);
  const pushesOf = async (text: string) => (await post(ben, text), device.bodies());
  expect([await pushesOf('one'), await pushesOf('two'), ...(await bodiesAfter(50, device))]).toEqual([['one'], [], []]);
  await ann.ask('mutation { markAllChannelsRead { __typename } }');
  expect([await pushesOf('three'), await pushesOf('four')]).toEqual([['three'], []]);
  expect([await bodiesAfter(59, device), await bodiesAfter(1, device)]).toEqual([[[]], [['four']]]);
});

test.for([
  ['INVITATION', true, '1 new post\n1 new reply\nWe vote tonight'],
  ['INVITATION', false, 'two'],
  ['OPEN', true, 'two'],
] as const)('a channel has one reminder, with its other threads if it is private (%s, answers: %s)', async ([access, answers, body]) => {
  const { manager, ann, ben, post } = await openClub(access, 'notifyDefault: ON');
  const device = await subscribe(ann, { threads: true, answers });
  const one = await post(ben, 'one');
  expect(await device.bodies()).toEqual(['one']);
  await post(ben, 'two');
  await reply(manager, 'We vote tonight', one);
  expect([await device.bodies(), ...(await bodiesAfter(60, device))]).toEqual([[], [body]]);
});

/** Replaces the queue's reminders by a row for this post alone. */
async function queueAsFormerRelease(user: Member, { id }: Post): Promise<void> {
  const { database } = site.system.services;
  await database.query({ text: 'delete from starling.pushes where series is not null' });
  await database.query({
    text: `insert into starling.pushes (token_hash, place)
      select token_hash, (select place from ${live}.posts where id = $2) from starling.push_subscriptions
      join starling.sessions using (token_hash) where user_id = (select id from ${live}.users where handle = $1)`,
    values: [user.handle, id],
  });
}

test('a post that 0.6.0 has queued 15 minutes into its series joins the hourly reminder', async () => {
  const { ann, ben, post } = await openClub('INVITATION');
  const device = await subscribe(ann);
  const one = await post(ben, 'one');
  expect(await device.bodies()).toEqual(['one']);
  await backdate(20 * 60_000, one);
  const two = await post(ben, 'two');
  expect(await device.bodies()).toEqual([]);
  await queueAsFormerRelease(ann, two);
  expect([await device.bodies(), ...(await bodiesAfter(60, device))]).toEqual([[], ['two']]);
});

test('the reminder that 0.6.0 keeps for other threads is sent, and is still queued beside a node of that release', async () => {
  const { id, ann, ben, post } = await openClub('INVITATION');
  const thread = await post(ben, 'agenda');
  const device = await subscribe(ann);
  const { cluster, database } = site.system.services;
  const understands = vi.spyOn(cluster, 'understands').mockImplementation((generation) => generation <= 8);
  onTestFinished(() => understands.mockRestore());
  await reply(ben, 'We vote tonight', thread);
  expect(await device.bodies()).toEqual([]);
  expect(await database.query({ text: 'select from starling.pushes where series = $1', values: [`replies in ${id}`] })).toHaveLength(1);
  expect(await bodiesAfter(60, device)).toEqual([['We vote tonight']]);
});

test('a member who is away learns of a vote in the replies of a private channel within an hour, by one push', async () => {
  const { id, manager, ann, ben, post } = await openClub('INVITATION');
  const [agenda, other] = [await post(manager, 'agenda'), await post(manager, 'other')];
  const device = await subscribe(ann);
  await reply(ben, 'small talk', agenda);
  await reply(manager, 'We vote tonight', agenda);
  for (const thread of [agenda, other, agenda]) await reply(ben, 'Yes', thread);
  expect([await device.bodies(), ...(await bodiesAfter(59, device))]).toEqual([[], []]);
  const title = `${manager.handle} replied in the channel “The <Committee>”`;
  expect(await after(1, device)).toMatchObject([[{ title, body: '5 new replies\nWe vote tonight', path: `channels/${id}` }]]);
  expect(await bodiesAfter(60, device)).toEqual([[]]);
});

type Club = Awaited<ReturnType<typeof openClub>>;

test.each<[string, (club: Club, thread: Post) => Promise<unknown>]>([
  ['has read them', ({ ann }) => ann.ask('mutation { markAllChannelsRead { __typename } }')],
  ['has turned Notify me off', ({ ann, act }) => act(ann, 'setChannelOptions', 'notify: false')],
  [
    'has unfollowed the thread',
    async ({ ann }, { id }) => [await ann.act('followThread', `id: "${id}"`), await ann.act('unfollowThread', `id: "${id}"`)],
  ],
  ['has muted the thread', ({ ann }, { id }) => ann.act('leaveThread', `id: "${id}"`)],
  ['has muted their author', ({ ann, ben }) => ann.act('mute', `handle: "${ben.handle}"`)],
  ['has left the channel', ({ ann, act }) => act(ann, 'leaveChannel')],
])('other threads do not remind a member who %s', async (_, change) => {
  const club = await openClub('INVITATION');
  const thread = await club.post(club.ben, 'agenda');
  const devices = [await subscribe(club.ann), await subscribe(club.manager)];
  await reply(club.ben, 'We vote tonight', thread);
  expect(await bodiesAfter(0, ...devices)).toEqual([[], []]);
  await change(club, thread);
  await site.system.caughtUp();
  expect(await bodiesAfter(60, ...devices)).toEqual([[], ['We vote tonight']]);
});

test('other threads remind neither the members of an open channel, nor a device that has turned off threads or replies', async () => {
  const [open, closed] = [await openClub('OPEN', 'notifyDefault: ON'), await openClub('INVITATION')];
  const threads = [await open.post(open.ben, 'open'), await closed.post(closed.ben, 'closed')] as const;
  const devices = [
    await subscribe(open.ann),
    await subscribe(closed.ann, { threads: false }),
    await subscribe(closed.manager, { threads: true, answers: false }),
  ];
  await reply(open.ben, 'one', threads[0]);
  await reply(closed.ben, 'two', threads[1]);
  expect([await bodiesAfter(0, ...devices), await bodiesAfter(60, ...devices)].flat(2)).toEqual([]);
});
