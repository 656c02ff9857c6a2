import { existsSync } from 'node:fs';
import { rm, stat, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { runScripted, startStarling } from '../support/starling-process.ts';

test('a truncated, empty or vanished log is named, no new one is created, and PostgreSQL is stopped', async () => {
  const data = await freshData('unopenable');
  await (await startStarling({ dataDirectory: data })).stop();
  const path = join(data, 'log/log.mdb');
  async function expectFailure(words: string[], problem: string): Promise<void> {
    const { exitCode, results, messages } = await runScripted([...words, '--data', data]);
    const subject = words[0] === 'verify' ? 'the event log is damaged' : path;
    for (const text of [subject, problem, 'starling log repair']) expect(results + messages).toContain(text);
    expect(exitCode).toBe(1);
    expect(existsSync(join(data, 'postgres/cluster/postmaster.pid'))).toBe(false);
  }
  const start = ['start', '--port', '0'];

  await truncate(path, (await stat(path)).size - 20 * 1024);
  for (const words of [start, ['verify']]) await expectFailure(words, 'is truncated');
  await truncate(path);
  await expectFailure(start, 'is empty');
  expect((await stat(path)).size).toBe(0);
  await rm(join(data, 'log'), { recursive: true });
  await expectFailure(start, 'is missing');
  expect(existsSync(join(data, 'log'))).toBe(false);
});
