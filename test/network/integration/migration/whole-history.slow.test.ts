import { expect, test } from 'vitest';
import { newCommandId, type UserId } from '../../../../src/events/ids.ts';
import { channel, day, deleted, member, migrationOf, post, user, valuesOf } from '../../../support/migration.ts';
import { useProduct } from '../../../support/product.ts';

const product = useProduct();
const { send, codes, as, find, findChannel, userId, logLength } = migrationOf(product);
const users = (...ids: string[]) => ids.map((id) => user(id, { name: id }));
const gone = (id: string, more: object = {}) => deleted({ type: 'post', id }, more);
const notificationsOf = async (id: string) => (await as(id, '{ notifications { edges { node { kind } } } }')).notifications.edges;

test.for(['OPEN', 'APPROVAL', 'INVITATION'])(
  'a channel of kind %s arrives with its roles and posts, and notifies nobody',
  async (access) => {
    const [owner, second, cook, former, troll] = ['owner', 'second', 'cook', 'former', 'troll'].map((name) => name + access) as [
      string,
      string,
      string,
      string,
      string,
    ];
    const readFeed = await product.watchFeed();
    const rows = [
      { type: 'record', user: cook, post: access, collection: 'reactions', key: '{post}:🔥', data: { emoji: '🔥' } },
      post(`re ${access}`, cook, 6, { inReplyTo: access, visibility: 'PUBLIC' }),
      post(access, former, 5, { channel: access, topics: ['recipe:1'], mentions: [owner] }),
      member(second, access, { role: 'manager', createdAt: day(3) }),
      member(cook, access, { createdAt: day(2) }),
      member(owner, access, { role: 'MANAGER', createdAt: day(1) }),
      member(troll, access, { role: 'BANNED' }),
      channel(access, access),
      ...users(owner, second, cook, former, troll),
    ];
    expect(await send(rows)).toMatchObject({ created: rows.length, rejected: [] });
    expect(await findChannel(access, 'memberCount owner { name }')).toEqual({ memberCount: 3, owner: { name: owner } });
    expect(await find(`re ${access}`, 'channel { name } inReplyTo { topics }', second)).toEqual({
      channel: { name: access },
      inReplyTo: { topics: ['recipe:1'] },
    });
    for (const outsider of [former, undefined]) expect((await find(`re ${access}`, 'id', outsider)) !== null).toBe(access === 'OPEN');
    expect(await find(access, 'id', troll)).toBeNull();
    const input = { collection: 'reactions', key: `${(await find(access, 'id', cook)).id}:🔥` };
    await expect(
      as(cook, 'mutation ($input: JSON!) { extCreate(input: $input) { userErrors { code } } }', { input }),
    ).rejects.toMatchObject({ code: 'record-exists' });
    expect(
      valuesOf((await as(owner, '{ channels(list: JOINED) { edges { node { viewerActivity { unreadCount } } } } }')).channels),
    ).toEqual([{ unreadCount: 0 }]);
    expect([await readFeed(), await notificationsOf(owner)]).toEqual([[], []]);

    const before = await logLength();
    for (const query of ['', 'update', 'compare']) expect(await send(rows, query)).toMatchObject({ unchanged: rows.length, rejected: [] });
    expect(await logLength()).toBe(before);
  },
);

test('a membership that was interrupted notifies no manager, and the next pass completes it', async () => {
  await send([...users('host', 'half'), channel('halfway', 'APPROVAL'), member('host', 'halfway', { role: 'MANAGER' })]);
  const { commands, random } = product.system.node;
  const command = { type: 'MigrateFollow', followeeId: (await findChannel('halfway', 'id')).id, originalTime: 1 } as const;
  await commands.send((await userId('half')) as UserId, command, { commandId: newCommandId(random) });
  expect(await codes([member('half', 'halfway')], 'compare')).toEqual(['missing']);
  expect(await notificationsOf('host')).toEqual([]);
  expect(await send([member('half', 'halfway')])).toMatchObject({ created: 1 });
  expect(await findChannel('halfway', 'memberCount')).toEqual({ memberCount: 2 });
});

test('a row that could reach the wrong readers is rejected', async () => {
  await send([
    user('w'),
    channel('open', 'OPEN'),
    channel('shut', 'INVITATION'),
    post('outside', 'w', 1),
    post('inside', 'w', 1, { channel: 'shut' }),
  ]);
  expect(await codes([member('w', 'later'), post('w1', 'w', 2, { channel: 'later' })])).toEqual(['channel-not-found', 'channel-not-found']);
  const unclear = [
    post('w2', 'w', 2, { channel: 'shut', inReplyTo: 'outside' }),
    post('w3', 'w', 2, { channel: 'open', inReplyTo: 'inside' }),
    post('w4', 'w', 2, { channel: 'open', visibility: 'FOLLOWERS' }),
    post('w5', 'w', 2, { inReplyTo: 'bare' }),
    { type: 'repost', user: 'w', post: 'inside' },
  ];
  expect(await codes([gone('bare'), ...unclear])).toEqual(unclear.map(() => 'audience-unclear'));
  expect(await codes([gone('bare', { channel: 'shut' }), unclear[3]!])).toEqual([]);
  expect(await find('w5', 'id')).toBeNull();

  const held = post('held', 'w', 3, { channel: 'open' });
  expect(await codes([channel('open', 'secret')], 'update')).toEqual(['row-invalid']);
  expect(await codes([held])).toEqual(['channel-rejected']);
  expect(await send([channel('open', 'OPEN'), held])).toMatchObject({ created: 1 });
});

test('replies stay in their thread below deleted posts and the posts of deleted users', async () => {
  const rows = [
    post('leaf', 't', 4, { inReplyTo: 'by ghost' }),
    post('by ghost', 'ghost', 3, { inReplyTo: 'removed' }),
    gone('removed', { inReplyTo: 'root', text: 'x'.repeat(200_000) }),
    post('root', 't', 1),
    { type: 'like', user: 't', post: 'removed' },
    { type: 'follow', follower: 't', followee: 'ghost' },
    deleted(user('ghost')),
    user('t'),
  ];
  expect(await codes(rows)).toEqual([]);
  expect(await codes([post('next', 't', 5, { inReplyTo: 'removed' })])).toEqual([]);
  const { id, linesBelow } = await find('root', 'id linesBelow { deleted post { text threadId } }');
  const placeholder = { deleted: true, post: null };
  expect(linesBelow).toEqual([
    placeholder,
    placeholder,
    ...['leaf', 'next'].map((text) => ({ deleted: false, post: { text, threadId: id } })),
  ]);
  expect(await codes(rows, 'compare')).toEqual([]);
});

test('a reply inherits the audience through whatever was deleted above it', async () => {
  const roots = [post('a', 'i', 1, { channel: 'inner' }), post('b', 'i', 1, { visibility: 'FOLLOWERS' }), post('c', 'shy', 1)];
  await send([user('i'), deleted(user('shy', { locked: true })), channel('inner', 'APPROVAL'), ...roots]);
  expect(await send([gone('a'), gone('b')], 'update')).toMatchObject({ updated: 2 });
  for (const { id } of roots) {
    expect(await send([gone(`${id}1`, { inReplyTo: id }), post(`${id}2`, 'i', 2, { inReplyTo: `${id}1` })])).toMatchObject({ created: 2 });
    expect([await find(`${id}2`, 'text'), await find(`${id}2`, 'text', 'i')]).toEqual([null, { text: `${id}2` }]);
  }
});

test('nothing of a deleted channel is published, and cycles are rejected', async () => {
  const rows = [
    user('d'),
    deleted({ type: 'channel', id: 'closed' }),
    member('d', 'closed'),
    post('d1', 'd', 1, { channel: 'closed' }),
    post('d2', 'd', 2, { inReplyTo: 'd1' }),
    { type: 'like', user: 'd', post: 'd2' },
  ];
  for (const query of ['', 'update', 'compare']) expect(await codes(rows, query)).toEqual([]);
  expect(await find('d2', 'id', 'd')).toBeNull();
  const cycles = [
    gone('x', { inReplyTo: 'y' }),
    gone('y', { inReplyTo: 'x' }),
    post('z', 'd', 1, { inReplyTo: 'x' }),
    gone('v', { inReplyTo: 'u' }),
    post('u', 'd', 1, { inReplyTo: 'v' }),
  ];
  expect(await codes(cycles)).toEqual(['post-not-found', 'post-not-found']);
});

test('a repost takes its place among the posts, and history stays below them', async () => {
  const readFeed = await product.watchFeed();
  const repost = (id: string, number: number) => ({ type: 'repost', user: 'h', post: id, createdAt: day(number) });
  const inClub = { channel: 'club', topics: ['dish:1'] };
  await send([
    ...users('h', 'far'),
    channel('club', 'OPEN'),
    member('h', 'club'),
    post('far', 'far', 1),
    post('far 2', 'far', 1),
    repost('far', 11),
    post('h10', 'h', 10),
    post('h12', 'h', 12, inClub),
  ]);
  for (const rows of [
    [post('h3', 'h', 3, inClub), repost('far 2', 2)],
    [post('h2', 'h', 2, inClub), post('h1', 'h', 1)],
  ])
    expect(await send(rows, 'history')).toMatchObject({ created: 2 });
  const page = '{ edges { node { text } } }';
  const seen = await as('h', `{ homeTimeline ${page} viewer { posts ${page} } hashtagTimeline(tag: "dish:1") ${page} }`);
  expect(valuesOf(seen.homeTimeline)).toEqual(['h12', 'far', 'h10']);
  expect(valuesOf(seen.viewer.posts)).toEqual(['h12', 'far', 'h10', 'h3', 'h2', 'h1']);
  for (const list of [seen.hashtagTimeline, (await findChannel('club', `posts ${page}`)).posts])
    expect(valuesOf(list)).toEqual(['h12', 'h3', 'h2']);
  expect([await find('far 2', 'repostCount'), await readFeed()]).toEqual([{ repostCount: 1 }, []]);
});
