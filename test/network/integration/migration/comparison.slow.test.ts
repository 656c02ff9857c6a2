import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { MigrationSummary } from '../../../../src/operations/migrate/migrate-file.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { channel, day, deleted, member, migrationOf, post, user } from '../../../support/migration.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { toJsonLines, useProduct } from '../../../support/product.ts';
import { seedsToRun } from '../../../support/seeds.ts';
import { tempDir } from '../../../support/temp-dir.ts';

const product = useProduct();
const { send, codes, as, find, findChannel } = migrationOf(product);

async function agreeOn(rows: readonly object[]): Promise<void> {
  for (const query of ['update', 'compare']) expect((await send(rows, query)).rejected).toEqual([]);
}

/** Compares as the command does. `gone` has the deletions that contain `prefix`, which leaves out those for other tests' rows. */
async function compareFile(all: readonly object[], prefix: string) {
  const rows = join(await tempDir('rows'), 'rows.jsonl');
  const deletions = `${rows}.deletions`;
  await writeFile(rows, toJsonLines(all));
  const summary = await product.system.runOperation({ job: 'migrate', arguments: { rows, deletions, compare: true } }, quietOperation);
  return {
    ...(summary as MigrationSummary),
    gone: (await readFile(deletions, 'utf8')).split('\n').filter((line) => line.includes(`"${prefix}`)),
  };
}

test('a post that a row has removed is extra once the file lacks it', async () => {
  const rows = [user('held author'), post('held kept', 'held author', 1, { removed: true })];
  await agreeOn([...rows, post('held dropped', 'held author', 2, { removed: true })]);
  expect((await compareFile(rows, 'held')).gone).toEqual(['{"type":"post","id":"held dropped","deleted":true}']);
  await agreeOn([deleted(rows[0]!)]);
});

test('a user or channel that live rows depend on is deleted only by its own row, which a comparison then needs', async () => {
  const owners = [user('dep author'), channel('dep club', 'OPEN')];
  const root = post('dep root', 'dep', 1, { channel: 'dep club' });
  const rest = [
    post('dep post', 'dep author', 1),
    post('dep reply', 'dep', 2, { inReplyTo: root.id }),
    user('dep'),
    channel('dep', 'OPEN'),
  ];
  await agreeOn([...owners, root, ...rest]);
  await as('dep', `mutation { like(input: { id: "${(await find(root.id, 'id')).id}" }) { position } }`);
  expect((await compareFile([user('dep')], 'dep')).uncheckedTypes, 'no row has brought a like').toEqual(['channel', 'post']);
  expect(await compareFile(rest, 'dep')).toMatchObject({
    rejected: [0, 2, 1].map((line) => ({ line, code: 'extra' })),
    gone: ['{"type":"post","id":"dep root","deleted":true}'],
  });
  const deletions = owners.map((row) => deleted(row));
  await agreeOn(deletions);
  expect((await compareFile([...rest, root], 'dep')).rejected).toMatchObject([5, 1].map((line) => ({ line, code: 'missing' })));
  for (const rows of [[...rest, root, ...deletions], rest.slice(2)]) expect((await compareFile(rows, 'dep')).rejected).toEqual([]);
});

test.for(['dated', 'undated'])('a deletions file shows roles, can be repaired, and then ends no %s row again', async (id) => {
  const [a, b, c] = [`${id} a`, `${id} b`, `${id} c`];
  const relationsOf = (name: string, role: string) => [
    member(name, id, { role }),
    { type: 'block', blocker: name, blocked: `${id} foe` },
    { type: 'follow', follower: name, followee: id },
    { type: 'like', user: name, post: a },
  ];
  const partial = [
    ...[a, b, c, id, `${id} foe`].map((name) => user(name)),
    channel(id, 'INVITATION'),
    post(a, id, 1),
    ...relationsOf(a, 'MEMBER'),
  ];
  const lost = (dates: object) =>
    [...relationsOf(b, 'MANAGER'), ...relationsOf(c, 'BANNED')].map((row) => ({ ...row, ...(id === 'dated' && dates) }));
  await agreeOn([...partial, ...lost({ createdAt: day(1) })]);
  for (const number of [2, 3]) {
    const { gone, deletionCounts } = await compareFile(partial, id);
    expect(gone.flatMap((line) => JSON.parse(line).role ?? [])).toEqual(['MANAGER', 'BANNED']);
    expect(deletionCounts).toHaveProperty('ban');
    expect(await send(gone, 'update')).toMatchObject({ updated: 8, rejected: [] });
    expect(await send(gone, 'update')).toMatchObject({ unchanged: 8 });
    await agreeOn(lost({ createdAt: day(1), updatedAt: day(number) }));
    expect(await codes(gone, 'update')).toEqual(gone.map(() => 'outdated'));
  }
});

test.for([
  ['', 'first'],
  ['', 'last'],
  ['update', 'first'],
  ['update', 'last'],
] as const)('contradictory rows publish nothing (option "%s", narrower row %s)', async ([query, place]) => {
  const id = (name: string) => `${name} ${query} ${place}`;
  const [author, locked, club, fan] = [id('author'), id('locked'), id('club'), id('fan')];
  const follow = { type: 'follow', follower: fan, followee: locked };
  const differences = [{ channel: club }, { visibility: 'FOLLOWERS' }, { author: locked }, { inReplyTo: club }];
  const posts = differences.map((_, index) => post(id(`twice ${index}`), author, 3));
  const root = post(id('root'), author, 1);
  const pairs = [
    [user(locked, { locked: true }), user(locked, { locked: false })],
    [channel(club, 'INVITATION'), channel(club, 'OPEN')],
    [deleted(follow), follow],
    [{ ...root, channel: club }, deleted(root)],
    ...posts.map((row, index) => [{ ...row, ...differences[index], createdAt: day(2) }, row]),
  ];
  const others = [post(locked, locked, 1), post(club, author, 1, { channel: club }), post(id('reply'), author, 2, { inReplyTo: root.id })];
  await send(
    [user(author), user(fan), ...pairs.flatMap((pair): object[] => (place === 'first' ? pair : pair.toReversed())), ...others],
    query,
  );
  for (const row of [...posts, ...others]) expect(await find(row.id, 'text', fan)).toBeNull();
  expect(await find(posts[1]!.id, 'visibility', author)).toEqual({ visibility: 'FOLLOWERS' });
  await agreeOn([{ ...posts[0], channel: club }]);
});

test('a second row with a private channel hides a public post and holds back its replies, until a later version decides', async () => {
  const root = post('two places', 'w', 1);
  await agreeOn([user('w'), channel('inner', 'INVITATION'), root]);
  await send([{ ...root, channel: 'inner' }, root], 'update');
  const reply = post(`re ${root.id}`, 'w', 2, { inReplyTo: root.id });
  expect([await codes([reply], 'update'), await find(root.id, 'id')]).toEqual([['audience-unclear'], null]);
  const versions = [
    { ...root, updatedAt: day(3) },
    { ...root, channel: 'inner', updatedAt: day(2) },
  ];
  expect(await codes([...versions, reply], 'update')).toEqual(['outdated']);
  expect(await find(root.id, 'replyCount')).toEqual({ replyCount: 1 });
});

test('a deletion spares another post with its id, but not one whose author was anonymized', async () => {
  const [review, second] = [post('9', 'critic', 1), post('10', 'critic', 1)];
  const comment = deleted(post('9', 'guest', 2, { updatedAt: day(9) }));
  await agreeOn([user('critic'), user('guest'), review, second]);
  for (const rows of [[comment], [review, comment], [review, deleted(post('9', 'critic', 2))], [review, deleted(post('9', 'guest', 1))]]) {
    expect(await codes(rows, 'update')).toEqual(rows.map(() => 'conflict'));
    expect(await codes(rows, 'compare')).toEqual(rows.map(() => 'different'));
  }
  await agreeOn([{ ...review, text: 'Still here', updatedAt: day(3) }]);
  const anonymized = [review, second].map((row) => deleted(row, { author: 'ghost', updatedAt: day(4) }));
  expect(await send([second, ...anonymized], 'update')).toMatchObject({ updated: 2 });
  expect([await find('9', 'id'), await find('10', 'id')]).toEqual([null, null]);
});

test.for([
  ['has a parent', {}, { inReplyTo: 'elsewhere' }],
  ['lacks the parent', { inReplyTo: 'elsewhere' }, {}],
  ['lacks the channel', { channel: 'annex' }, {}],
  ['has a channel', {}, { channel: 'annex' }],
] as const)('a deletion with another date spares a post of the same author only if it also %s', async ([id, stored, other]) => {
  await agreeOn([user('critic'), channel('annex', 'OPEN'), post('elsewhere', 'critic', 1), post(id, 'critic', 2, stored)]);
  expect(await codes([deleted(post(id, 'critic', 3, other))], 'update')).toEqual(['conflict']);
  expect(await find(id, 'createdAt')).toEqual({ createdAt: day(2) });
  expect(await codes([deleted(post(id, 'critic', 3, stored))], 'update')).toEqual([]);
  expect(await find(id, 'createdAt')).toBeNull();
});

test('posts that were moved out of a deleted channel are reported until they have new ids', async () => {
  const thread = (id: string, club: string) => [post(id, 'm', 1, { channel: club }), post(`re ${id}`, 'm', 2, { inReplyTo: id })];
  await send([user('m'), channel('a', 'OPEN'), channel('b', 'OPEN'), ...thread('moved', 'a'), ...thread('left', 'a')]);
  const rest = [deleted(channel('a', 'OPEN')), ...thread('left', 'a')];
  const merged = [...rest, ...thread('moved', 'b'), post('late', 'm', 3, { inReplyTo: 're moved' })];
  expect(await codes(merged, 'update')).toEqual(['post-deleted', 'post-deleted', 'audience-unclear']);
  expect(await codes(merged, 'compare')).toEqual(['missing', 'missing', 'missing']);
  await agreeOn([...rest, ...thread('new', 'b')]);

  await product.server.request(`mutation { deleteChannel(input: { id: "${(await findChannel('b', 'id')).id}" }) { position } }`);
  expect(await codes(thread('new', 'b').slice(0, 1), 'compare'), 'only Starling has deleted this channel').toEqual(['missing']);
});

test.for(['user', 'channel', 'root', 'reply'] as const)('a %s that was only ever sent as deleted returns with its thread', async (id) => {
  const rows = {
    user: user(id),
    other: user('other'),
    channel: channel(id, 'OPEN'),
    root: post(`${id} 1`, id, 1, { channel: id }),
    reply: post(`${id} 2`, id, 2, { inReplyTo: `${id} 1` }),
    leaf: post(`${id} 3`, 'other', 3, { inReplyTo: `${id} 2` }),
    like: { type: 'like', user: 'other', post: `${id} 2` },
  };
  const version = (number: number, isDeleted = false) =>
    Object.values({ ...rows, [id]: { ...rows[id], updatedAt: day(number), deleted: isDeleted } });
  const read = () =>
    find(rows.leaf.id, 'inReplyTo { createdAt likeCount replyCount inReplyTo { replyCount linesBelow { post { text } } } }');
  await agreeOn(version(5, true));
  const hidden = await read();
  expect(await codes(version(4), 'update')).toEqual(['outdated']);
  expect(await codes([...version(5, true), ...version(5)], 'update'), 'a deletion in the same request wins').toHaveLength(1);
  expect(await read()).toEqual(hidden);

  await agreeOn(version(5));
  const linesBelow = [rows.reply, rows.leaf].map(({ text }) => ({ post: { text } }));
  expect(await read()).toEqual({ inReplyTo: { createdAt: day(2), likeCount: 1, replyCount: 1, inReplyTo: { replyCount: 1, linesBelow } } });

  await agreeOn(version(6, true));
  await agreeOn(version(7));
  expect(await read(), 'it also returns after Starling has stored it').toMatchObject({
    inReplyTo: { likeCount: 1, inReplyTo: { linesBelow } },
  });
});

test.for(['before', 'after'])('a post that its author deleted stays deleted if it had a placeholder %s the ledger was lost', async (id) => {
  const root = post(id, id, 1);
  const sendHidden = () => agreeOn([user(id), deleted(root), post(`re ${id}`, id, 2, { inReplyTo: id })]);
  if (id === 'before') await sendHidden();
  await agreeOn([user(id), root]);
  await as(id, `mutation { deletePost(input: { id: "${(await find(id, 'id')).id}" }) { position } }`);
  await product.system.services.database.query({ text: 'truncate starling.migrated_posts, starling.migrated_rows' });
  if (id === 'after') await sendHidden();
  for (const row of [root, post(id, id, 3)])
    for (const query of ['update', 'history']) expect(await send([row], query)).toMatchObject({ created: 0 });
  const again = as(id, `mutation { createPost(input: { text: "Again", externalId: "${id}" }) { userErrors { code message } } }`);
  await expect(again).rejects.toMatchObject({ code: 'post-id-taken' });
  expect(await find(id, 'id')).toBeNull();
  expect(await codes([root], 'compare')).toEqual(['missing']);
});

test('a followers-only post is not written for a user whom only one of its rows mentions', async () => {
  const rows = [[], ['reader']].map((mentions) => post('aside', 'writer', 1, { visibility: 'FOLLOWERS', mentions }));
  expect(await codes([user('writer'), user('reader'), ...rows], 'update')).toEqual(['conflict', 'conflict']);
  expect(await find('aside', 'id')).toBeNull();
  const edited = rows.map((row, index) => ({ ...row, updatedAt: day(2 + index) }));
  expect(await send(edited, 'update'), 'dates show that it is an edit').toMatchObject({ created: 1 });
});

test('replies are reported if their restored parent had no date as a deleted row', async () => {
  const reply = post('below undated', 'u', 2, { inReplyTo: 'undated' });
  await agreeOn([user('u'), deleted({ type: 'post', id: 'undated', author: 'u' }), reply]);
  expect(await send([post('undated', 'u', 1), reply], 'update')).toMatchObject({ created: 1, rejected: [{ line: 2, code: 'conflict' }] });
  expect(await find('undated', 'createdAt')).toEqual({ createdAt: day(1) });
});

test('a thread that has moved is reported even if its upper posts are deleted', async () => {
  const root = (club: string) => deleted(post('top', 't', 1, { channel: club }));
  const [middle, leaf] = [post('middle', 't', 2, { inReplyTo: 'top' }), post('bottom', 't', 3, { inReplyTo: 'middle' })];
  await agreeOn([user('t'), channel('from', 'OPEN'), channel('to', 'APPROVAL'), root('from'), middle, leaf]);
  for (const between of [middle, deleted(middle)]) {
    await send([root('to'), between, leaf], 'update');
    expect(await codes([root('to'), between, leaf], 'compare')).toContain('different');
    expect([await find('middle', 'id'), await find('bottom', 'id')]).toEqual([null, null]);
  }
});

test('a restored account is private if its deleted row said so', async () => {
  await agreeOn([deleted(user('shy', { locked: true }))]);
  await agreeOn([user('shy')]);
  expect(await as('shy', '{ viewer { locked } }')).toEqual({ viewer: { locked: true } });
});

test("a ban and a manager's role win within a file, also across batches and after a pass that lacked them", async () => {
  const members = ['host', 'troll'].map((id) => member(id, 'club', { createdAt: day(3) }));
  await send([user('host'), user('troll'), user('filler'), channel('club', 'INVITATION'), ...members]);
  const { id } = await findChannel('club', 'id');
  const roles = [
    member('host', 'club', { role: 'MANAGER', createdAt: day(1) }),
    member('troll', 'club', { role: 'BANNED', createdAt: day(1) }),
  ];
  const filler = Array.from({ length: limits.migrationRowsMax }, (_, index) =>
    deleted(member('filler', `c${index}`, { createdAt: day(2) })),
  );
  const rows = join(await tempDir('rows'), 'rows.jsonl');
  await writeFile(rows, toJsonLines([...roles, ...members, ...filler]));
  expect(await product.system.runOperation({ job: 'migrate', arguments: { rows, update: true } }, quietOperation)).toMatchObject({
    updated: 2,
    rejected: [1, 2].map((line) => ({ line: line + 2, code: 'outdated', message: expect.stringContaining(`in line ${line},`) })),
  });
  expect(await codes(roles, 'compare')).toEqual([]);
  await send([roles[0]!, { ...roles[0], role: 'MEMBER', updatedAt: day(4) }], 'update');
  expect(await as('host', `{ channel(id: "${id}") { viewerRole } }`), 'a later version of the same row').toEqual({
    channel: { viewerRole: 'MEMBER' },
  });
});

test.for(seedsToRun(6))(
  'while a product deletes, restores and moves things, each post matches or its thread is reported (seed %i)',
  async (seed) => {
    const random = seededRandom(seed);
    const below = (count: number) => random.bytes(1)[0]! % count;
    const pick = <Item>(items: readonly Item[]) => items[below(items.length)]!;
    const create = (count: number) => Array.from({ length: count }, (_, index) => ({ id: `${seed}-${index}`, deleted: below(4) === 0 }));
    const [users, clubs] = [create(4), create(4)];
    type Thing = (typeof users)[number];
    type Post = Thing & { text: string; author: Thing; club: Thing; parent: Post | undefined };
    const posts: Post[] = [];
    for (const thing of create(20))
      posts.push({ ...thing, text: 'First', author: pick(users), club: pick(clubs), parent: below(3) ? pick(posts) : undefined });
    const clubOf = ({ parent, club }: Post): Thing => (parent ? clubOf(parent) : club);

    for (let pass = 0; pass < 5; pass++) {
      const rows = [
        ...posts.map(({ id, author, parent, club, ...rest }, index) =>
          post(id, author.id, index + 1, { ...rest, ...(parent ? { inReplyTo: parent.id } : { channel: club.id }) }),
        ),
        ...users.map((each) => user(each.id, each)),
        ...clubs.map((each) => channel(each.id, 'OPEN', each)),
      ].map((row) => ({ ...row, updatedAt: day(30 + pass) }));
      await send(rows, 'update');
      const named = new Set(
        (await send(rows, 'compare')).rejected.map(({ line }: { line: number }) => [...posts, ...users, ...clubs][line - 1]),
      );
      // A reply's row does not name its channel, so the difference may be reported further up.
      const isNamed = (each: Post): boolean =>
        named.has(each) || (each.parent !== undefined && (isNamed(each.parent) || named.has(clubOf(each))));
      for (const each of posts) {
        const isLive = !each.deleted && !each.author.deleted && !clubOf(each).deleted;
        const found = await find(each.id, 'text channel { name }');
        if (!isNamed(each))
          expect(found, `post ${each.id} in pass ${pass}`).toEqual(isLive ? { text: each.text, channel: { name: clubOf(each).id } } : null);
        else expect(pass, 'a first pass leaves no difference').toBeGreaterThan(0);
      }
      for (const thing of [pick([...users, ...clubs]), pick(clubs), pick(posts), pick(posts)]) thing.deleted = !thing.deleted;
      pick(posts.filter(({ parent }) => !parent)).club = pick(clubs);
      pick(posts).text = `After pass ${pass}`;
    }
  },
);

test('the read models match the log afterwards', async () => {
  const { log, readSide } = product.system.node;
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 10, seed: 1 } }, quietOperation);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
