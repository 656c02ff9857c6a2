import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { limitMemory, type MemoryLimit } from '../../lab/memory-limit.ts';
import { formOf, upload } from '../../test/support/images.ts';
import { eventually } from '../../test/support/wait-for.ts';
import { untilIdle } from '../busy-day/network.ts';
import { atMost, spreadOf, type Result } from '../harness.ts';
import { generatePhoto } from '../photo.ts';
import { startNode, startProgram } from '../program.ts';
import { generateSmallSite, members } from '../small-site/history.ts';
import { logIn, type Member } from '../small-site/members.ts';
import type { Testbed } from '../testbed.ts';
import { waitForBackup } from '../../test/support/continuous-backup.ts';

const limitBytes = 512e6;
const stepWithinMs = 20 * 60_000;
const concurrentVisits = 4;
const visitEveryMs = 5_000;

/** Runs a small site with a continuous backup, its PostgreSQL and the operator's commands under one memory limit. It fails if the kernel kills any of them. */
export async function* measureSmallSite(testbed: Pick<Testbed, 'folder' | 'progress' | 'sizes'>): AsyncGenerator<Result> {
  const data = join(testbed.folder, 'small-site');
  const { years, visitors } = testbed.sizes.smallSite;
  const { commits } = await generateSmallSite(data, years);
  const photo = await generatePhoto({ width: 4_000, height: 3_000 });
  const limit = limitMemory(limitBytes);

  async function step(name: string, work: () => Promise<unknown>, targetMb = limitBytes / 1e6): Promise<Result> {
    testbed.progress(`small site: ${name}`);
    const startedAt = performance.now();
    const peakMb = await peakDuring(limit, work);
    const seconds = Math.round((performance.now() - startedAt) / 1_000);
    const notes = [`${seconds} s; ${members} members and ${commits.toLocaleString('en-US')} commits, under a limit of 512 MB`];
    return {
      scenario: 'small-site',
      title: `small site, memory: ${name}`,
      measured: spreadOf([peakMb]),
      unit: 'MB',
      target: atMost(targetMb),
      notes,
    };
  }

  const node = await startNode(data, `${data}.log`, ['--backup-to', `${data}-continuous`], limit);
  try {
    yield step('first start', async () => {
      await eventually(async () => !node.isRunning() || (await fetch(`${node.url}/readyz`)).ok, 'the site is ready', stepWithinMs, 500);
      await untilIdle(node);
    });
    const everyone: Member[] = [];
    async function browse(): Promise<void> {
      const waiting = Array.from({ length: visitors }, (_, rank) => rank);
      const visitAll = async () => {
        for (let rank = waiting.pop(); rank !== undefined; rank = waiting.pop())
          await (everyone[rank] ??= await logIn(node.url, rank)).visit();
      };
      await Promise.all(Array.from({ length: concurrentVisits }, visitAll));
    }
    yield step('browsing with apps', browse, 300);
    yield step('upload of 12 megapixels', async () => {
      const { error } = await upload(node.url, everyone[0]!.token, formOf(photo));
      if (error) throw new Error(`the upload was rejected: ${error.message}`);
    });
    /** A member keeps the site in use, so that the job runs as it does by day. */
    async function runOperation(...args: string[]): Promise<void> {
      await everyone[0]!.visit();
      const command = startProgram([...args, '--data', data], `${data}-${args[0]}.log`, {}, limit);
      const visits = async () => {
        for (let rank = 0; command.isRunning(); rank++) await Promise.all([everyone[rank % visitors]!.visit(), sleep(visitEveryMs)]);
      };
      await Promise.all([command.succeeds(stepWithinMs), visits()]);
    }
    yield step('backup', () => runOperation('backup', `${data}.tar.gz`));
    yield step('replay', () => runOperation('replay'));
    const erasureBeganAt = Date.now();
    yield step('erasure', () => runOperation('erase', '--grace', '0'));
    yield step('renewal of the continuous backup', () =>
      waitForBackup(data, ({ fullBackupAt }) => Date.parse(fullBackupAt ?? '') > erasureBeganAt),
    );
    yield step('browsing after the jobs', browse, 300);
  } finally {
    await node.stop();
    limit.remove();
  }
}

/** The most memory that the kernel could not have reclaimed, in MB. */
async function peakDuring(limit: MemoryLimit, work: () => Promise<unknown>): Promise<number> {
  let peakBytes = 0;
  const sample = () => {
    const { anonymousBytes, sharedBytes } = limit.read();
    peakBytes = Math.max(peakBytes, anonymousBytes + sharedBytes);
  };
  const sampling = setInterval(sample, 20);
  const outcome = await work().then(
    () => undefined,
    (cause: unknown) => ({ cause }),
  );
  clearInterval(sampling);
  if (limit.read().oomKills > 0) throw new Error('the kernel killed a process that exceeded the memory limit', outcome);
  if (outcome) throw outcome.cause;
  return peakBytes / 1e6;
}
