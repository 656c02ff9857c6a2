import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { removalExpiry } from '../../../../src/network/content/removals/jobs.ts';
import { deletionExpiry } from '../../../../src/network/integration/migration/deletions/expiry.ts';
import type { DecisionId } from '../../../../src/network/moderation/decisions/events.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { channel, day, deleted, member, migrationOf, post, user } from '../../../support/migration.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { toJsonLines, useProduct } from '../../../support/product.ts';
import { tempDir } from '../../../support/temp-dir.ts';

const product = useProduct({ secondGateway: false });
const { send, codes, as, act, find, findChannel, userId } = migrationOf(product);
const types = ['post', 'user', 'channel'] as const;

/** A post with a like, its author and its channel. `row` is the one of the given type. */
async function create(name: string, type: (typeof types)[number]) {
  const [id, updatedAt] = [`${name} ${type}`, day(2)];
  const rows = {
    user: user(id, { updatedAt }),
    channel: channel(id, 'OPEN', { updatedAt }),
    post: post(id, id, 1, { channel: id, text: `Word of ${id}`, updatedAt }),
  };
  const all = [user('fan'), ...Object.values(rows), member(id, id), { type: 'like', user: 'fan', post: id }];
  expect(await codes(all)).toEqual([]);
  return { id, all, row: rows[type], others: all.filter((row) => row !== rows[type]) };
}

async function runExpiry(afterMs: number): Promise<void> {
  const { services } = product.system;
  const clock = Object.assign(Object.create(services.clock), { now: () => Date.now() + afterMs });
  for (const job of [removalExpiry, deletionExpiry]) await job({ ...services, clock }).run(quietOperation.signal);
  await product.system.caughtUp();
}

async function logText(): Promise<string> {
  const { log } = product.system.node;
  const { commit: last } = (await log.tail())!.position;
  const commits = Array.from({ length: last }, (_, index) => log.commitAt({ logId: log.id, commit: index + 1, index: 0 }));
  return JSON.stringify(await Promise.all(commits));
}

test.for(types)('a deleted row hides a %s at once, and only a newer row restores it', async (type) => {
  const { id, row, others } = await create('back', type);
  const shown = await find(id, 'id likeCount author { id } channel { id }');
  // This is what --deletions writes.
  const deletion = { type, id, deleted: true };
  expect(await send([deletion], 'update')).toMatchObject({ updated: 1, rejected: [] });
  for (const query of ['update', 'compare']) expect(await codes([deletion, ...others], query)).toEqual([]);
  expect([await codes([row], 'update'), await codes([row], 'compare'), await codes([row])]).toEqual([['outdated'], ['missing'], []]);
  await product.system.services.database.query({ text: 'truncate starling.migrated_rows' });
  expect(await codes([row], 'update'), 'the log knows which rows are old').toEqual(['outdated']);
  await runExpiry(limits.removalUndoMs - 60_000);
  expect(await find(id, 'id')).toBeNull();

  const newer = { ...row, updatedAt: day(3) };
  expect(await send([newer], 'update')).toMatchObject({ updated: 1, rejected: [] });
  expect(await find(id, 'id likeCount author { id } channel { id }')).toEqual(shown);
  expect(await codes([newer, ...others], 'compare')).toEqual([]);
  expect(await codes([{ ...deletion, updatedAt: day(2) }], 'update')).toEqual(['outdated']);
  await runExpiry(limits.removalUndoMs);
  expect(await find(id, 'likeCount')).toEqual({ likeCount: 1 });
});

test('what ends or narrows while an account is hidden does not return with it', async () => {
  const follow = { type: 'follow', follower: 'fan', followee: 'away' };
  const rows = [
    user('away'),
    user('fan'),
    channel('den', 'OPEN'),
    member('fan', 'den'),
    follow,
    { ...follow, follower: 'away', followee: 'fan' },
  ];
  await send([...rows, post('kept', 'away', 1), post('dropped', 'away', 1), post('in den', 'fan', 1, { channel: 'den' })]);
  expect(
    await codes(
      [rows[0]!, rows[2]!].map((row) => deleted(row)),
      'update',
    ),
  ).toEqual([]);
  expect(
    await codes(
      [...rows.slice(3), post('dropped', 'away', 1)].map((row) => deleted(row)),
      'update',
    ),
  ).toEqual([]);
  const back = [user('away', { locked: true, updatedAt: day(3) }), channel('den', 'APPROVAL', { updatedAt: day(3) })];
  expect(await codes(back, 'update')).toEqual([]);
  expect(await as('away', '{ viewer { locked followerCount followingCount postCount } }')).toEqual({
    viewer: { locked: true, followerCount: 0, followingCount: 0, postCount: 1 },
  });
  expect([await find('kept', 'id', 'fan'), await find('in den', 'id'), await findChannel('den', 'status memberCount')]).toEqual([
    null,
    null,
    { status: 'ACTIVE', memberCount: 0 },
  ]);
});

test("a row does not lift the staff's suspension, and the end of that does not restore a deleted user", async () => {
  const { commands } = product.system.node;
  const decisionId = '019a8c5e-3333-7333-8333-333333333333' as DecisionId;
  for (const endsFirst of [true, false]) {
    const { id, row } = await create(`suspended ${endsFirst}`, 'user');
    const [target, by] = [(await userId(id)) as UserId, (await userId('fan')) as UserId];
    const decision = {
      decisionId,
      by,
      postId: null,
      measures: ['SUSPEND'],
      rule: '',
      words: '',
      until: Date.now() + 86_400_000,
      reportIds: [],
      seen: null,
    } as const;
    expect((await commands.send(target, { type: 'Decide', ...decision })).reply.outcome).toBe('accepted');
    const steps = [() => commands.send(target, { type: 'EndMeasures', decisionId }), () => send([{ ...row, updatedAt: day(3) }], 'update')];
    expect(await codes([deleted(row)], 'update')).toEqual([]);
    for (const step of endsFirst ? steps : steps.toReversed()) {
      expect(await find(id, 'id')).toBeNull();
      await step();
      await product.system.caughtUp();
    }
    expect(await find(id, 'likeCount')).toEqual({ likeCount: 1 });
  }
});

test("restoring a mistaken deletion does not undo a manager's removal", async () => {
  const { id, row } = await create('removed', 'post');
  await send([user('warden'), member('warden', id, { role: 'MANAGER' })]);
  const postId = (await find(id, 'id')).id;
  await act('warden', 'removePost', `id: "${postId}"`);
  expect(await codes([deleted(row)], 'update')).toEqual([]);
  const updatedAt = new Date(Date.now() + 1_000).toISOString();
  expect([await codes([{ ...row, updatedAt }], 'update'), await find(id, 'id')]).toEqual([['changed-in-starling'], null]);
  expect([await codes([{ ...row, updatedAt, removed: false }], 'update'), await find(id, 'id')]).toEqual([[], { id: postId }]);
});

test('what a row has hidden is not extra', async () => {
  const hidden = [user('unseen'), channel('unseen', 'OPEN'), post('unseen', 'fan', 1)];
  await send([
    user('fan'),
    post('lacking', 'fan', 1),
    ...hidden,
    post('by unseen', 'unseen', 1),
    post('in unseen', 'fan', 1, { channel: 'unseen' }),
  ]);
  await send(
    hidden.map((row) => deleted(row)),
    'update',
  );
  const rows = join(await tempDir('rows'), 'rows.jsonl');
  const deletions = `${rows}.deletions`;
  await writeFile(rows, toJsonLines([user('fan'), channel('new', 'OPEN'), post('new', 'fan', 1)]));
  await product.system.runOperation({ job: 'migrate', arguments: { rows, deletions, compare: true } }, quietOperation);
  const extra = await readFile(deletions, 'utf8');
  expect([extra.includes('lacking'), extra.includes('unseen')]).toEqual([true, false]);
});

test('a deletion is final after 30 days, with "permanent", or by its mutation, and erasure then takes it', async () => {
  const createAll = (name: string) => Promise.all(types.map((type) => create(name, type)));
  const [expired, permanent, mutated] = [await createAll('expired'), await createAll('permanent'), await createAll('mutated')];
  const all = [...expired, ...permanent, ...mutated];
  const [{ id: postId }, { id: channelId }] = [await find('mutated post', 'id'), await findChannel('mutated channel', 'id')];
  expect(
    await codes(
      all.map(({ row }) => deleted(row)),
      'update',
    ),
  ).toEqual([]);
  expect(
    await send(
      permanent.map(({ row }) => deleted(row, { permanent: true })),
      'update',
    ),
  ).toMatchObject({ updated: 3, rejected: [] });
  await act('mutated post', 'deletePost', `id: "${postId}"`);
  await product.server.request('mutation { deleteUser(input: { externalId: "mutated user" }) { __typename } }');
  await product.server.request(`mutation { deleteChannel(input: { id: "${channelId}" }) { position } }`);
  const restore = (some: typeof all) =>
    codes(
      some.map(({ row }) => ({ ...row, updatedAt: day(9) })),
      'update',
    );
  const refusals = ['post-deleted', 'account-deleted', 'channel-not-found'];
  expect([await restore(permanent), await restore(mutated)]).toEqual([refusals, refusals]);

  const erase = () => product.system.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, quietOperation).then(logText);
  const first = await erase();
  expect(['permanent post', 'permanent user', 'expired user'].map((id) => first.includes(`Word of ${id}`))).toEqual([false, false, true]);
  await runExpiry(limits.removalUndoMs);
  expect(await restore(expired)).toEqual(refusals);
  expect(await erase()).not.toMatch(/Word of expired (post|user)/);
});

test('the read models match the log afterwards', async () => {
  const { log, readSide } = product.system.node;
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 10, seed: 1 } }, quietOperation);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
