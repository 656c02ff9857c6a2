import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { gql } from '../support/graphql-client.ts';
import { tempDir } from '../support/temp-dir.ts';

async function openClub(data: string) {
  const child = spawn(process.execPath, ['examples/chess-club/main.ts', data, '0'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'exit');
  const close = async () => {
    child.kill();
    await ended;
  };
  onTestFinished(close);
  const url = /(http:.*)\/graphql/.exec(String(await Promise.race([once(child.stdout, 'data'), ended])))![1]!;
  return {
    close,
    join: async (name: string) => (await gql(url, `mutation { join(name: "${name}") }`)).join,
    members: async () => (await gql(url, '{ members { name } }')).members,
  };
}

test('the chess club example runs on the engine and rebuilds its table from the log', async () => {
  const data = await tempDir('club');
  const both = [{ name: 'judit' }, { name: 'vera' }];
  const club = await openClub(data);
  expect([await club.join('judit'), await club.join('vera'), await club.join('Judit')]).toEqual(['welcome', 'welcome', 'already-a-member']);
  await expect.poll(club.members).toEqual(both);
  await club.close();

  await rm(join(data, 'postgres'), { recursive: true });
  const again = await openClub(data);
  expect(await again.join('vera')).toBe('already-a-member');
  await expect.poll(again.members).toEqual(both);
});

test('the chess club example compiles without src/network', async () => {
  const { stdout } = await promisify(execFile)('node_modules/.bin/tsc', ['-p', 'examples/chess-club', '--listFiles']);
  expect(stdout).toContain('src/gateway/http/server.ts');
  expect(stdout).not.toContain('src/network/');
});
