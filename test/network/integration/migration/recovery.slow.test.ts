import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createClient } from '../../../../client/src/node.ts';
import { surveyLog } from '../../../../src/operations/recover/survey.ts';
import { channel, day, deleted, member, migrationOf, post, user } from '../../../support/migration.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { useProduct } from '../../../support/product.ts';
import { recoverCopy } from '../../../support/recover-copy.ts';
import { serverKey } from '../../../support/server-api.ts';

const product = useProduct({ secondGateway: false });
const { send, codes, act, find, findChannel, userId, logLength } = migrationOf(product);
const follow = (follower: string, followee: string, number = 1) => ({ type: 'follow', follower, followee, updatedAt: day(number) });

/** Starts a copy of the product's system as it was at a position. */
async function recover(point: string, ...options: string[]) {
  const extension = join(import.meta.dirname, '../../../support/records-extension.mjs');
  const { system, output } = await recoverCopy(product.system, [point, ...options], { serverKeys: serverKey, extension });
  const [url] = system.urls;
  return { output, ...migrationOf({ system, url, server: createClient({ url, serverKey }) }) };
}

test('a recovery undoes a bad migration, and keeps what earlier rows have deleted', async () => {
  const firstCommit = (await logLength()) + 1;
  const gone = [user('gone'), post('gone', 'ada', 1)];
  await send([user('ada'), ...gone.map((row) => deleted(row, { updatedAt: day(5) }))]);
  const { position } = await send([post('first', 'ada', 1)]);
  const good = [user('bo'), channel('club', 'OPEN'), member('ada', 'club', { createdAt: day(1) }), post('second', 'ada', 2)];
  const bad = [...gone, ...good].map((row) => deleted(row, { updatedAt: day(9) }));
  expect(await codes([...bad, post('third', 'ada', 3, { text: 'Garbled', updatedAt: day(9) })], 'update')).toEqual([]);

  const { imports } = await surveyLog(product.system.node.log, { commit: Infinity, time: Infinity }, quietOperation);
  expect(imports, 'the command suggests the point before it').toMatchObject([{ firstCommit }]);
  const copy = await recover(position);
  expect(copy.output).toContain('begin the next migration with a complete, current export');
  expect(await copy.send([...good, post('third', 'ada', 3)])).toMatchObject({ created: 5, rejected: [] });
  const older = gone.map((row) => ({ ...row, updatedAt: day(4) }));
  expect(await copy.codes(older, 'update')).toEqual(['outdated', 'outdated']);
});

test('a recovery restores what rows have deleted since, and keeps what they have made private or held back', async () => {
  const rows = [
    user('di'),
    user('ed'),
    channel('den', 'OPEN'),
    post('mine', 'fay', 1),
    post('by di', 'di', 1),
    post('in den', 'ed', 1, { channel: 'den' }),
  ];
  const open = [user('shy'), channel('nook', 'OPEN'), post('by shy', 'shy', 1), post('in nook', 'ed', 1, { channel: 'nook' })];
  const { position } = await send([user('fay'), ...rows, ...open]);
  const gone = [rows[0]!, rows[2]!, rows[3]!].map((row) => deleted(row));
  expect(await codes([...gone, user('shy', { locked: true }), channel('nook', 'APPROVAL'), user('fay', { locked: 1 })], 'update')).toEqual([
    'row-invalid',
  ]);

  const copy = await recover(position);
  const found = await Promise.all(['mine', 'by di', 'in den', 'by shy', 'in nook'].map((id) => copy.find(id, 'id')));
  expect(found.map(Boolean)).toEqual([true, true, true, false, false]);
  expect(await copy.codes([post('new', 'fay', 2)])).toEqual(['user-rejected']);
  await copy.act('ed', 'joinChannel', `id: "${(await findChannel('nook', 'id')).id}"`);
  expect(await copy.find('by shy', 'id', 'ed')).toBeNull();
  expect(await copy.findChannel('nook', 'access memberCount')).toEqual({ access: 'APPROVAL', memberCount: 0 });
});

test('migrating again after a recovery lets nobody back in who was shut out after the point', async () => {
  const early = [user('host', { locked: true }), user('fan'), follow('fan', 'host'), post('diary', 'host', 1)];
  const { position } = await send(early);
  const guests = ['stays', 'removed', 'banned', 'dropped'];
  const rows = [
    ...early,
    channel('board', 'INVITATION'),
    member('host', 'board', { role: 'MANAGER' }),
    post('minutes', 'host', 2, { channel: 'board' }),
    ...guests.flatMap((id) => [user(id), member(id, 'board', { createdAt: day(1) }), follow(id, 'host')]),
  ];
  expect(await codes(rows)).toEqual([]);
  const [{ id }, removed, banned] = [await findChannel('board', 'id'), await userId('removed'), await userId('banned')];
  await act('host', 'setChannelRole', `id: "${id}", user: "${removed}", role: NONE`);
  await act('host', 'setChannelRole', `id: "${id}", user: "${banned}", role: BANNED`);
  await act('host', 'removeFollower', `handle: "${removed}"`);
  await act('host', 'block', `handle: "${banned}"`);
  const ended = [follow('fan', 'host'), follow('dropped', 'host'), member('dropped', 'board')].map((row) =>
    deleted(row, { updatedAt: day(2) }),
  );
  expect(await codes(ended, 'update')).toEqual([]);

  async function readersOf(system: ReturnType<typeof migrationOf>, postId: string): Promise<string[]> {
    return (await Promise.all(['fan', ...guests].map(async (reader) => ((await system.find(postId, 'id', reader)) ? reader : [])))).flat();
  }
  const copy = await recover(position);
  expect(copy.output).toContain('1 ended follow');
  await copy.send(rows);
  expect(await copy.codes(rows, 'update')).toEqual(['outdated', ...Array(4).fill('changed-in-starling'), 'outdated', 'outdated']);
  expect([await readersOf(copy, 'diary'), await readersOf(copy, 'minutes')]).toEqual([['stays'], ['stays']]);
  expect(await copy.send([follow('fan', 'host', 3)])).toMatchObject({ created: 1 });

  const undone = await recover(position, '--undo-restrictions', 'all');
  expect(await undone.codes(rows, 'update')).toEqual([]);
  expect([await readersOf(undone, 'diary'), await readersOf(undone, 'minutes')]).toEqual([['fan', ...guests], guests]);
});

test("a migration's deletions and edits are undone with it, whereas those of members stay", async () => {
  const rows = [
    user('kim', { name: 'Kim' }),
    user('lee'),
    ...['one', 'two', 'three', 'four'].map((id) => post(id, 'kim', 1, { text: id })),
  ];
  const { position } = await send([...rows, user('max'), follow('lee', 'kim'), follow('max', 'kim')]);
  const later = { updatedAt: day(9) };
  const garbled = ['two', 'four'].map((id) => post(id, 'kim', 1, { text: 'Garbled', ...later }));
  const gone = [follow('max', 'kim'), user('lee'), post('one', 'kim', 1)].map((row) => deleted(row, later));
  expect(await codes([user('kim', { name: 'Garbled', ...later }), ...garbled, ...gone], 'update')).toEqual([]);
  await act('kim', 'deletePost', `id: "${(await find('three', 'id')).id}"`);
  await act('kim', 'editPost', `id: "${(await find('four', 'id')).id}", text: "Edited"`);

  async function read(copy: ReturnType<typeof migrationOf>) {
    const texts = await Promise.all(['one', 'two', 'three', 'four'].map(async (id) => (await copy.find(id, 'text'))?.text));
    return { texts, ...(await copy.as('kim', '{ viewer { name followerCount } }')).viewer };
  }
  const expected = { texts: ['one', 'two', undefined, 'Edited'], name: 'Kim' };
  const copy = await recover(position);
  expect(await read(copy)).toEqual({ ...expected, followerCount: 1 });
  expect(copy.output).toContain('  by:import  to undo');
  expect(await read(await recover(position, '--undo-restrictions', 'by:import'))).toEqual({ ...expected, followerCount: 2 });
});
