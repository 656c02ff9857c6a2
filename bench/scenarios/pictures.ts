import { readFile, readdir, stat } from 'node:fs/promises';
import sharp from 'sharp';
import { download, formOf, postPictures, upload } from '../../test/support/pictures.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { expected, homeTimeline } from '../documents.ts';
import { interleave, ratioResult, spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Sizes } from '../sizes.ts';
import type { Stand } from '../stand.ts';

const scenario = 'pictures';
const assets = new URL('../../dist/web/assets/', import.meta.url);
const kB = (bytes: number) => `${Math.round(bytes / 1_000).toLocaleString('en-US')} kB`;

/** Uploads the photo. */
type Send = () => Promise<{ readonly id: string; readonly token: string }>;

/** What a photo costs, what uploads take from readers, and what serving costs. */
export async function measurePictures(stand: Stand): Promise<readonly Result[]> {
  const url = `http://127.0.0.1:${(await stand.loaded()).port}`;
  const tokens = await stand.tokens();
  const photo = await makePhoto(stand.sizes.photo);
  let sent = 0;
  const send: Send = async () => {
    // Users take turns, since each may have only so many unused uploads.
    const token = tokens[sent++ % tokens.length]!;
    const { id, error } = await upload(url, token, formOf(photo));
    if (error) throw new Error(`an upload was refused: ${error.message}`);
    return { id, token };
  };
  // This also starts the decoder.
  const { id, token } = await send();
  const { post } = await postPictures(url, token, [{ id }]);
  const [serving, pages] = [await measureServing(stand, post.media[0].previewUrl), await measurePages(stand, send)];
  // Last, when PostgreSQL has done what the import left to it.
  return [...(await measurePhoto(stand, send, photo.length)), pages, serving];
}

async function measurePhoto(stand: Stand, send: Send, bytes: number): Promise<Result[]> {
  stand.progress('pictures: one photo at a time');
  const { pid } = await stand.loaded();
  const { rounds, photo } = stand.sizes;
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
    result('memory', [await peakOfDecoder(pid)], 200, 'MB', 'the most that the whole decoder held during all uploads'),
  ];
}

async function measurePages(stand: Stand, send: Send): Promise<Result> {
  stand.progress('pictures: home timelines during uploads');
  const { rounds, roundMs, warmUpMsMax, connections } = stand.sizes;
  const [{ port }, tokens] = [await stand.loaded(), await stand.tokens()];
  const plan = { port, connections, tokens, bodies: [homeTimeline], expect: expected.homeTimeline };
  await stand.load({ ...plan, forMs: warmUpMsMax, requestsMax: tokens.length });
  const pages = async () => (await stand.load({ ...plan, forMs: roundMs })).perSecond;
  async function duringUploads(): Promise<number> {
    const over = new AbortController();
    const keepSending = async () => {
      while (!over.signal.aborted) await send();
    };
    // Two senders, so that a photo always waits for the decoder.
    const [perSecond] = await Promise.all([pages().finally(() => over.abort()), keepSending(), keepSending()]);
    return perSecond;
  }
  return ratioResult(
    {
      scenario,
      title: 'home timeline pages during uploads',
      target: { kind: 'at least', value: 0.7 },
      unit: 'pages/s',
      floorIs: 'the same without uploads',
    },
    await interleave(rounds, pages, duringUploads),
  );
}

async function measureServing(stand: Stand, previewUrl: string): Promise<Result> {
  stand.progress('pictures: serving');
  const { rounds, roundMs, connections } = stand.sizes;
  const { port, pid } = await stand.loaded();
  const { length } = (await download(previewUrl)).bytes;
  const like = await assetNearest(length);
  const cost =
    (path: string, forMs = roundMs) =>
    async () => {
      const before = await cpuSecondsOf(pid);
      const { answered } = await stand.load({ port, connections, path, tokens: [], bodies: [], expect: '', forMs });
      // Each connection had one more under way at the end.
      return (((await cpuSecondsOf(pid)) - before) * 1e6) / (answered + connections);
    };
  const [ofSite, ofPicture] = [`/assets/${like.name}`, new URL(previewUrl).pathname];
  for (const path of [ofSite, ofPicture]) await cost(path, roundMs / 4)();
  return ratioResult(
    {
      scenario,
      title: 'serving a picture, CPU',
      target: { kind: 'at most', value: 2 },
      unit: 'µs',
      floorIs: 'a file of the site of like size',
      notes: [`one preview of ${kB(length)}, which the gateway keeps in memory, and a file of ${kB(like.bytes)}; with PostgreSQL`],
    },
    await interleave(rounds, cost(ofSite), cost(ofPicture)),
  );
}

/** Soft shapes under grain: a plain colour would be too easy for the encoder, and noise alone too hard. */
async function makePhoto({ width, height }: Sizes['photo']): Promise<Buffer> {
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
  throw new Error('no decoder runs');
}
