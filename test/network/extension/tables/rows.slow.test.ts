import { expect, test } from 'vitest';
import { dropExtensionTables } from '../../../../src/network/extension/tables/schemas.ts';
import { redactDeleted } from '../../../../src/operations/log-copy/forget.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { postIdOf, startTime } from '../../../integration/projections/writer.ts';
import { fc } from '../../../support/fast-check.ts';
import { createHistory, createTables, job, recordIdOf, running } from './fixture.ts';

const postgres = usePostgres();

async function start() {
  const history = createHistory();
  const tables = await createTables(await postgres.createDatabase(), history.log, running);
  async function read(...names: string[]) {
    await tables.apply();
    return Promise.all(names.map(tables.meters));
  }
  return { ...history, ...tables, read };
}

test('a row has the ids and the creation time of its source, even if it first appears after an edit', async () => {
  const { run, edit, give, read, sql, userId } = await start();
  await run(1, 1, null);
  await give(2, 1, 1, 7);
  expect(await read('runs')).toEqual([[]]);
  await edit(1, 1, 5_000);
  await read();
  expect(await sql('select * from runs union all select * from kudos')).toEqual([
    { id: postIdOf(1), user_id: userId(1), post_id: postIdOf(1), created_at: new Date(startTime + 1), meters: 5_000 },
    { id: recordIdOf(1), user_id: userId(2), post_id: postIdOf(1), created_at: new Date(startTime + 2), meters: 7 },
  ]);
  await edit(1, 1, 6_000);
  expect(await read('runs')).toEqual([[6_000]]);
  await edit(1, 1, null);
  expect(await read('runs', 'kudos')).toEqual([[], [7]]);
});

test('a row is deleted with its record or post, and a record that arrives after the deletion gets none', async () => {
  const { run, give, withdraw, act, read } = await start();
  await run(1, 1, 1);
  for (const record of [1, 2]) await give(2, record, 1, record);
  await give(2, 3, null, 3);
  await read();
  await withdraw(2, 1);
  expect(await read('kudos')).toEqual([[2, 3]]);
  await act(1, { type: 'PostDeleted', postId: postIdOf(1), byOperator: true });
  await read();
  await give(2, 4, 1, 4);
  expect(await read('runs', 'all_runs', 'kudos', 'all_kudos')).toEqual([[], [], [3], [3]]);
});

test('a removed post and the records on it are hidden until it is restored, and deleted when it is purged', async () => {
  const { run, give, act, read } = await start();
  const postId = postIdOf(1);
  const remove = () => act(1, { type: 'PostDeleted', postId, byOperator: true, restorable: true });
  await run(1, 1, 1);
  await give(2, 1, 1, 2);
  await remove();
  expect(await read('runs', 'all_runs', 'kudos', 'all_kudos')).toEqual([[], [], [], []]);
  await act(1, { type: 'PostRestored', postId, authority: 'SERVER' });
  expect(await read('runs', 'kudos')).toEqual([[1], [2]]);
  await remove();
  await act(1, { type: 'PostPurged', postId });
  expect(await read('_all_runs', '_all_kudos')).toEqual([[], []]);
});

test('a narrowed post, and earlier and later records on it, need includeNonPublic', async () => {
  const { run, give, act, read } = await start();
  await run(1, 1, 1);
  await give(2, 1, 1, 2);
  expect(await read('runs', 'kudos')).toEqual([[1], [2]]);
  await act(1, { type: 'PostNarrowed', postId: postIdOf(1), visibility: 'followers' });
  await read();
  await give(2, 2, 1, 3);
  expect(await read('runs', 'kudos', 'all_runs', 'all_kudos')).toEqual([[], [], [1], [2, 3]]);
});

test.each(['followers', 'unlisted'] as const)(
  'a post with the visibility %s, and records on it, need includeNonPublic',
  async (visibility) => {
    const { run, edit, give, read } = await start();
    await run(1, 1, 1, visibility);
    await read();
    await edit(1, 1, 2, visibility);
    await give(2, 1, 1, 3);
    expect(await read('runs', 'kudos', 'all_runs', 'all_kudos')).toEqual([[], [], [2], [3]]);
  },
);

test.each([
  ['AccountLocked', 'AccountUnlocked', true],
  ['AccountLimited', 'AccountUnlimited', true],
  ['AccountSuspended', 'AccountRestored', false],
] as const)('%s hides the posts of an account, its records and the records on its posts until %s', async (hide, show, canOptIn) => {
  const { run, give, act, read } = await start();
  for (const user of [1, 2]) await run(user, user, user);
  await give(1, 1, 2, 12);
  await give(2, 2, 1, 21);
  await give(2, 3, 2, 22);
  const everything = await read('runs', 'kudos');
  expect(everything.flat()).toHaveLength(5);
  await act(1, { type: hide });
  expect(await read('runs', 'kudos')).toEqual([[2], [22]]);
  expect(await read('all_runs', 'all_kudos')).toEqual(canOptIn ? everything : [[2], [22]]);
  await act(1, { type: show });
  expect(await read('runs', 'kudos')).toEqual(everything);
});

test('the rows of a deleted account are hidden immediately, and removed in steps', async () => {
  const { run, give, act, read, cleanUp, sql, projection } = await start();
  for (let post = 1; post <= 1_000; post++) await run(1, post, post === 1 ? 0.5 : post);
  await give(2, 1, 1, 1);
  await give(1, 2, null, 1);
  expect((await read('runs'))[0]).toHaveLength(999);
  await act(1, { type: 'AccountDeleted' });
  expect(await read('runs', 'kudos', 'all_runs', 'all_kudos')).toEqual([[], [], [], []]);
  expect(await cleanUp()).toBeGreaterThan(1);
  for (const { name } of projection.tables) expect(await sql(`table ${name}`), name).toEqual([]);
});

const accountEvents = ['AccountLocked', 'AccountUnlocked', 'AccountSuspended', 'AccountRestored', 'AccountDeleted'] as const;
const anyStep = fc.record({
  action: fc.oneof(
    { weight: 6, arbitrary: fc.constantFrom('run', 'run', 'edit', 'edit', 'give', 'give', 'remove', 'withdraw') },
    { weight: 1, arbitrary: fc.constantFrom(...accountEvents) },
  ),
  user: fc.nat(3),
  pick: fc.nat(100),
  meters: fc.constantFrom(1, 2, 3, 0.5, null),
  visibility: fc.constantFrom(undefined, undefined, 'unlisted', 'followers'),
});
type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

/** Omits the steps that an actor would reject. */
async function writeSteps(steps: readonly Step[]) {
  const history = createHistory();
  const created: (Step & { id: number; isDeleted?: true })[] = [];
  const deletedUsers = new Set<number>();
  await history.register(0);
  for (const [id, step] of steps.entries()) {
    const { action, user, pick, meters, visibility } = step;
    if (deletedUsers.has(user)) continue;
    const posts = created.filter((each) => each.action === 'run');
    if (action === 'run') await history.run(user, id, meters, visibility);
    else if (action === 'give') await history.give(user, id, posts[pick % (posts.length + 1)]?.id ?? null, meters);
    else if (action === 'edit' || action === 'remove' || action === 'withdraw') {
      const own = created.filter(
        (each) => each.user === user && !each.isDeleted && each.action === (action === 'withdraw' ? 'give' : 'run'),
      );
      const target = own[pick % own.length];
      if (target === undefined) continue;
      await history[action](user, target.id, meters, target.visibility);
      if (action !== 'edit') target.isDeleted = true;
    } else await history.act(user, { type: action });
    if (action === 'AccountDeleted') deletedUsers.add(user);
    created.push({ ...step, id });
  }
  return history.log;
}

test('rows depend neither on batch boundaries nor on content that "log copy --forget" erases', async () => {
  const database = await postgres.createDatabase();
  const tables: typeof running = {
    ...running,
    // An erased post has no data, so it must not reach this table.
    plain: { from: 'posts', columns: { text: 'text' }, map: ({ text, data }) => (data ? null : { text }) },
  };
  const anySteps = fc.array(anyStep, { minLength: 80, maxLength: 120 });
  const property = fc.property(anySteps, fc.array(fc.integer({ min: 1, max: 12 }), { minLength: 1 }), async (steps, batchSizes) => {
    const log = await writeSteps(steps);
    async function build(source: typeof log, sizes: readonly number[]) {
      await dropExtensionTables(database);
      const { apply, cleanUp, sql, projection } = await createTables(database, source, tables);
      for (let batch = 0; await apply(sizes[batch % sizes.length]); batch++) if (batch % 3 === 0) await cleanUp();
      await cleanUp();
      return Promise.all(projection.tables.map(({ name }) => sql(`select * from ${name} whole order by whole`)));
    }
    const expected = await build(log, [Infinity]);
    expect(await build(log, [1])).toEqual(expected);
    expect(await build(log, batchSizes)).toEqual(expected);
    expect(await build(await redactDeleted(log, job, Date.now()), batchSizes)).toEqual(expected);
  });
  await fc.assert(property, { numRuns: 8, endOnFailure: true });
});
