import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { RecordedCommit } from '../../../../src/events/event-log.ts';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import type { StreamName } from '../../../../src/events/ids.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { describeErasure } from '../../../../src/cli/output/erasure.ts';
import { previewErasure } from '../../../../src/operations/erase/preview.ts';
import { replaceLog } from '../../../../src/operations/erase/replace-log.ts';
import { erase, type ErasureOptions } from '../../../../src/operations/erase/run.ts';
import { chooseScope, planFor } from '../../../../src/operations/erase/scope.ts';
import type { Progress } from '../../../../src/operations/runtime/context.ts';
import { withoutErasure } from '../../../../src/operations/runtime/log-file-lock.ts';
import { statusOperation } from '../../../../src/operations/status/node-status.ts';
import { snapshotFolder } from '../../../../src/projections/snapshot/format.ts';
import { findMarkers, markerFor } from '../../../support/find-markers.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { ensureUser, serverKey } from '../../../support/server-api.ts';
import { hasAllSnapshots } from '../../../../src/operations/snapshots/build.ts';

let system: WholeSystem;
let ada: UserClient, ben: UserClient;

beforeAll(async () => {
  system = await startWholeSystem({ serverKeys: serverKey });
  [ada, ben] = await signUp(system.urls[0], 'ada', 'ben');
  await ada.post('Still here');
});
afterAll(() => system.stop());

const dayMs = 24 * 3_600_000;
const quiet = { signal: new AbortController().signal, report: () => undefined };
const eraseNow = (options: Partial<ErasureOptions> = {}) => erase(system.node, { graceMs: 0, operation: quiet, ...options });
const isIn = async (path: string, marker: string) => marker in (await findMarkers([path], [marker]));
const isInLog = (marker: string) => isIn(system.node.directory.inside('log'), marker);
const isOnDisk = (marker: string) => isIn(system.node.directory.path, marker);
const logFiles = () => readdir(system.node.directory.inside('log'));
const status = () => statusOperation.run(system.node, {}, quiet);

async function deletedPost(label: string) {
  const marker = markerFor(label);
  const { id } = await ada.post(marker);
  expect(await ada.act('deletePost', `id: "${id}"`)).toBeUndefined();
  return { id, marker };
}

/** Runs `work` after the run has fixed its cutoff. */
const duringRun = (work: () => Promise<unknown>): Partial<ErasureOptions> => ({
  createPlan: async (...args) => (await work(), planFor(...args)),
});

const withWrongRule = (rule: (event: DomainEvent) => DomainEvent): Partial<ErasureOptions> => ({
  async createPlan(...args) {
    const plan = await planFor(...args);
    const damage = (commit: RecordedCommit) => ({ ...commit, events: commit.events.map(rule) }) as unknown as RecordedCommit;
    return { ...plan, redact: (commit) => damage(plan.redact(commit)) };
  },
});

/** Stores the marker in an actor's snapshot, and in a snapshot of the read models such as a restore leaves. */
async function leaveSnapshots(marker: string): Promise<void> {
  const [snapshots, restored] = [await system.node.openSnapshots(), system.node.directory.inside(snapshotFolder)];
  await snapshots.save('user-00' as StreamName, 1, Buffer.from(marker), snapshots.epoch);
  await mkdir(restored, { recursive: true });
  await writeFile(join(restored, 'rows'), marker);
}

function recordingOperation() {
  const phases = new Set<string>();
  return { ...quiet, phases, report: ({ phase }: Progress) => void phases.add(phase) };
}

test('a dry run and the grace period keep deleted content, and a run without grace erases it, also from snapshots', async () => {
  const { marker } = await deletedPost('grace');
  const tail = await system.node.log.tail();
  const preview = await previewErasure(system.node, 0, quiet);
  expect(preview).toMatchObject({ events: { PostCreated: 1 }, obstacle: null });
  expect(await system.node.log.tail()).toEqual(tail);
  await system.runOperation({ job: 'erase', arguments: {} }, quiet);
  expect(await isInLog(marker)).toBe(true);

  await leaveSnapshots(marker);
  expect((await eraseNow()).events).toEqual(preview.events);
  expect([await isOnDisk(marker), await hasAllSnapshots(system.node)]).toEqual([false, true]);
  expect((await previewErasure(system.node, 0, quiet)).events).toEqual({});
});

test.each<[string, (event: DomainEvent) => DomainEvent]>([
  ['live posts', (event) => (event.type === 'PostCreated' ? { ...event, text: '' } : event)],
  ['current passwords', (event) => (event.type === 'UserRegistered' ? { ...event, passwordHash: '' } : event)],
  ['current names', (event) => (event.type === 'UserRegistered' ? { ...event, name: 'wrong' } : event)],
])('a wrong rule that would erase %s stops the run, and the log stays as it was', async (label, rule) => {
  const [{ marker }, files] = [await deletedPost(label), await logFiles()];
  await expect(eraseNow(withWrongRule(rule))).rejects.toMatchObject({ code: 'ERASURE_UNSAFE' });
  expect([await isInLog(marker), await isInLog('Still here'), await logFiles()]).toEqual([true, true, files]);
  expect((await status()).warnings).toEqual([expect.stringContaining('the last erasure failed')]);
});

test('a wrong rule that would erase the history of an edited post stops the run, although no table changes', async () => {
  const marker = markerFor('first version');
  const { id } = await ada.post(marker);
  expect(await ada.act('editPost', `id: "${id}" text: "Second version"`)).toBeUndefined();
  const run = eraseNow(withWrongRule((event) => (event.type === 'PostCreated' && event.postId === id ? { ...event, text: '' } : event)));
  await expect(run).rejects.toMatchObject({ code: 'ERASURE_UNSAFE', message: expect.stringContaining('a version of a post') });
  expect(await isInLog(marker)).toBe(true);
});

test('a run stops if the live tables differ from the log or cannot be compared, and a replay repairs both', async () => {
  const { marker } = await deletedPost('damaged tables');
  for (const [text, code] of [
    [`update ${live}.users set name = 'changed by hand'`, 'ERASURE_UNSAFE'],
    [`alter table ${live}.lists drop column title`, 'ERASURE_BLOCKED'],
  ] as const) {
    await system.node.readSide!.database.query({ text });
    await expect(eraseNow()).rejects.toMatchObject({ code, message: expect.stringContaining('starling replay') });
    expect(await isInLog(marker)).toBe(true);
    await system.runOperation({ job: 'replay', arguments: { force: true } }, quiet);
  }
  await eraseNow();
  expect([await isOnDisk(marker), (await status()).warnings]).toEqual([false, []]);
});

test('a report that arrives during a run keeps its evidence until it is closed', async () => {
  const { id, marker } = await deletedPost('late report');
  const report = async () => expect(await ben.act('report', `postId: "${id}" author: "ada" reason: "Insult"`)).toBeUndefined();
  await expect(eraseNow(duringRun(report))).rejects.toMatchObject({ code: 'ERASURE_HELD' });
  const result = await eraseNow();
  expect(result.holds).toMatchObject([{ kind: 'open-report', handle: 'ada', postId: id }]);
  expect(describeErasure(result)).toContain(`  @ada, post or message ${id}: report ${result.holds[0]!.id} is open`);
  expect((await eraseNow({ graceMs: dayMs })).holds).toEqual(result.holds);
  expect(await isInLog(marker)).toBe(true);

  await system.runOperation({ job: 'close-report', arguments: { id: result.holds[0]!.id } }, quiet);
  expect([(await eraseNow()).holds, await isOnDisk(marker)]).toEqual([[], false]);
});

test('during a run, a backup waits, and a replay or a second run is refused', async () => {
  const [{ marker }, file, operation] = [await deletedPost('backup'), join(await tempDir('erase'), 'backup'), recordingOperation()];
  let backup: Promise<unknown> | undefined;
  await eraseNow(
    duringRun(async () => {
      backup = system.runOperation({ job: 'backup', arguments: { file } }, operation);
      await eventually(() => operation.phases.has('waiting for the running erasure'), 'the backup waits');
      for (const name of ['replay', 'rollback', 'erase'] as const)
        await expect(system.runOperation({ job: name, arguments: {} }, quiet)).rejects.toMatchObject({ code: 'REPLAY_RUNNING' });
      expect(await status()).toMatchObject({ warnings: [], erasure: { runningSince: expect.any(String) } });
    }),
  );
  await backup;
  expect([await isIn(file, marker), await isIn(file, 'Still here')]).toEqual([false, true]);
});

test('a run waits for a backup, and leaves no copy of the log if it is canceled', async () => {
  const [{ marker }, files, operation, canceling] = [
    await deletedPost('canceled'),
    await logFiles(),
    recordingOperation(),
    new AbortController(),
  ];
  const report = (progress: Progress) => (progress.phase === 'switching to the copy' ? canceling.abort() : operation.report(progress));
  const [running] = await withoutErasure(system.node, quiet, async () => {
    const started = eraseNow({ operation: { signal: canceling.signal, report } });
    await eventually(() => operation.phases.size > 0, 'the run has begun');
    expect([...operation.phases]).toEqual(['waiting for the running backup']);
    return [started];
  });
  await expect(running).rejects.toMatchObject({ name: 'AbortError' });
  expect([await isInLog(marker), await logFiles()]).toEqual([true, files]);
  expect((await status()).warnings).toEqual([expect.stringContaining('was interrupted')]);

  // The next run finishes the urgent request, whatever its own grace period.
  expect((await previewErasure(system.node, dayMs, quiet)).hasUnfinishedRun).toBe(true);
  await eraseNow({ graceMs: dayMs });
  expect(await isOnDisk(marker)).toBe(false);
});

test('the event feed stops serving an external id as soon as it is erased', async () => {
  const [[url], externalId] = [system.urls, markerFor('external id')];
  const readFeed = async () =>
    (await fetch(`${url}/events?types=user.deleted`, { headers: { authorization: `Bearer ${serverKey}` } })).json();
  await ensureUser(url, externalId, { handle: 'linked' });
  await system.runOperation({ job: 'delete-user', arguments: { handle: 'linked' } }, quiet);
  expect(await readFeed()).toMatchObject({ events: [{ externalId }] });
  await eraseNow();
  expect(await readFeed()).toMatchObject({ events: [{ externalId: null, redacted: true }] });
});

test('an operator can delete a post by the URL in an erasure request', async () => {
  const { id, url } = await ada.post('Please remove this');
  const remove = (target: string) => system.runOperation({ job: 'delete-post', arguments: { id: target } }, quiet);
  await expect(remove(url.replace('@ada', '@ben'))).rejects.toThrow('there is no post');
  expect(await remove(url)).toEqual({ id, author: 'ada' });
});

test('a run that has lost its lock does not switch to the copy', async () => {
  const [{ node }, { marker }, operation] = [system, await deletedPost('lost lock'), recordingOperation()];
  await system.caughtUp();
  const scope = await chooseScope(node, 0);
  async function assertLockHeld(): Promise<void> {
    if (operation.phases.has('switching to the copy')) throw new Error('the lock was lost');
  }
  await expect(replaceLog({ node, scope, plan: await planFor(node, scope, operation), operation, assertLockHeld })).rejects.toThrow(
    'the lock was lost',
  );
  expect(await isInLog(marker)).toBe(true);
});

test('a report that arrives just before the switch to the copy cancels it', async () => {
  const { id, marker } = await deletedPost('last-moment report');
  const editions = system.node.log.editions!;
  const begin = vi.spyOn(editions, 'begin').mockImplementationOnce(async () => {
    const draft = await editions.begin();
    return {
      ...draft,
      async activate(confirm) {
        expect(await ben.act('report', `postId: "${id}" author: "ada" reason: "Insult"`)).toBeUndefined();
        return draft.activate(confirm);
      },
    };
  });
  onTestFinished(() => begin.mockRestore());
  await expect(eraseNow()).rejects.toMatchObject({ code: 'ERASURE_HELD' });
  expect(await isInLog(marker)).toBe(true);
});
