import { expect, test } from 'vitest';
import { quietOperation } from '../../../support/moderated-site.ts';
import { requestAsApp } from '../../../support/oauth-app.ts';
import { useProduct, type Customer } from '../../../support/product.ts';
import { eventually } from '../../../support/wait-for.ts';
import { limits } from '../../../../src/config/limits.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { positionParameter } from '../../../../src/events/position.ts';

const product = useProduct({ rates: 'unanswered=3' });
const pair = async () => [await product.customer(), await product.customer()] as const;

const change = (mutation: string) => async (user: Customer, input: object) =>
  (
    await user.ask(`mutation ($input: JSON!) { it: ${mutation}(input: $input) { userErrors { code } } }`, {
      input: { collection: 'cheers', ...input },
    })
  ).it.userErrors[0]?.code;
const [create, remove] = [change('extCreate'), change('extDelete')];

async function listed(user: Customer, fields = 'id'): Promise<{ id: string }[]> {
  await product.system.caughtUp();
  const { notifications } = await user.ask(`{ notifications { edges { node { ${fields} } } } }`);
  return notifications.edges.map(({ node }: { node: object }) => node);
}

test('a record notifies every client that does not leave records out, except Mastodon apps', async () => {
  const [ann, ben] = await pair();
  const { id: postId } = await ben.post('A run');
  const [older, newer] = [
    ben.listen<object>('notifications(includeRecords: false) { node { kind } }'),
    ben.listen<object>('notifications { node { kind } }'),
  ];
  await eventually(
    async () =>
      (await product.system.node.metrics.subscribers.get()).values.some(
        ({ labels, value }) => labels.field === 'notifications' && value === 2,
      ),
    'both listen',
  );
  const readFeed = await product.watchFeed();
  await create(ann, { key: 'heart', postId, data: { emoji: '❤️' }, notify: ben.id });
  const record = { collection: 'cheers', key: 'heart', data: { emoji: '❤️' } };
  expect(await listed(ben, 'kind actor { id } post { id } record { collection key data }')).toEqual([
    { kind: 'RECORD', actor: { id: ann.id }, post: { id: postId }, record },
  ]);
  expect(await readFeed()).toMatchObject([{ kind: 'RECORD', externalId: ben.externalId, postId, record }]);
  expect(
    await ben.ask(
      '{ notifications(includeRecords: false) { edges { cursor } } unreadNotifications(includeRecords: false) all: unreadNotifications }',
    ),
  ).toEqual({
    notifications: { edges: [] },
    unreadNotifications: 0,
    all: 1,
  });
  const asApp = (path: string) => requestAsApp(product.url, `GET /api/${path}`, ben.token);
  expect((await asApp('v1/notifications')).body).toEqual([]);
  expect((await asApp('v2/notifications/unread_count')).body).toEqual({ count: 0 });
  expect((await asApp(`v1/notifications/${(await listed(ben))[0]!.id.slice(0, 18)}`)).status).toBe(404);

  await ann.act('like', `id: "${postId}"`);
  await eventually(() => older.entries.length > 0 && newer.entries.length > 1, 'the like arrives');
  expect([older.entries, newer.entries]).toEqual([['LIKE'], ['RECORD', 'LIKE']].map((kinds) => kinds.map((kind) => ({ node: { kind } }))));
});

test('toggling a record does not notify again, even after an erasure and a replay, but another key does', async () => {
  const [ann, ben] = await pair();
  await create(ann, { key: 'invitation', notify: ben.id });
  const first = await listed(ben);
  const readFeed = await product.watchFeed();
  await remove(ann, { key: 'invitation' });
  expect(await listed(ben)).toEqual([]);
  await product.system.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, quietOperation);
  await create(ann, { key: 'invitation', notify: ben.id });
  await product.system.runOperation({ job: 'replay', arguments: {} }, quietOperation);
  expect([first.length, await listed(ben), await readFeed()]).toEqual([1, first, []]);
  await create(ann, { key: 'reminder', notify: ben.id });
  expect(await readFeed()).toMatchObject([{ record: { key: 'reminder' }, postId: null }]);
});

test('a record does not notify through a mute, or about a post that the recipient cannot see or that is gone', async () => {
  const [ann, ben] = await pair();
  const [secret, open] = [await ann.post('Secret', { visibility: 'FOLLOWERS' }), await ann.post('Open')];
  await create(ann, { key: 'secret', postId: secret.id, notify: ben.id });
  await create(ann, { key: 'open', postId: open.id, notify: ben.id });
  await create(ann, { key: 'self', notify: ann.id });
  expect([await listed(ben, 'record { key }'), await listed(ann)]).toEqual([[{ record: { key: 'open' } }], []]);
  await ben.act('mute', `handle: "${ann.id}"`);
  expect(await listed(ben)).toEqual([]);
  await ben.act('unmute', `handle: "${ann.id}"`);
  await ann.act('deletePost', `id: "${open.id}"`);
  expect(await listed(ben)).toEqual([]);
  expect(await create(ann, { key: 'nobody', notify: 'nobody' })).toBe('user-not-found');
});

test('a record beyond the limit for a stranger is stored without a notification, and the server has no such limit', async () => {
  const [ann, ben] = await pair();
  for (const key of ['1', '2', '3', '3']) expect(await create(ann, { key, notify: ben.id, commandId: key })).toBeUndefined();
  const overLimit = { key: '4', notify: ben.id };
  expect([await create(ann, overLimit), await create(ann, overLimit)]).toEqual([undefined, 'record-exists']);
  await ann.viaServer.request('mutation ($input: JSON!) { extCreate(input: $input) { position } }', {
    input: { collection: 'due', key: '5', notify: ben.id },
  });
  expect(await listed(ben)).toHaveLength(4);
});

test("marking one notification as read reaches the user's other devices, on any gateway", async () => {
  const [ann, ben] = await pair();
  for (const key of ['1', '2', '3']) await create(ann, { key, notify: ben.id });
  const [, middle] = await listed(ben);
  const device = ben.listen<object>('readNotifications { ids unread }');
  const expectEvent = async (count: number, state: object) =>
    expect(await eventually(() => device.entries[count - 1], 'the event arrives')).toEqual(state);
  const mark = (user: Customer, id: string) =>
    user.viaServer.request('mutation ($id: ID!) { markNotificationRead(id: $id) { __typename } }', { id });
  await expectEvent(1, { ids: [], unread: 3 });
  await mark(ann, middle!.id);
  await mark(ben, middle!.id);
  await expectEvent(2, { ids: [middle!.id], unread: 2 });
  expect(await listed(ben, 'isNew')).toEqual([true, false, true].map((isNew) => ({ isNew })));

  const { notifications } = await ben.ask('{ notifications { edges { cursor } } }');
  await ben.ask(`mutation { markNotificationsRead(upTo: "${notifications.edges[1].cursor}") { __typename } }`);
  await expectEvent(3, { ids: [], unread: 1 });
  await expect(mark(ben, 'nonsense')).rejects.toThrow('must be the id of a notification');
});

test('beyond the limit, the oldest single mark becomes the marker', async () => {
  const { id } = await product.customer();
  const { readMarkers, logId, database } = product.system.services;
  const at = (commit: number) => ({ logId, commit, index: 0 });
  const places = Array.from({ length: limits.readNotificationsMax }, (_, index) => positionParameter(at(10 + index)));
  await database.query({ text: 'insert into starling.read_notifications select $1, unnest($2::bigint[])', values: [id, places] });
  await readMarkers.add(id as UserId, at(9_000));
  const { upTo, singles } = await readMarkers.find(id as UserId);
  expect([upTo, singles.length, singles[0], singles.at(-1)]).toEqual([at(10), limits.readNotificationsMax, at(11), at(9_000)]);
});
