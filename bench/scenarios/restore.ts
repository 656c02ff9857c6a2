import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { eventually } from '../../test/support/wait-for.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { expected, searchPosts } from '../documents.ts';
import { atMost, interleave, median, ratioResult, type Result, type Round } from '../harness.ts';
import { readProcess } from '../processes.ts';
import { startNode, startProgram } from '../program.ts';
import { figure } from '../table.ts';
import type { Testbed, UserSession } from '../testbed.ts';

const stepWithinMs = 3 * 60_000;

interface Cost {
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly usedSnapshot: boolean;
}

/** Compares `starling restore` and the first start from backups with and without a snapshot of the read models. */
export async function measureRestore(testbed: Testbed): Promise<readonly Result[]> {
  const system = await testbed.loaded();
  const [session] = await system.call('openSessions', { usersMax: 1 });
  testbed.progress('restore: creating backups');
  const [withSnapshot, logOnly] = [join(testbed.folder, 'snapshot.tar.gz'), join(testbed.folder, 'log-only.tar.gz')];
  await runCommand(testbed, 'backup', withSnapshot, '--data', system.directory);
  await runCommand(testbed, 'backup', logOnly, '--data', system.directory, '--without-read-models');
  const rounds = await interleave(
    testbed.sizes.setupRounds,
    () => restore(testbed, logOnly, session!),
    () => restore(testbed, withSnapshot, session!),
  );
  if (rounds.some(({ subject }) => !subject.usedSnapshot)) throw new Error('the restored node ignored the snapshot');
  const commits = await system.call('eventCount', undefined);
  const secondsOf = (side: keyof Round) => figure(median(rounds.map((round) => round[side].seconds)));
  return [
    ratioResult(
      {
        scenario: 'restore',
        title: 'restore and first start with a snapshot vs. without, CPU',
        target: atMost(0.3),
        unit: 's',
        baselineDescription: 'the same from a backup without read models, which uses the bulk loader',
        notes: [`${commits.toLocaleString('en-US')} commits; ready after ${secondsOf('subject')} s vs. ${secondsOf('baseline')} s`],
      },
      rounds.map(({ baseline, subject }) => ({ baseline: baseline.cpuSeconds, subject: subject.cpuSeconds })),
    ),
  ];
}

async function restore(testbed: Testbed, backup: string, session: UserSession): Promise<Cost> {
  testbed.progress(`restore: ${basename(backup)}`);
  const directory = join(testbed.folder, 'restored');
  const startedAt = performance.now();
  const unpacking = await runCommand(testbed, 'restore', backup, '--data', directory);
  const node = await startNode(directory, `${directory}.log`, ['--cores', '1', '--log-level', 'info']);
  try {
    await eventually(() => !node.isRunning() || isReady(node.url, session), 'the restored node is ready', stepWithinMs, 100).catch(
      (cause: unknown) => {
        throw new Error(`the restored node did not become ready:\n${node.output()}`, { cause });
      },
    );
    if (!node.isRunning()) throw new Error(`the restored node exited: ${node.output()}`);
    return {
      seconds: (performance.now() - startedAt) / 1_000,
      cpuSeconds: unpacking + cpuSecondsOf(node.pid),
      usedSnapshot: node.output().includes('"source":"snapshot"'),
    };
  } finally {
    await node.stop();
    await rm(directory, { recursive: true });
  }
}

/** `/readyz` does not wait for the search index, but a search fails until the index has caught up. */
async function isReady(url: string, { token }: UserSession): Promise<boolean> {
  if (!(await fetch(`${url}/readyz`)).ok) return false;
  const headers = { 'content-type': 'application/json', authorization: `Bearer ${token}` };
  const response = await fetch(`${url}/graphql`, { method: 'POST', headers, body: searchPosts('coffee') });
  return (await response.text()).includes(expected.searchPosts);
}

/** Returns the command's CPU time in seconds. */
async function runCommand({ folder }: Testbed, ...args: readonly string[]): Promise<number> {
  const read = () => readProcess(process.pid)!.exitedChildrenCpuSeconds;
  const before = read();
  await startProgram(args, join(folder, 'command.log')).succeeds(stepWithinMs);
  return read() - before;
}
