import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { bufferedFileBytesMax } from '../../src/media/store/media-store.ts';
import { ffmpeg, ffmpegMissing, generateClip, slowClip } from '../support/clips.ts';
import { freshData } from '../support/fresh-data.ts';
import { register } from '../support/graphql-client.ts';
import { download, formOf, postImages, upload } from '../support/images.ts';
import { s3Missing, startS3Server } from '../support/s3-server.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

beforeEach(({ skip }) => (ffmpegMissing ? skip(ffmpegMissing) : undefined));

async function start(env: Record<string, string>) {
  const data = await freshData('clips');
  const node = await startStarling({ dataDirectory: data, env: { STARLING_FFMPEG: ffmpeg, ...env } });
  onTestFinished(() => node.kill().then(() => endOrphans(data)));
  return { data, node, token: (await register(node.url, 'ada')).token };
}

async function commandsThatMention(text: string): Promise<string[]> {
  const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name));
  const commands = await Promise.all(pids.map((pid) => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')));
  return commands.filter((command) => command.includes(text));
}

test.each([
  ['kill', '1'],
  ['kill', '4'],
  ['stop', '1'],
] as const)('%s during transcoding leaves no process or file (%s cores)', async (end, cores) => {
  const { data, node, token } = await start({ STARLING_CORES: cores });
  const incoming = join(data, 'media/incoming');
  const request = { method: 'POST', headers: { authorization: `Bearer ${token}` }, body: formOf(await slowClip()) };
  expect((await download(`${node.url}/media?wait=false`, request)).status).toBe(202);
  await eventually(async () => (await commandsThatMention(incoming)).some((command) => /^[^\0]*ffmpeg/.test(command)), 'ffmpeg runs');
  await node[end]();
  // Both are polled, because the watchdog has no command line for a moment while it becomes `rm`.
  const remains = async () => [...(await commandsThatMention(incoming)), ...(await readdir(incoming))];
  await expect.poll(remains, { timeout: 10_000 }).toEqual([]);
});

test('a video in S3 is served in ranges, verified, backed up and restored', async ({ skip }) => {
  skip(s3Missing !== undefined, s3Missing);
  const s3 = await startS3Server();
  onTestFinished(() => s3.remove());
  const env = { STARLING_MEDIA: await s3.createBucket() };
  const { data, node, token } = await start(env);
  const noise = await generateClip('mp4', '-f lavfi -i color=gray:s=640x480:d=14:r=5,noise=alls=100:allf=t -c:v mpeg4 -q:v 10');
  const { id, playback } = await upload(node.url, token, formOf(noise));
  await postImages(node.url, token, [{ id }]);
  const { bytes } = await download(playback!.url);
  expect(bytes.length).toBeGreaterThan(bufferedFileBytesMax);
  for (const [range, from, to] of [
    ['0-1', 0, 2],
    ['5000000-', 5_000_000],
    ['-9', -9],
  ] as const) {
    const part = await download(playback!.url, { headers: { range: `bytes=${range}` } });
    expect([part.status, part.headers['content-type'], part.bytes.equals(bytes.subarray(from, to))]).toEqual([206, 'video/mp4', true]);
  }

  const folder = await tempDir('restored');
  const backup = join(folder, 'backup.tar.gz');
  expect(await runStarling(['verify', '--media', '--data', data], { env })).toMatchObject({
    exitCode: 0,
    output: expect.stringContaining('2 files compared'),
  });
  expect(await runStarling(['backup', backup, '--data', data], { env })).toMatchObject({ exitCode: 0 });
  expect(await runStarling(['restore', backup, '--data', join(folder, 'data')])).toMatchObject({ exitCode: 0 });
  expect((await readFile(join(folder, `data/media/files/${id.slice(0, 2)}/${id}.original`))).equals(bytes)).toBe(true);
});
