import { execFileSync, spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { endWithRunner } from '../support/end-with-runner.ts';
import { gql } from '../support/graphql-client.ts';
import { createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

// Traces system calls to check that a post is written to the journal and synced before its response is sent. A black-box test could only
// check this by cutting the power.

const posts = 24;

test.skipIf(!canTrace())('syncs a post to disk before sending its response (needs strace that may attach)', async ({ onTestFinished }) => {
  const folder = await tempDir('sync');
  const node = await startStarling({ dataDirectory: await createLivedInData(join(folder, 'data')) });
  onTestFinished(async () => void (await node.stop()));
  const token = await tokenOf(node.url, 'ada');

  const trace = join(folder, 'trace.txt');
  const calls = 'write,writev,sendto,sendmsg,pwrite64,pwritev,fsync,fdatasync';
  const strace = spawn('strace', ['-f', '-y', '-s', '65536', '-e', `trace=${calls}`, '-p', String(node.pid), '-o', trace], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  endWithRunner(strace);
  let straceOutput = '';
  strace.stderr.setEncoding('utf8').on('data', (text: string) => (straceOutput += text));
  await eventually(() => straceOutput.includes('attached'), 'strace is attached');
  const query = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { commandId position } }';
  const create = (number: number) => gql(node.url, query, { input: { text: `text-${number}.`, commandId: `reply-${number}.` } }, token);
  // First one at a time, then concurrently, so that several posts share a sync.
  for (let number = 0; number < posts / 2; number += 1) await create(number);
  await Promise.all(Array.from({ length: posts / 2 }, (_, index) => create(posts / 2 + index)));
  const ended = new Promise((resolve) => strace.once('exit', resolve));
  strace.kill('SIGINT');
  await ended;

  const lines = (await readFile(trace, 'utf8')).split('\n');
  const toJournal = (line: string) => /^\d+ +(?:pwrite64|pwritev|writev|write)\(\d+<[^>]*\/log\/journal>/.test(line);
  const finished = finishedAt(lines);
  for (let number = 0; number < posts; number += 1) {
    const first = (from: number, condition: (line: string) => boolean) =>
      lines.findIndex((line, index) => index >= from && condition(line));
    const written = first(0, (line) => toJournal(line) && line.includes(`text-${number}.`));
    const sync = first(written, (line) => /^\d+ +f(?:data)?sync\(\d+<[^>]*\/log\/journal>/.test(line));
    const reply = first(0, (line) => /\((\d+)<(?:socket|TCP)/.test(line) && line.includes(`reply-${number}.`));
    const seen = `post ${number}: written ${written}, sync ${sync} to ${finished[sync]}, reply ${reply}`;
    expect(Math.min(written, sync, reply), seen).toBeGreaterThanOrEqual(0);
    expect(finished[written], seen).toBeLessThanOrEqual(sync);
    expect(finished[sync], seen).toBeLessThanOrEqual(reply);
  }
});

/** Maps each line that starts a call to the line on which it returned. They differ if another thread interrupted the call. */
function finishedAt(lines: readonly string[]): readonly number[] {
  const open = new Map<string, number>();
  const finished = lines.map((_, index) => index);
  for (const [index, line] of lines.entries()) {
    const thread = /^\d+/.exec(line)?.[0] ?? '';
    if (line.includes('<unfinished ...>')) {
      open.set(thread, index);
      finished[index] = Number.POSITIVE_INFINITY;
    } else if (/^\d+ +<\.\.\. \w+ resumed>/.test(line)) finished[open.get(thread) ?? index] = index;
  }
  return finished;
}

function canTrace(): boolean {
  try {
    execFileSync('strace', ['-o', '/dev/null', '-e', 'trace=none', 'true'], { stdio: 'ignore', timeout: 10_000 });
    return true;
  } catch {
    return false;
  }
}
