import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { writeFiles } from '../../../support/archives.ts';
import { day, migrationOf, post, user } from '../../../support/migration.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { toJsonLines, useProduct } from '../../../support/product.ts';
import { signUp } from '../../../support/user-client.ts';

const product = useProduct();
const { send, codes, as, act, find, logLength } = migrationOf(product);
const run = (job: 'migrate' | 'rename-user' | 'set-operator' | 'suspend-user', args: object) =>
  product.system.runOperation({ job, arguments: { ...args } }, quietOperation);

/** User rows from ids and their handles. */
const rowsOf = (handles: Record<string, string>, more: object = {}) =>
  Object.entries(handles).map(([id, handle]) => user(id, { handle, ...more }));
const handlesOf = (...ids: string[]) => Promise.all(ids.map(async (id) => (await as(id, '{ viewer { handle } }')).viewer.handle));

test('only an update renames a user, and an older row does not undo that', async () => {
  await send(rowsOf({ ann: 'ann' }, { updatedAt: day(1) }));
  const rows = rowsOf({ ann: 'ann.smith' }, { name: 'ann', updatedAt: day(2) });
  expect(await codes(rows)).toEqual(['conflict']);
  expect((await send(rows, 'compare')).rejected).toMatchObject([{ code: 'different', message: expect.stringMatching(/in handle\.$/) }]);
  expect(await send(rows, 'update')).toMatchObject({ updated: 1, rejected: [] });
  expect((await as('ann', '{ viewer { handle name } }')).viewer).toEqual({ handle: 'ann.smith', name: 'ann' });
  const length = await logLength();
  expect(await send(rows, 'update')).toMatchObject({ unchanged: 1 });
  expect(await codes(rowsOf({ ann: 'ann' }, { updatedAt: day(1) }), 'update')).toEqual(['outdated']);
  expect(await logLength()).toBe(length);
});

test('a rename that was made in Starling is kept, and a suspended user is renamed', async () => {
  await send(rowsOf({ own: 'own', api: 'api', away: 'away' }));
  await run('rename-user', { handle: 'own', newHandle: 'own2' });
  await act('api', 'changeHandle', 'handle: "api2"');
  await run('suspend-user', { handle: 'away' });
  expect(await codes(rowsOf({ own: 'own', api: 'api', away: 'away2' }), 'update')).toEqual(['changed-in-starling', 'changed-in-starling']);
  expect(await send(rowsOf({ away: 'away2' }), 'update')).toMatchObject({ unchanged: 1 });
});

test('swaps, cycles and chains succeed in one request, and a new user gets a freed handle', async () => {
  await send(rowsOf({ a: 'a', b: 'b', c: 'c', d: 'd', e: 'e', f: 'f', g: 'g' }));
  const wanted = { h: 'f', a: 'b', b: 'a', c: 'd', d: 'e', e: 'c', f: 'g', g: 'g.new' };
  expect(await send(rowsOf(wanted), 'update')).toMatchObject({ created: 1, updated: 7, rejected: [] });
  expect(await handlesOf(...Object.keys(wanted))).toEqual(Object.values(wanted));
  const length = await logLength();
  expect(await send(rowsOf(wanted), 'update')).toMatchObject({ unchanged: 8 });
  expect(await logLength()).toBe(length);
});

test('a handle that no row gives up changes nothing, and does not hold back posts', async () => {
  await signUp(product.url, 'member', 'boss');
  await run('set-operator', { handle: 'boss' });
  await run('rename-user', { handle: 'boss', newHandle: 'chief' });
  await expect.poll(() => product.system.node.gatewayServices!.operators.named).toHaveLength(1);
  await send(rowsOf({ p: 'p', q: 'q', r: 'r', s: 's', t: 't' }));
  const length = await logLength();
  const rows = rowsOf({ p: 'q', q: 'member', r: 't', s: 'boss', u: 'boss' });
  expect(await codes(rows, 'update')).toEqual(rows.map(() => 'handle-taken'));
  expect(await handlesOf('p', 'q', 'r', 's', 't')).toEqual(['p', 'q', 'r', 's', 't']);
  // Only the hold on the user without an account is recorded.
  expect(await logLength()).toBeLessThanOrEqual(length + 1);
  expect(await codes([...rowsOf({ p: 'q' }), post('by p', 'p', 1)], 'update')).toEqual(['handle-taken']);
});

test('a file swaps handles whose rows fall into different batches', async () => {
  await send(rowsOf({ one: 'one', two: 'two', three: 'three' }));
  const filler = Array.from({ length: limits.migrationRowsMax }, (_, at) => user(`filler ${at}`, { deleted: true }));
  const rows = [...rowsOf({ one: 'two', four: 'three' }), ...filler, ...rowsOf({ two: 'one', three: 'three.old' })];
  const file = await writeFiles({ 'rows.jsonl': toJsonLines([...rows, post('by four', 'four', 1)]) });
  expect(await run('migrate', { rows: file, update: true })).toMatchObject({ created: 2, updated: 3, rejected: [] });
  expect(await handlesOf('one', 'two', 'three', 'four')).toEqual(['two', 'one', 'three.old', 'three']);
});

test('the handles in a text link to the listed users, and keep them through a swap and a correction', async () => {
  await send(rowsOf({ x: 'x.dotted', y: 'y1', z: 'z1' }));
  const row = (text: string) => post('mentions', 'x', 1, { text, mentions: ['x', 'y', 'z'] });
  const linked = async () =>
    (await find('mentions', 'mentionRanges { user { handle } }')).mentionRanges.map(
      (range: { user: { handle: string } }) => range.user.handle,
    );
  await send([...rowsOf({ y: 'y2' }), row('@x.dotted @y2 @z1')], 'update');
  expect(await linked()).toEqual(['x.dotted', 'y2', 'z1']);
  const rows = [...rowsOf({ y: 'z1', z: 'y2', x: 'x.new' }), row('@x.new and @y2 @z1')];
  expect(await send(rows, 'update')).toMatchObject({ updated: 4, rejected: [] });
  expect(await linked()).toEqual(['x.new', 'z1', 'y2']);
  expect(await send(rows, 'update')).toMatchObject({ unchanged: 4 });
});
