import { expect, onTestFinished, test } from 'vitest';
import { extensionProjectionName, schemaOf } from '../../../src/network/extension/tables/schemas.ts';
import { untilSubscribed } from '../../support/oauth-app.ts';
import { eventually } from '../../support/wait-for.ts';
import { useProbeSystem } from './probe-system.ts';
import extension, { probe } from './probe.ts';

const { site, logged, query, respond, mutate } = useProbeSystem();

const schema = schemaOf(extension);
const isWaitingForTables = (): boolean => site.system.node.readSide!.caughtUp.hasWaiters(extensionProjectionName);

/** Keeps the extension's tables readable but out of date until the returned function is called. */
async function freezeTables(): Promise<() => void> {
  await site.system.caughtUp();
  // A gateway checks the lag once a second. Get that out of the way, because it would also wait for the tables.
  await site.ada.ask('{ user(handle: "ada") { extNotes } }');
  return new Promise((frozen) => {
    void site.system.node.readSide!.database.transaction({}, async (db) => {
      await db.query({ text: `lock table ${schema}.lengths, ${schema}.notes in exclusive mode` });
      await new Promise<void>((thaw) => frozen(thaw));
    });
  });
}

/** The tables catch up only once a request waits for them, so a request that does not wait gets stale rows. */
async function withLaggingTables<Result>(work: () => Promise<Result>): Promise<Result> {
  const thaw = await freezeTables();
  let isDone = false;
  const [result] = await Promise.all([
    work().finally(() => (isDone = true)),
    eventually(() => isDone || isWaitingForTables(), 'a request waits').finally(thaw),
  ]);
  return result;
}

const addNote = async (id: string): Promise<string> => (await mutate(`extAddNote(postId: "${id}")`, site.ada.token, 'position')).position;

test('a root field waits for its atLeast argument', async () => {
  const data = await withLaggingTables(async () => {
    const { post, position } = await mutate('createPost(input: { text: "Hello" })', site.ada.token, 'position post { id }');
    return site.ada.ask(`{ extLength(id: "${post.id}", atLeast: "${position}") }`);
  });
  expect(data).toEqual({ extLength: 5 });
});

test.for([
  'post(id: ID, atLeast: POSITION) { extNote }',
  'posts(ids: [ID], atLeast: POSITION) { extNote }',
  'homeTimeline(first: 1, atLeast: POSITION) { edges { node { extNote } } }',
  'user(handle: "ada", atLeast: POSITION) { posts(first: 1) { edges { node { extNote } } } }',
])('a nested field waits in %s', async (field) => {
  const { id } = await site.ada.post('Hello');
  const read = async () => site.ada.ask(`{ ${field.replace('ID', `"${id}"`).replace('POSITION', `"${await addNote(id)}"`)} }`);
  expect(JSON.stringify(await withLaggingTables(read))).toContain('"extNote":"Nice"');
});

test('a visible post has its row without atLeast', async () => {
  const data = await withLaggingTables(async () => site.ada.ask(`{ post(id: "${(await site.ada.post('Hello')).id}") { extLength } }`));
  expect(data).toEqual({ post: { extLength: 5 } });
});

test('the payloads of core and extension mutations include the change', async () => {
  const { id } = await site.ada.post('Hello');
  const run = async (call: string) =>
    (await withLaggingTables(() => site.ada.ask(`mutation { it: ${call} { post { extLength extNote } } }`))).it.post;
  expect(await run(`editPost(input: { id: "${id}", text: "Hi" })`)).toEqual({ extLength: 2, extNote: null });
  expect(await run(`extAddNote(postId: "${id}")`)).toEqual({ extLength: 2, extNote: 'Nice' });
});

test('a rule sees the previous post', async () => {
  const outcome = await withLaggingTables(async () => {
    const { id } = await site.ada.post('One');
    probe.beforePost = async (_, { sql }) => ((await sql('select id from lengths where id = $1', [id])).length > 0 ? 'Once only.' : null);
    return site.ada.act('createPost', 'text: "Two"');
  });
  expect(outcome).toBe('post-rejected');
});

test('a subscription event includes the change that caused it', async () => {
  const { id } = await site.ada.post('Hello');
  const changes = site.ada.listen(`postChanges(ids: ["${id}"]) { extLength }`);
  await untilSubscribed(site.system.urls[0], 'postChanges', 1);
  const event = await withLaggingTables(async () => {
    await site.ada.act('editPost', `id: "${id}", text: "Hi"`);
    return eventually(() => changes.entries[0], 'the edit is delivered');
  });
  expect(event).toEqual({ extLength: 2 });
});

test('postStates reports a record that is created or deleted', async () => {
  const { id } = await site.ada.post('Hello');
  const { entries } = site.ada.listen<{ post: { extNote: string | null } }[]>(`postStates(ids: ["${id}"]) { post { extNote } }`);
  const until = (note: string | null) => eventually(() => entries.at(-1)?.[0]!.post.extNote === note, `the note is ${note}`);
  await until(null);
  await withLaggingTables(() => addNote(id).then(() => until('Nice')));
  await mutate(`extRemoveNote(postId: "${id}")`, site.ada.token, 'position');
  await until(null);
});

test('while the tables are stuck, only fields that read them fail, and requests stop waiting', async () => {
  onTestFinished(await freezeTables());
  probe.resolve = () => 'no SQL';
  const { id } = await site.ada.post('Hello');
  expect(await query(`{ post(id: "${id}") { text extProbe } }`)).toEqual({ post: { text: 'Hello', extProbe: 'no SQL' } });

  const readFromBoth = () => Promise.all(site.system.urls.map(() => respond(`{ post(id: "${id}") { text extLength } }`)));
  await eventually(async () => (await readFromBoth()).every(({ errors }) => errors[0]?.message.includes('tables')), 'both notice', 30_000);
  let responses: unknown;
  void readFromBoth().then((both) => (responses = both));
  await eventually(() => responses ?? isWaitingForTables(), 'the requests finish or wait');
  const partial = { data: { post: { text: 'Hello', extLength: null } }, errors: [{ extensions: { code: 'NOT_CAUGHT_UP' } }] };
  expect(responses).toMatchObject([partial, partial]);

  probe.beforePost = async (_, { sql }) => void (await sql('select id from lengths'));
  await expect(site.ada.post('Hello')).rejects.toThrow('OVERLOADED');
  expect(logged).toMatchObject([{ source: 'beforePost', error: { stack: expect.stringContaining('tables') } }]);
});
