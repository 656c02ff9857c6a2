import { expect, test } from 'vitest';
import type { AnyData } from '../../../support/graphql-client.ts';
import { useProduct, type Customer } from '../../../support/product.ts';
import { eventually } from '../../../support/wait-for.ts';

const product = useProduct();

const change = (mutation: string) => async (user: Customer, input: object) => {
  const document = `mutation ($input: JSON!) { it: ${mutation}(input: $input) { userErrors { code } } }`;
  expect((await user.ask(document, { input: { collection: 'reactions', ...input } })).it.userErrors).toEqual([]);
};
const [create, remove] = [change('extCreate'), change('extDelete')];

/** The fan has followed the author, and then reacted to, liked and reposted their post. */
async function createScene() {
  const [author, fan] = [await product.customer(), await product.customer()];
  const { id: postId } = await author.post('Soup');
  const { position } = (await author.ask('{ notifications { pageInfo { position } } }')).notifications.pageInfo;
  const react = (key: string, more = {}, user = fan) => create(user, { key, postId, notify: author.id, ...more });
  await fan.act('follow', `handle: "${author.id}"`);
  await react('heart');
  for (const mutation of ['like', 'repost']) await fan.act(mutation, `id: "${postId}"`);
  return { author, fan, position, react };
}

async function list(user: Customer, args: string, fields = 'id kind'): Promise<AnyData[]> {
  await product.system.caughtUp();
  const { notifications } = await user.ask(`{ notifications(${args}) { edges { cursor node { ${fields} } } } }`);
  return notifications.edges.map(({ cursor, node }: AnyData) => ({ cursor, ...node }));
}

async function expectUnread(user: Customer, args: string, kinds: readonly string[]): Promise<void> {
  const listed = (await list(user, args)).map(({ kind }) => kind);
  const { count } = await user.ask(`{ count: unreadNotifications(${args}) }`);
  expect([listed, count], args).toEqual([kinds, kinds.length]);
}

test('the list and the count have exactly the named kinds', async () => {
  const { author } = await createScene();
  await expectUnread(author, 'kinds: [RECORD, LIKE, LIKE]', ['LIKE', 'RECORD']);
  await expectUnread(author, 'kinds: [FOLLOW], includeRecords: true', ['FOLLOW']);
  await expectUnread(author, 'kinds: [RECORD], only: STRANGERS', ['RECORD']);
  await expectUnread(author, 'kinds: [RECORD, LIKE], only: MENTIONS', []);
  await expectUnread(author, 'kinds: []', []);
  await expectUnread(author, 'kinds: null', ['REPOST', 'LIKE', 'RECORD', 'FOLLOW']);
});

test('pages ignore the other kinds on both sides', async () => {
  const { author } = await createScene();
  const page = async (range: string) =>
    (await author.ask(`{ it: notifications(kinds: [LIKE, RECORD], ${range}) { pageInfo { hasNextPage hasPreviousPage endCursor } } }`)).it
      .pageInfo;
  const [like, record] = await list(author, 'kinds: [LIKE, RECORD]');
  const first = { hasPreviousPage: false, hasNextPage: true, endCursor: like.cursor };
  expect([await page('first: 1'), await page(`last: 1, before: "${record.cursor}"`)]).toEqual([first, first]);
  expect(await page(`first: 1, after: "${like.cursor}"`)).toEqual({ hasPreviousPage: true, hasNextPage: false, endCursor: record.cursor });
});

test("each of a user's subscriptions catches up and continues with its own kinds", async () => {
  const { author, position, react } = await createScene();
  const tabs = ['RECORD', 'FOLLOW'].map((kind) =>
    author.listen<AnyData>(`notifications(kinds: [${kind}], since: "${position}") { node { kind } }`),
  );
  await eventually(() => tabs.every(({ entries }) => entries.length > 0), 'both catch up');
  for (const key of ['star', 'clap']) {
    await react(key);
    await (await product.customer()).act('follow', `handle: "${author.id}"`);
  }
  await eventually(() => tabs.every(({ entries }) => entries.length > 2), 'the new ones arrive');
  expect(tabs.map(({ entries }) => entries.map(({ node }) => node.kind).join())).toEqual(['RECORD,RECORD,RECORD', 'FOLLOW,FOLLOW,FOLLOW']);
});

test('a single mark leaves other kinds unread, and the marker covers all of them', async () => {
  const { author } = await createScene();
  const [reaction] = await list(author, 'kinds: [RECORD]');
  const { entries } = author.listen<object>('readNotifications { records: unread(kinds: [RECORD]) follows: unread(kinds: [FOLLOW]) }');
  const event = (index: number) => eventually(() => entries[index], 'the event arrives');
  expect(await event(0)).toEqual({ records: 1, follows: 1 });
  await author.ask(`mutation { markNotificationRead(id: "${reaction.id}") { __typename } }`);
  expect(await event(1)).toEqual({ records: 0, follows: 1 });
  await author.ask(`mutation { markNotificationsRead(upTo: "${reaction.cursor}") { __typename } }`);
  expect(await event(2)).toEqual({ records: 0, follows: 0 });
});

test('naming a kind reveals nothing that is muted, blocked or removed', async () => {
  const { author, fan } = await createScene();
  for (const mutation of ['mute', 'block']) {
    await author.act(mutation, `handle: "${fan.id}"`);
    await expectUnread(author, 'kinds: [RECORD, FOLLOW]', []);
    await author.act(`un${mutation}`, `handle: "${fan.id}"`);
    await expectUnread(author, 'kinds: [RECORD]', ['RECORD']);
  }
  await remove(fan, { key: 'heart' });
  await expectUnread(author, 'kinds: [RECORD]', []);
});

test('first, repeated and renewed follow requests have the same places as in the whole list', async () => {
  const { author, fan } = await createScene();
  const [repeating, patient] = [await product.customer(), await product.customer()];
  await author.act('lockAccount');
  for (const user of [repeating, patient]) await user.act('follow', `handle: "${author.id}"`);
  await expectUnread(author, 'kinds: [FOLLOW]', ['FOLLOW']);
  for (const user of [fan, repeating]) for (const mutation of ['unfollow', 'follow']) await user.act(mutation, `handle: "${author.id}"`);
  const requests = (await list(author, 'first: 20')).filter(({ kind }) => kind === 'FOLLOW_REQUEST');
  expect(requests).toHaveLength(3);
  for (const kinds of ['FOLLOW_REQUEST', 'FOLLOW, FOLLOW_REQUEST']) expect(await list(author, `kinds: [${kinds}]`)).toEqual(requests);
});

test('on request, the records of one collection about one post form a group, which can be skipped', async () => {
  const { author, react } = await createScene();
  await react('star');
  await react('clap', {}, await product.customer());
  await react('other collection', { collection: 'awards' });
  await react('other post', { postId: (await author.post('Bread')).id });
  await react('no post', { postId: null });
  const rows = await list(author, 'kinds: [RECORD]', 'plain: group(includeRecords: false) group');
  expect(rows.filter(({ plain }) => plain !== null)).toEqual([]);
  const groups = rows.map(({ group }) => group);
  expect(groups.map((group) => group && groups.indexOf(group))).toEqual([null, 1, 2, 3, 3, 3]);

  const except = (group: string) => list(author, `kinds: [RECORD, LIKE], exceptGroups: ["${group}"]`, 'kind record { key }');
  const rest = await except(groups[3]);
  expect(rest.map(({ kind, record }) => record?.key ?? kind)).toEqual(['no post', 'other post', 'other collection', 'LIKE']);
  await expect(except(groups[3].replace('-reactions', ''))).rejects.toThrow('values of Notification.group');
});
