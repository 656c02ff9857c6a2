import { createRestAPIClient } from 'masto';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { joinWithApp, type AppUser } from '../../support/app-users.ts';
import type { AnyData } from '../../support/graphql-client.ts';
import { withOneConnection } from '../../support/plan-memory.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

const v2 = '/api/v2/notifications';

let system: WholeSystem;
let owner: AppUser, ada: AppUser, ben: AppUser, cyd: AppUser;
let postId: string;
let round = 0;

beforeAll(async () => {
  // Groups end at noon and midnight UTC, so the clock starts just after one of those.
  const now = Date.now;
  const offset = 12 * 3_600_000 - (now() % (12 * 3_600_000));
  vi.spyOn(Date, 'now').mockImplementation(() => now() + offset);
  system = await startWholeSystem({ secondGateway: true, rates: 'off' });
  const [url] = system.urls;
  [ada, ben, cyd] = await Promise.all([joinWithApp(url, 'ada'), joinWithApp(url, 'ben'), joinWithApp(url, 'cyd')]);
});
afterAll(async () => {
  await system.stop();
  vi.restoreAllMocks();
});

beforeEach(async () => {
  round += 1;
  owner = await joinWithApp(system.urls[0], `owner${round}`);
  postId = (await owner.say('Hello')).id;
  for (const fan of [ada, ben]) {
    await fan.post(`accounts/${owner.id}/follow`);
    await fan.say(`Hello @${owner.handle}`);
    await fan.post(`statuses/${postId}/reblog`);
    await fan.post(`statuses/${postId}/favourite`);
  }
});

const groups = async (query = ''): Promise<AnyData[]> => (await owner.get(`${v2}?${query}`)).notification_groups;
const summaries = async (query = '') => (await groups(query)).map(({ type, notifications_count }) => `${type} ${notifications_count}`);
const unread = async (query = '') => (await owner.get(`${v2}/unread_count?${query}`)).count;

/** Follows the links, and checks that every notification is counted by exactly one group. */
async function expectCompletePages(query: string, relation: 'next' | 'prev'): Promise<void> {
  const found = (await owner.all(`${v2}?${query}`, relation)).flatMap((page) => page.notification_groups);
  const members = found.flatMap(({ group_key, notifications_count }) => Array<string>(notifications_count).fill(group_key));
  expect(members.toSorted()).toEqual((await owner.all('notifications')).map(({ group_key }): string => group_key).toSorted());
}

test('groups likes, reposts and follows, and sends each account and status once', async () => {
  expect(await summaries()).toEqual(['favourite 2', 'reblog 2', 'mention 1', 'follow 2', 'mention 1']);
  expect(await summaries('grouped_types[]=follow&exclude_types[]=mention&exclude_types[]=reblog')).toEqual([
    'favourite 1',
    'follow 2',
    'favourite 1',
  ]);
  const { notifications } = createRestAPIClient({ url: system.urls[1], accessToken: owner.token }).v2;
  expect(await notifications.list({ limit: 2, expandAccounts: 'partial_avatars' })).toMatchObject({
    accounts: [{ id: ben.id }],
    partialAccounts: [{ id: ada.id }],
    statuses: [{ id: postId }],
    notificationGroups: [{ sampleAccountIds: [ben.id, ada.id], statusId: postId }, { type: 'reblog' }],
  });
  await owner.post(`accounts/${ben.id}/block`);
  await ada.post(`statuses/${postId}/unreblog`);
  expect(await summaries()).toEqual(['favourite 1', 'mention 1', 'follow 1']);
});

test('pages have no gaps or overlaps in either direction', async () => {
  await owner.post(`accounts/${cyd.id}/follow`);
  await cyd.say(`@${owner.handle} Psst`, { visibility: 'direct' });
  for (const limit of [1, 4]) {
    await expectCompletePages(`limit=${limit}`, 'next');
    await expectCompletePages(`limit=${limit}&min_id=0`, 'prev');
  }
});

test('a group counts only the members that the list would show', async () => {
  expect(await summaries(`account_id=${ada.id}`)).toEqual(['favourite 1', 'reblog 1', 'mention 1', 'follow 1']);
  const [newest] = await owner.ids('notifications?types[]=reblog');
  await owner.post(`notifications/${newest}/dismiss`);
  await owner.post(`statuses/${postId}/mute`);
  await cyd.post(`statuses/${postId}/favourite`);
  await owner.patch('accounts/update_credentials', { locked: true });
  await cyd.post(`accounts/${owner.id}/follow`);
  expect(await summaries('exclude_types[]=mention')).toEqual(['follow_request 1', 'favourite 2', 'follow 2', 'reblog 1']);
  expect(await summaries('types[]=follow_request')).toEqual(['follow_request 1']);
});

test('every list, filter and page size shares a few statements, because each connection keeps their plans', async () => {
  const { database } = system.services;
  const [prepared] = await withOneConnection(database, async () => {
    for (const path of ['notifications', v2])
      for (const filter of ['limit=1', 'limit=10&types[]=mention', `account_id=${ada.id}`])
        for (const bound of ['', `max_id=${'9'.repeat(18)}`, `since_id=${postId}`, `min_id=${postId}`])
          await owner.get(`${path}?${filter}&${bound}`);
    return database.query<{ size: number }>({
      text: `select sum(length(statement))::int as size from pg_prepared_statements where name like 'notification%'`,
    });
  });
  // A plan takes about 120 bytes for each character.
  expect(prepared!.size).toBeLessThan(60_000);
});

test('polling returns the whole count of a group, and unread groups count once', async () => {
  const [{ page_max_id: read }] = await groups();
  expect([await unread(), await unread('limit=2'), await unread('grouped_types[]=follow')]).toEqual([5, 2, 7]);
  await owner.post('markers', { notifications: { last_read_id: read } });
  await cyd.post(`statuses/${postId}/favourite`);
  expect([await summaries(`since_id=${read}`), await unread()]).toEqual([['favourite 3'], 1]);
});

test('the newest id is an exact JSON number, and works as a marker after JavaScript has rounded it', async () => {
  for (let count = 0; count < 5; count += 1) {
    const { id } = await cyd.say(`Hello @${owner.handle}`);
    const json = await (await fetch(`${system.urls[0]}${v2}?limit=1&access_token=${owner.token}`)).text();
    expect(json).toContain(`"most_recent_notification_id":${id},`);
    await owner.post('markers', { notifications: { last_read_id: String(Number(id)) } });
    expect(await unread()).toBe(0);
  }
});

test('a group can be read and dismissed by its key, but only by its recipient', async () => {
  const all = await groups();
  for (const { group_key, notifications_count, sample_account_ids } of all) {
    const path = `${v2}/${group_key}`;
    expect((await owner.get(path)).notification_groups).toMatchObject([{ group_key, notifications_count }]);
    expect((await owner.all(`${path}/accounts?limit=1`)).map(({ id }) => id)).toEqual(sample_account_ids);
    expect(await ada.refusal('GET', path)).toMatch(/^404/);
    await owner.post(`${path}/dismiss`);
  }
  expect(await owner.get('notifications')).toEqual([]);
  await cyd.post(`statuses/${postId}/favourite`);
  expect(await groups()).toMatchObject([{ group_key: all[0].group_key, notifications_count: 1 }]);
  for (const key of ['x', 'favourite-1', `follow-${'9'.repeat(30)}`, 'ungrouped-1'])
    expect(await owner.refusal('GET', `${v2}/${key}`)).toMatch(/^404/);
});

test('filtered mentions become requests, which can be accepted or dismissed', async () => {
  await ben.say(`Again @${owner.handle}`);
  const { summary } = await owner.patch(`${v2}/policy`, { for_not_following: 'filter' });
  expect([summary, await groups()]).toEqual([{ pending_requests_count: 2, pending_notifications_count: 3 }, []]);
  const [fromBen, fromAda] = await owner.all('notifications/requests?limit=1');
  expect(fromBen).toMatchObject({ account: { id: ben.id }, notifications_count: '2' });
  expect(await owner.get(`notifications?account_id=${ben.id}&types[]=mention`)).toHaveLength(2);

  await owner.post(`notifications/requests/${fromAda.id}/accept`);
  await owner.post('notifications/requests/dismiss', { id: [fromBen.id] });
  expect(await summaries()).toEqual(['favourite 1', 'reblog 1', 'mention 1', 'follow 1']);
  expect(await owner.get('notifications/requests')).toEqual([]);
  for (const fan of [ada, ben]) await fan.say(`Later @${owner.handle}`);
  expect(await owner.get('notifications/requests')).toMatchObject([{ id: fromBen.id, notifications_count: '1' }]);
  expect(await owner.gql('{ unreadNotifications }')).toEqual({ unreadNotifications: 5 });
});
