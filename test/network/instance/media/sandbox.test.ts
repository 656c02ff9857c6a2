import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { findFfmpeg, type Ffmpeg } from '../../../../src/media/clips/find-ffmpeg.ts';
import { probe } from '../../../../src/media/clips/probe.ts';
import { runConfined, type Confinement } from '../../../../src/media/clips/run-confined.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { ffmpeg, ffmpegMissing, generateClip, tone } from '../../../support/clips.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { createTempDir } from '../../../support/temp-dir.ts';
import { openEnvironment } from '../../../../src/events/lmdb/environment.ts';

const perl = '/usr/bin/perl';
const missing = ffmpegMissing || ((process.platform !== 'linux' || !existsSync(perl)) && 'needs Linux and Perl');

let folder: Awaited<ReturnType<typeof createTempDir>>;
let installation: Ffmpeg;
let input: string, canary: string;
beforeAll(async () => {
  if (missing) return;
  folder = await createTempDir('sandbox');
  installation = (await findFfmpeg([ffmpeg], systemClock)) as Ffmpeg;
  [input, canary] = [join(folder.path, 'input.wav'), join(folder.path, 'canary.wav')];
  const sound = await generateClip('wav', tone());
  await Promise.all([input, canary].map((path) => writeFile(path, sound)));
});
afterAll(() => folder?.remove());
beforeEach(({ skip }) => (missing ? skip(missing) : undefined));

const run = (command: string[], more: Partial<Confinement> = {}) =>
  runConfined(command, { ...installation, read: [input], write: [], clock: systemClock, timeoutMs: limits.clipProbeMs, ...more });

test('ffmpeg can read its input, but cannot read, change or create another file', async ({ skip }) => {
  const abi = await run([perl, '-e', 'print syscall(444, 0, 0, 1)'], { sandbox: 'none' });
  skip(Number(abi.stdout) < 1, 'needs a kernel with Landlock');
  const before = await readFile(canary);
  expect((await run([installation.ffprobe, input])).status).toBe(0);
  expect((await run([installation.ffprobe, canary])).stderr).toContain('Permission denied');
  for (const output of [canary, join(folder.path, 'new.wav')])
    expect((await run([installation.ffmpeg, '-y', '-i', input, output])).stderr).toContain('Permission denied');
  expect((await readFile(canary)).equals(before)).toBe(true);
});

test('a confined program cannot create a socket, start a process or send a signal', async () => {
  const script = 'print join " ", map { $_ ? "yes" : "no" } scalar socket(my $s, 2, 1, 0), system("/bin/true") == 0, kill(0, $$)';
  expect((await run([perl, '-e', script], { sandbox: 'none' })).stdout).toBe('yes yes yes');
  expect((await run([perl, '-e', script], { sandbox: 'seccomp' })).stdout).toBe('no no no');
});

test('a confined program does not inherit the open event log', async () => {
  const environment = openEnvironment(join(folder.path, 'log.mdb'));
  onTestFinished(() => environment.close());
  const listFiles = ['/bin/ls', '-l', '/proc/self/fd/'];
  expect((await run(listFiles, { sandbox: 'none' })).stdout).toContain('log.mdb');
  expect(await run(listFiles, { sandbox: 'seccomp' })).toMatchObject({ status: 0, stdout: expect.not.stringContaining('log.mdb') });
});

test('even without a sandbox, a playlist cannot refer to another file', async () => {
  const playlist = join(folder.path, 'playlist');
  await writeFile(playlist, 'ffconcat version 1.0\nfile canary.wav\n');
  expect((await run([installation.ffprobe, playlist], { sandbox: 'none' })).stderr).toContain('pcm_s16le');
  await expect(
    probe({ installation: { ...installation, sandbox: 'none' }, clock: systemClock, memoryBytes: Infinity }, playlist),
  ).rejects.toThrow('not supported');
});

test('a confined program has no environment, a low priority, and limits on memory and file size', async () => {
  const outputOf = async (...command: string[]) => (await run(command, { sandbox: 'seccomp' })).stdout;
  expect(await outputOf('/usr/bin/env')).toBe('');
  expect(Number(await outputOf('/usr/bin/nice'))).toBeGreaterThanOrEqual(10);
  expect(await outputOf('/bin/cat', '/proc/self/limits')).toMatch(
    new RegExp(`file size +${limits.clipStoredBytesMax} .*\nMax data size +${limits.transcodeMemoryBytesMax} `),
  );
});

test('a confined program is killed when it has used its CPU time', async () => {
  const budget = { cpuSeconds: 1, outputBytes: 0 };
  expect((await run([perl, '-e', '1 while 1'], { sandbox: 'seccomp', budget })).status).toMatch(/SIGKILL|SIGXCPU/);
});

test('a confined program is killed at its timeout', async () => {
  const clock = createManualClock();
  const running = run([perl, '-e', 'sleep'], { sandbox: 'seccomp', clock });
  await clock.advance(limits.clipProbeMs);
  expect((await running).status).toBe('timeout');
});
