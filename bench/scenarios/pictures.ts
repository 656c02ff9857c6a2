import { readFile, readdir, stat } from 'node:fs/promises';
import sharp from 'sharp';
import { download, formOf, postImages, upload } from '../../test/support/images.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { expected, homeTimeline } from '../documents.ts';
import { interleave, ratioResult, spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Sizes } from '../sizes.ts';
import type { Testbed } from '../testbed.ts';

const scenario = 'pictures';
const assets = new URL('../../dist/web/assets/', import.meta.url);
const kB = (bytes: number) => `${Math.round(bytes / 1_000).toLocaleString('en-US')} kB`;

/** Uploads the photo. */
type Send = () => Promise<{ readonly id: string; readonly token: string }>;

/** Measures the cost of processing a photo, the effect of uploads on reads, and the cost of serving an image. */
export async function measureImages(testbed: Testbed): Promise<readonly Result[]> {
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
  const [serving, pages] = [await measureServing(testbed, post.media[0].previewUrl), await measurePages(testbed, send)];
  // Measured last, after PostgreSQL has finished its background work from the import.
  return [...(await measurePhoto(testbed, send, photo.length)), pages, serving];
}

async function measurePhoto(testbed: Testbed, send: Send, bytes: number): Promise<Result[]> {
  testbed.progress('pictures: one photo at a time');
  const { pid } = await testbed.loaded();
  const { rounds, photo } = testbed.sizes;
  const seconds: number[] = [];
  while (seconds.length < rounds) {
    const before = await cpuSecondsOf(pid);
    await send();
    seconds.push((await cpuSecondsOf(pid)) - before);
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
  const { rounds, roundMs, warmUpMsMax, connections } = testbed.sizes;
  const [{ port }, tokens] = [await testbed.loaded(), await testbed.tokens()];
  const plan = { port, connections, tokens, bodies: [homeTimeline], expect: expected.homeTimeline };
  await testbed.load({ ...plan, forMs: warmUpMsMax, requestsMax: tokens.length });
  const pages = async () => (await testbed.load({ ...plan, forMs: roundMs })).perSecond;
  async function duringUploads(): Promise<number> {
    const finished = new AbortController();
    const keepSending = async () => {
      while (!finished.signal.aborted) await send();
    };
    // Two uploaders keep the decoder's queue from running empty.
    const [perSecond] = await Promise.all([pages().finally(() => finished.abort()), keepSending(), keepSending()]);
    return perSecond;
  }
  return ratioResult(
    {
      scenario,
      title: 'home timeline pages during uploads',
      target: { kind: 'at least', value: 0.7 },
      unit: 'pages/s',
      baselineDescription: 'the same without uploads',
    },
    await interleave(rounds, pages, duringUploads),
  );
}

async function measureServing(testbed: Testbed, previewUrl: string): Promise<Result> {
  testbed.progress('pictures: serving');
  const { rounds, roundMs, connections } = testbed.sizes;
  const { port, pid } = await testbed.loaded();
  const { length } = (await download(previewUrl)).bytes;
  const asset = await assetNearest(length);
  const cost =
    (path: string, forMs = roundMs) =>
    async () => {
      const before = await cpuSecondsOf(pid);
      const { succeeded } = await testbed.load({ port, connections, path, tokens: [], bodies: [], expect: '', forMs });
      // Each connection had one more request in flight at the end.
      return (((await cpuSecondsOf(pid)) - before) * 1e6) / (succeeded + connections);
    };
  const [assetPath, imagePath] = [`/assets/${asset.name}`, new URL(previewUrl).pathname];
  for (const path of [assetPath, imagePath]) await cost(path, roundMs / 4)();
  return ratioResult(
    {
      scenario,
      title: 'serving an image, CPU',
      target: { kind: 'at most', value: 2 },
      unit: 'µs',
      baselineDescription: 'a static asset of similar size',
      notes: [`one preview of ${kB(length)}, which the gateway keeps in memory, and a file of ${kB(asset.bytes)}; with PostgreSQL`],
    },
    await interleave(rounds, cost(assetPath), cost(imagePath)),
  );
}

/** Generates smooth shapes with grain. A flat color would be unrealistically easy to encode, and pure noise too hard. */
async function generatePhoto({ width, height }: Sizes['photo']): Promise<Buffer> {
  const noise = (size: Sizes['photo'], sigma: number) =>
    ({ create: { ...size, channels: 3, background: 'grey', noise: { type: 'gaussian', mean: 128, sigma } } }) as const;
  const shapes = await sharp(noise({ width: 80, height: 60 }, 40))
    .png()
    .toBuffer();
  const grain = await sharp(noise({ width: 500, height: 500 }, 10))
    .png()
    .toBuffer();
  return sharp(shapes)
    .resize(width, height)
    .composite([{ input: grain, tile: true, blend: 'overlay' }])
    .jpeg({ quality: 92 })
    .toBuffer();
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
