import { afterAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { startPushService } from '../../../support/push-service.ts';
import { useClubSite } from '../../content/channels/club-site.ts';
import { watchPushes } from './watch-pushes.ts';

const pushService = await startPushService();
afterAll(() => pushService.close());
const { site, join, openClub } = useClubSite({ pushServices: pushService.url, rates: 'off' });

type Post = { readonly id: string };
type Device = Awaited<ReturnType<typeof subscribe>>;

const reply = (user: Member, text: string, { id }: Post) => user.post(text, { inReplyTo: id });
const pathOf = ({ url }: { readonly url: string }) => new URL(url).pathname.slice(1);

async function subscribe(user: Member, more: object = { threads: true }) {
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

test('a series of unread replies reminds after 15 minutes, and then every hour', async () => {
  const { ann, ben, post } = await openClub('INVITATION');
  const thread = await post(ann, 'thread');
  const pushes = (await subscribe(ann)).bodies;
  const replies: Post[] = [];
  const alerted: number[] = [];
  let now = 0;
  for (const minute of [0, 10, 20, 50, 70, 110, 130, 700, 710]) {
    await backdate((minute - now) * 60_000, ...replies);
    now = minute;
    replies.push(await reply(ben, `${minute}`, thread));
    alerted.push(...(await pushes()).map(Number));
  }
  expect(alerted).toEqual([0, 20, 70, 130, 700]);
});

test('a busy channel alerts once and its managers always, and reading a post reads its notification', async () => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  const [pushes, olderPushes] = [(await subscribe(ann)).bodies, (await subscribe(manager, {})).bodies];
  const posts = [await post(ben, 'one'), await post(ben, 'two'), await post(manager, 'news'), await post(ben, 'three')];
  expect([await pushes(), await olderPushes()]).toEqual([
    ['one', 'news'],
    ['one', 'two', 'three'],
  ]);
  await backdate(limits.firstReminderMs, ...posts);
  const four = await post(ben, 'four');
  expect(await pushes()).toEqual(['four']);

  await ann.act('like', `id: "${four.id}"`);
  await post(ben, 'five');
  expect(await pushes()).toEqual(['five']);
  const counts = '{ older: unreadNotifications(kinds: [POST]) newer: unreadNotifications(kinds: [POST, THREAD]) }';
  expect(await ann.ask(counts)).toEqual({ older: 6, newer: 5 });
  await ann.ask('mutation { markAllChannelsRead { __typename } }');
  expect(await ann.ask(counts)).toEqual({ older: 6, newer: 0 });
});

test('a series reminds after a pause of what is still unread, and leads to the whole thread', async () => {
  const { manager, ann, ben, post } = await openClub('OPEN');
  const thread = await post(ann, 'thread');
  await manager.act('followThread', `id: "${thread.id}"`);
  const devices = [await subscribe(ann), await subscribe(manager)];
  await reply(ben, 'small talk', thread);
  const [vote, yes, oops] = [
    await reply(ben, 'The vote closes at six', thread),
    await reply(ben, 'Yes', thread),
    await reply(ben, 'oops', thread),
  ];
  expect(await bodiesAfter(0, ...devices)).toEqual([['small talk'], ['small talk']]);
  await manager.ask(`mutation { markPostsRead(ids: ["${vote.id}", "${yes.id}"]) { __typename } }`);
  await ben.act('deletePost', `id: "${oops.id}"`);
  await site.system.caughtUp();
  expect(await bodiesAfter(14, ...devices)).toEqual([[], []]);
  expect(await after(1, ...devices)).toMatchObject([[{ body: '2 new replies\nThe vote closes at six', path: pathOf(thread) }], []]);
  expect(await bodiesAfter(60, ...devices)).toEqual([[], []]);
});

test('the reminder of a followed thread shows what a manager wrote', async () => {
  const { manager, ann, ben, post } = await openClub('OPEN');
  const thread = await post(ann, 'thread');
  const device = await subscribe(ann);
  for (const [author, text] of [
    [ben, 'chat'],
    [ben, 'more chat'],
    [manager, 'We vote now'],
    [ben, 'Yes'],
  ] as const)
    await reply(author, text, thread);
  expect([await device.bodies(), ...(await bodiesAfter(15, device))]).toEqual([['chat'], ['3 new replies\nWe vote now']]);
});

test('a reminder waits for a pause for an hour at most, and leads to the channel', async () => {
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

test('a post that alerts by itself cancels the reminder of its series, but a manager’s post does not', async () => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  const device = await subscribe(ann);
  const posts = [await post(ben, 'one'), await post(ben, 'The boathouse is flooding'), await post(manager, 'news')];
  expect(await device.bodies()).toEqual(['one', 'news']);
  expect(await bodiesAfter(15, device)).toEqual([['The boathouse is flooding']]);
  posts.push(await post(ben, 'two'));
  expect(await device.bodies()).toEqual([]);
  await backdate(limits.firstReminderMs, ...posts);
  await post(ben, 'three');
  expect(await device.bodies()).toEqual(['three']);
  expect(await bodiesAfter(60, device)).toEqual([[]]);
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

test('other threads remind neither the members of an open channel, nor a device that has not asked for threads or replies', async () => {
  const [open, closed] = [await openClub('OPEN', 'notifyDefault: ON'), await openClub('INVITATION')];
  const threads = [await open.post(open.ben, 'open'), await closed.post(closed.ben, 'closed')] as const;
  const devices = [
    await subscribe(open.ann),
    await subscribe(closed.ann, {}),
    await subscribe(closed.manager, { threads: true, answers: false }),
  ];
  await reply(open.ben, 'one', threads[0]);
  await reply(closed.ben, 'two', threads[1]);
  expect([await bodiesAfter(0, ...devices), await bodiesAfter(60, ...devices)].flat(2)).toEqual([]);
});
