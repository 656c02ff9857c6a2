import { readFile, readdir, stat } from 'node:fs/promises';
import { download, formOf, postImages, upload } from '../../test/support/images.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { expected, homeTimeline } from '../documents.ts';
import { atLeast, atMost, spreadOf, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { cpuMicrosOf, measureSides, type Work } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';
import { generatePhoto } from '../photo.ts';

const scenario = 'pictures';
const assets = new URL('../../dist/web/assets/', import.meta.url);
const kB = (bytes: number) => `${Math.round(bytes / 1_000).toLocaleString('en-US')} kB`;

/** Uploads the photo. */
type Send = () => Promise<{ readonly id: string; readonly token: string }>;

/** Measures the cost of processing a photo, the effect of uploads on reads, and the cost of serving an image. */
export async function* measureImages(testbed: Testbed): AsyncGenerator<Result> {
  const url = `http://127.0.0.1:${(await testbed.loaded()).port}`;
  const tokens = await testbed.tokens();
  const photo = await generatePhoto(testbed.sizes.photo);
  let sent = 0;
  const send: Send = async () => {
    // Rotate through users, because each has a limit on unused uploads.
    const token = tokens[sent++ % tokens.length]!;
    const { id, error } = await upload(url, token, formOf(photo));
    if (error) throw new Error(`an upload was rejected: ${error.message}`);
    return { id, token };
  };
  // This also starts the decoder.
  const { id, token } = await send();
  const { post } = await postImages(url, token, [{ id }]);
  yield measureServing(testbed, post.media[0].previewUrl);
  yield measurePages(testbed, send);
  // Measured last, after PostgreSQL has finished its background work from the import.
  yield* await measurePhoto(testbed, send, photo.length);
}

async function measurePhoto(testbed: Testbed, send: Send, bytes: number): Promise<Result[]> {
  testbed.progress('pictures: one photo at a time');
  const { pid } = await testbed.loaded();
  const { schedule, photo } = testbed.sizes;
  const seconds: number[] = [];
  while (seconds.length < schedule.rounds) {
    const before = cpuSecondsOf(pid);
    await send();
    seconds.push(cpuSecondsOf(pid) - before);
  }
  const result = (what: string, values: number[], value: number, unit: string, note: string): Result => ({
    scenario,
    title: `photo of ${(photo.width * photo.height) / 1e6} megapixels, ${what}`,
    measured: spreadOf(values),
    unit,
    target: { kind: 'at most', value },
    notes: [note],
  });
  return [
    result('CPU', seconds, 1, 's', `node, decoder and PostgreSQL together; a generated JPEG of ${kB(bytes)}`),
    result('memory', [await peakOfDecoder(pid)], 200, 'MB', 'peak memory of the decoder process across all uploads'),
  ];
}

async function measurePages(testbed: Testbed, send: Send): Promise<Result> {
  testbed.progress('pictures: home timelines during uploads');
  const [server, tokens] = [await testbed.loaded(), await testbed.tokens()];
  const pages = httpSide(testbed, server, { tokens, bodies: [homeTimeline], expect: expected.homeTimeline });
  async function duringUploads(forMs: number): Promise<Work> {
    const finished = new AbortController();
    const keepSending = async () => {
      while (!finished.signal.aborted) await send();
    };
    // Two uploaders keep the decoder's queue from running empty.
    const [work] = await Promise.all([pages.run(forMs).finally(() => finished.abort()), keepSending(), keepSending()]);
    return work;
  }
  return comparisonResult(
    {
      scenario,
      title: 'home timeline pages during uploads',
      target: atLeast(0.7),
      unit: 'pages/s',
      baselineDescription: 'the same without uploads',
      notes: ['the CPU time includes the uploads'],
    },
    await measureSides(testbed.sizes.schedule, { baseline: pages, subject: { server, run: duringUploads } }),
  );
}

async function measureServing(testbed: Testbed, previewUrl: string): Promise<Result> {
  testbed.progress('pictures: serving');
  const system = await testbed.loaded();
  const { length } = (await download(previewUrl)).bytes;
  const asset = await assetNearest(length);
  const downloads = (path: string) => httpSide(testbed, system, { path, tokens: [], bodies: [], expect: '' });
  const sides = { baseline: downloads(`/assets/${asset.name}`), subject: downloads(new URL(previewUrl).pathname) };
  return comparisonResult(
    {
      scenario,
      title: 'serving an image, CPU',
      target: atMost(2),
      unit: 'µs',
      baselineDescription: 'a static asset of similar size',
      notes: [`one preview of ${kB(length)}, which the gateway keeps in memory, and a file of ${kB(asset.bytes)}; with PostgreSQL`],
    },
    await measureSides(testbed.sizes.schedule, sides),
    cpuMicrosOf,
  );
}

async function assetNearest(bytes: number) {
  const names = (await readdir(assets)).filter((name) => !/\.(?:br|gz)$/.test(name));
  const files = await Promise.all(names.map(async (name) => ({ name, bytes: (await stat(new URL(name, assets))).size })));
  return files.toSorted((a, b) => Math.abs(a.bytes - bytes) - Math.abs(b.bytes - bytes))[0]!;
}

/** In MB. */
async function peakOfDecoder(pid: number): Promise<number> {
  const read = (path: string) => readFile(`/proc/${path}`, 'utf8');
  for (const child of (await read(`${pid}/task/${pid}/children`)).trim().split(' '))
    if ((await read(`${child}/cmdline`)).includes('decoder.js'))
      return (Number(/VmHWM:\s+(\d+)/.exec(await read(`${child}/status`))![1]) * 1_024) / 1e6;
  throw new Error('no decoder process is running');
}
