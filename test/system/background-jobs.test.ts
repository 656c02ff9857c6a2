import { lstat, readdir, readFile, readlink, stat, writeFile } from 'node:fs/promises';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { logFolder } from '../../src/platform/disk/data-directory.ts';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { parsePosition } from '../../src/events/position.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { eventTypes } from '../../src/network/events.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startWriter } from '../support/erasure/writer.ts';
import { findMarkers, markerFor } from '../support/find-markers.ts';
import { gql } from '../support/graphql-client.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { isRunning } from '../support/postgres-of.ts';
import { postRun, readTotal, writeRunsExtension } from '../support/runs-extension.ts';
import { endOrphans, launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { userClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';

async function loaderOf(pid: number): Promise<number | undefined> {
  for (const child of (await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8')).match(/\d+/g) ?? [])
    if ((await readFile(`/proc/${child}/cmdline`, 'utf8').catch(() => '')).includes('background.js')) return Number(child);
  return undefined;
}

/** Field 41 of /proc/PID/stat is the scheduling policy, and 5 is SCHED_IDLE. */
const hasIdlePolicy = async (pid: number) => (await readFile(`/proc/${pid}/stat`, 'utf8')).split(') ')[1]!.split(' ')[38] === '5';

/** Returns the inode of the LMDB file that a process reads. A child also inherits the descriptor through which LMDB writes. */
async function openLogOf(pid: number): Promise<number | undefined> {
  for (const fd of await readdir(`/proc/${pid}/fd`)) {
    const link = `/proc/${pid}/fd/${fd}`;
    const isWritable = ((await lstat(link).catch(() => undefined))?.mode ?? 0) & 0o200;
    if (!isWritable && (await readlink(link).catch(() => '')).endsWith('/log.mdb')) return (await stat(link).catch(() => undefined))?.ino;
  }
  return undefined;
}

/** Makes the log large enough to be replayed in a separate process. */
async function importFollows(data: string): Promise<void> {
  const file = join(await tempDir('follows'), 'follows.tsv');
  const follows = Array.from({ length: 101 ** 2 }, (_, at) => `a${at % 101}\tb${Math.floor(at / 101)}\n`);
  await writeFile(file, follows.join(''));
  const { exitCode, output } = await runStarling(['import', '--follows', file, '--data', data], { timeoutMs: 120_000 });
  expect(exitCode, output).toBe(0);
}

test(
  'on a busy site, replays, erasures and backups run in a low-priority process that exits with its job or node',
  { timeout: 600_000 },
  async ({ skip }) => {
    skip(process.platform !== 'linux', 'needs /proc to find the process');
    const data = await livedInData('background-jobs');
    const extension = await writeRunsExtension();
    const node = await startStarling({ dataDirectory: data, args: ['--extension', extension] });
    onTestFinished(() => node.kill().then(() => endOrphans(data)));
    // A replay must use the module that the node has loaded.
    await writeFile(extension, 'throw new Error("replaced by a deployment")');
    await importFollows(data);
    const token = await tokenOf(node.url, 'ada');
    const post = () => gql(node.url, 'mutation { createPost(input: { text: "meanwhile" }) { post { id } } }', {}, token);
    const home = () => gql(node.url, '{ homeTimeline(first: 1) { edges { node { id } } } }', {}, token);

    // Gateways report their activity once a second.
    const servedUntil = performance.now() + 3_000;
    await eventually(async () => (await home(), performance.now() > servedUntil), 'the node counts as busy', 30_000, 100);

    async function begin(...args: string[]) {
      await home();
      const command = launchStarling([...args, '--data', data]);
      let loader: number | undefined;
      await eventually(async () => (await home(), (loader = await loaderOf(node.pid))), 'the process has started', 60_000, 10);
      await eventually(
        async () => getPriority(loader) >= 10 && (await hasIdlePolicy(loader!)),
        'the process has lowered its priority',
        60_000,
        5,
      );
      return { ...command, loader: loader! };
    }
    const waitForExit = (pid: number) => eventually(async () => !(await isRunning(pid)), 'the process has ended', 30_000);

    const killed = await begin('replay');
    process.kill(killed.loader, 'SIGKILL');
    expect(await killed.ended).toBe(1);
    expect(killed.output()).toContain('the process that loads the rows exited unexpectedly (SIGKILL): run the command again');

    const cancelled = await begin('replay');
    cancelled.child.kill('SIGINT');
    await waitForExit(cancelled.loader);
    await eventually(async () => !(await (await fetch(`${node.url}/metrics`)).text()).includes('are="total"'), 'the job has ended', 30_000);

    const completed = await begin('replay');
    const { createPost } = await post();
    expect(await completed.ended, completed.output()).toBe(0);
    expect(completed.output()).toMatch(/network: the rows are equal, swapped[\s\S]*statistics: the rows are equal, swapped/);
    expect(completed.output()).toContain('extension: the rows are equal, swapped');
    expect(await isRunning(completed.loader)).toBe(false);
    expect((await home()).homeTimeline.edges).toEqual([{ node: createPost.post }]);

    const marker = markerFor('erased in the background');
    const ada = userClient(node.url, 'ada', token);
    expect(await ada.act('deletePost', `id: "${(await ada.post(marker)).id}"`)).toBeUndefined();
    const run = await postRun(node.url, token, 5);
    const writer = await startWriter('writer', () => node.url);
    onTestFinished(writer.abandon);

    const failedErasure = await begin('erase', '--grace', '0');
    process.kill(failedErasure.loader, 'SIGKILL');
    expect(await failedErasure.ended).toBe(1);
    expect(failedErasure.output()).toContain('exited unexpectedly (SIGKILL)');
    expect(await findMarkers([data], [marker])).toHaveProperty(marker);

    const oldFile = await openLogOf(node.pid);
    const erasure = await begin('erase', '--grace', '0');
    const loadedFile = await eventually(() => openLogOf(erasure.loader), 'the process has opened a log', 120_000);
    expect(await erasure.ended, erasure.output()).toBe(0);
    // Rows that were loaded from the original log would prove nothing about the copy.
    expect(loadedFile).not.toBe(oldFile);
    expect(await openLogOf(node.pid)).toBe(loadedFile);
    await writer.finish();
    expect(await findMarkers([data], [marker])).toEqual({});
    expect(await readTotal(node.url, run)).toBe(5);

    const [archive, restored] = [join(await tempDir('backup'), 'backup.tar.gz'), join(await tempDir('restored'), 'data')];
    const { position } = (await gql(node.url, 'mutation { createPost(input: { text: "last" }) { position } }', {}, token)).createPost;
    const backup = launchStarling(['backup', archive, '--data', data]);
    const steps = new Set<number | undefined>([undefined]);
    await eventually(async () => steps.add(await loaderOf(node.pid)).size > 3, 'one process each copies, checks and packs', 60_000, 5);
    expect(await backup.ended, backup.output()).toBe(0);
    const allSnapshots = 'snapshots of these read models: network, statistics, search, extension.';
    expect(backup.output()).toContain(allSnapshots);
    expect(node.output()).not.toContain('could not save the read models');
    expect((await runStarling(['restore', archive, '--data', restored])).exitCode).toBe(0);
    const copy = await openLmdbLog({
      eventTypes,
      directory: join(restored, logFolder),
      readOnly: true,
      random: systemRandom,
      logger: silentLogger,
    });
    onTestFinished(() => copy.close());
    expect(copy.commitCount).toBeGreaterThanOrEqual(parsePosition(position)!.commit);

    // The first process saves the read models. If it fails, the node takes over.
    const rescued = await begin('backup', archive, '--force');
    process.kill(rescued.loader, 'SIGKILL');
    expect(await rescued.ended, rescued.output()).toBe(0);
    expect(rescued.output()).toContain(allSnapshots);
    expect(node.output()).toContain('the process that saves the read models exited unexpectedly (SIGKILL)');

    const orphaned = await begin('replay');
    await node.kill();
    await waitForExit(orphaned.loader);
    expect(await orphaned.ended).toBe(1);
  },
);
