import { expect, onTestFinished, test } from 'vitest';
import { register } from '../support/graphql-client.ts';
import { download, postImages, upload } from '../support/images.ts';
import { isRunning } from '../support/postgres-of.ts';
import { endOrphans, launchStarling, runStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const small = ['--gateways', '1', '--actors', '1', '--projections', '1', '--port', '0', '--nats-port', '0'];

async function startCluster(directory: string) {
  const { child, output, ended } = launchStarling(['cluster', '--data', directory, ...small], {
    NATS_URL: 'nats://127.0.0.1:1',
    STARLING_LOG: 'eventstoredb',
  });
  const pidsOf = () =>
    Object.fromEntries([...output().matchAll(/^([\w-]+) runs with pid (\d+)$/gm)].map(([, name, pid]) => [name!, Number(pid)]));
  onTestFinished(() => {
    child.kill('SIGKILL');
    for (const pid of Object.values(pidsOf())) {
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // The process has already exited.
      }
    }
  });
  await eventually(() => output().includes('Ctrl-C stops it.'), 'the cluster is ready', 60_000);
  expect(output()).toContain('ignoring settings that "starling cluster" does not use: STARLING_LOG, NATS_URL');
  const pids = pidsOf();
  expect(Object.keys(pids).toSorted()).toEqual(['actors-1', 'gateway-1', 'nats-1', 'nats-2', 'nats-3', 'postgresql', 'projections-1']);
  return { child, output, ended, pids };
}

async function runningOf(pids: Readonly<Record<string, number>>): Promise<string[]> {
  const found = await Promise.all(Object.entries(pids).map(async ([name, pid]) => ((await isRunning(pid)) ? [name] : [])));
  return found.flat();
}

test('stops all child processes on Ctrl-C, immediately on a second Ctrl-C, and at the next start after kill -9', async () => {
  const directory = await tempDir('cluster');
  onTestFinished(() => endOrphans(directory));
  const first = await startCluster(directory);
  process.kill(first.pids['actors-1']!, 'SIGSTOP');
  first.child.kill('SIGINT');
  await eventually(() => first.output().includes('The cluster is stopping'), 'it stops');
  await eventually(
    () => {
      first.child.kill('SIGINT');
      return first.output().includes('forced to stop');
    },
    'the second signal forces an exit',
    10_000,
    200,
  );
  expect(await first.ended).toBe(130);
  // PostgreSQL keeps running, and the next start adopts it.
  await eventually(async () => (await runningOf(first.pids)).every((name) => name === 'postgresql'), 'the processes are gone');

  const second = await startCluster(directory);
  second.child.kill('SIGKILL');
  await second.ended;

  const third = await startCluster(directory);
  expect(await runningOf(second.pids)).toEqual([]);
  third.child.kill('SIGINT');
  expect(await third.ended, third.output()).toBe(0);
  expect(await runningOf(third.pids)).toEqual([]);
});

test('runs with a single NATS server, shares images between gateways, and rejects a change to three servers', async () => {
  const directory = await tempDir('cluster');
  const { child, output, ended } = launchStarling(['cluster', '--data', directory, '--nats-servers', '1', ...small.with(1, '2')]);
  onTestFinished(() => endOrphans(directory));
  onTestFinished(async () => void (child.kill('SIGINT') && (await ended)));
  await eventually(() => output().includes('Ctrl-C stops it.'), 'the cluster is ready', 60_000);
  expect(output()).not.toContain('nats-2');
  const [, one = '', other = ''] = /Gateways +(\S+) +(\S+)/.exec(output())!;
  const { token } = await register(one, 'ada');
  const { post } = await postImages(other, token, [{ id: (await upload(one, token)).id }]);
  expect((await download(post.media[0].url)).status).toBe(200);
  child.kill('SIGINT');
  expect(await ended, output()).toBe(0);

  const three = await runStarling(['cluster', '--data', directory, '--nats-servers', '3', ...small]);
  expect(three.exitCode).toBe(2);
  expect(three.output).toContain(`--nats-servers: the cluster in ${directory} was created with 1, which cannot be changed`);
});
