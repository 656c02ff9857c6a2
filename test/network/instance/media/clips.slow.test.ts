import { readdir, readFile, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { join } from 'node:path';
import sharp from 'sharp';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createClient } from '../../../../client/src/index.ts';
import { limits } from '../../../../src/config/limits.ts';
import { ffmpeg, ffmpegMissing, generateClip, pattern, phoneClip, secretTags, slowClip, tone, tracksOf } from '../../../support/clips.ts';
import { gql, register } from '../../../support/graphql-client.ts';
import { download, formOf, postImages, upload } from '../../../support/images.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { Decoder } from '../../../../src/media/decoder.ts';
import { createMediaMemory, mediaMemoryBytes } from '../../../../src/media/memory.ts';
import { createTranscoder } from '../../../../src/network/instance/media/clips/transcoder.ts';
import { sweep } from '../../../../src/network/instance/media/sweeper.ts';

const quiet = { signal: new AbortController().signal, report: () => undefined };

let system: WholeSystem;
let url: string, other: string, token: string;
let video: Buffer, slow: Buffer;
beforeAll(async () => {
  if (ffmpegMissing) return;
  system = await startWholeSystem({ secondGateway: true, ffmpeg, operators: 'ada' });
  [url, other] = system.urls;
  await system.runOperation({ job: 'create-user', arguments: { handle: 'ada', password: 'correct horse' } }, quiet);
  ({ token } = (await gql(url, `mutation { login(input: { handle: "ada", password: "correct horse" }) { token } }`)).login);
  [video, slow] = await Promise.all([generateClip('mp4', `${pattern('64x48', 4)} ${tone(4)} -movflags +faststart`), slowClip()]);
});
afterAll(() => system?.stop());
beforeEach(({ skip }) => (ffmpegMissing ? skip(ffmpegMissing) : undefined));

const blobOf = (bytes: Buffer) => new Blob([new Uint8Array(bytes)]);
const sql = (text: string, ...values: unknown[]) => system.services.database.query({ text, values });
const noTemporaryFiles = () =>
  eventually(
    async () => (await readdir(join(system.node.directory.path, 'media/incoming'))).length === 0,
    'the temporary files are deleted',
  );

async function call(method: string, address: string, body: FormData | URLSearchParams | null = null, as = token) {
  const response = await fetch(address, { method, headers: { authorization: `Bearer ${as}` }, ...(body && { body }) });
  return { status: response.status, ...JSON.parse((await response.text()) || '{}') };
}
const start = (clip: Buffer, as = token) => call('POST', `${url}/media?wait=false`, formOf(clip), as);

async function transcode(clip: Buffer) {
  const uploaded = await upload(url, token, formOf(clip));
  expect(uploaded.error).toBeUndefined();
  const [file, poster] = await Promise.all([download(uploaded.playback!.url), download(uploaded.previewUrl)]);
  expect(file.bytes.indexOf('moov')).toBeLessThan(file.bytes.indexOf('mdat'));
  expect(file.bytes.toString('latin1')).not.toMatch(/SECRET|48\.8577|loci|©xyz/);
  expect(poster.headers['content-type']).toBe('image/webp');
  return { uploaded, type: file.headers['content-type'], poster: poster.bytes, tracks: await tracksOf(file.bytes) };
}

describe('transcoding', () => {
  test.each([undefined, 'arib-std-b67', 'smpte2084'] as const)(
    "turns a phone's HEVC video upright and strips its location (HDR: %s)",
    async (hdr) => {
      const clip = await phoneClip(hdr);
      expect(clip.includes('48.8577')).toBe(true);
      const { uploaded, type, poster, tracks } = await transcode(clip);
      expect(uploaded).toMatchObject({ width: 180, height: 320, playback: { type: 'VIDEO', seconds: expect.closeTo(2, 0) } });
      expect(type).toBe('video/mp4');
      expect(tracks).toMatchObject([
        { codec_name: 'h264', pix_fmt: 'yuv420p', width: 180, ...(hdr && { color_transfer: 'bt709' }) },
        { codec_name: 'aac' },
      ]);
      expect(JSON.stringify(tracks)).not.toContain('rotation');
      const [red, , blue] = await sharp(poster).raw().toBuffer();
      expect(red! - blue!).toBeGreaterThan(60);
    },
  );

  test.each([
    ['a WebM with odd sides and no duration', 'webm', `${pattern('65x49')} ${tone()} -live 1`, { width: 64, height: 48 }],
    ['a single frame', 'mp4', pattern('64x48', 0.1), { nb_frames: '1' }],
    ['non-square pixels', 'mkv', `${pattern()} -vf setsar=2`, { width: 128, height: 48 }],
    ['HDR without color primaries', 'mp4', `${pattern()} -vf setparams=color_trc=arib-std-b67`, { color_transfer: 'bt709' }],
    ['slow motion', 'mov', pattern('64x48', 0.5, 240), { nb_frames: '31' }],
    ['4K', 'mp4', '-f lavfi -i color=s=3840x2160:d=0.08 -preset ultrafast', { width: 1920, height: 1080 }],
  ])('accepts %s', async (_, extension, options, expected) => {
    expect((await transcode(await generateClip(extension, options))).tracks[0]).toMatchObject(expected);
  });

  test('chooses a poster after a black opening, and accepts a video that stays black', async () => {
    const blackUntil = async (seconds: number) =>
      (await transcode(await generateClip('mp4', `${pattern('64x48', 4)} -vf drawbox=t=fill:c=black:enable=lt(t\\,${seconds})`))).poster;
    expect((await sharp(await blackUntil(2)).stats()).channels[0]!.mean).toBeGreaterThan(60);
    expect((await sharp(await blackUntil(9)).stats()).channels[0]!.mean).toBeLessThan(5);
  });

  test('does not fill a gap between frames with copies', async () => {
    const { uploaded, tracks } = await transcode(await generateClip('mkv', `${pattern()} -vf setpts=PTS+gte(N\\,9)*1140/TB`));
    expect({ ...uploaded.playback, ...tracks[0] }).toMatchObject({ seconds: expect.closeTo(1_141, 0), nb_frames: '10' });
  });

  test('stops a small file that produces far more output than its size explains', async () => {
    const budget = vi.spyOn(limits as { transcodeShareOutputBytes: number }, 'transcodeShareOutputBytes', 'get').mockReturnValue(1_024);
    onTestFinished(() => budget.mockRestore());
    expect((await upload(url, token, formOf(video))).error?.code).toBe('media-too-large');
  });

  test('drops a longer track whose decoder is not allowed', async () => {
    const options = `${pattern()} ${tone(4)} ${tone()} -map 0 -map 1 -map 2 -c:a:0 mp2 -c:a:1 aac`;
    expect((await transcode(await generateClip('mkv', `${options} -vf setparams=color_trc=arib-std-b67`))).tracks).toMatchObject([
      { codec_name: 'h264', nb_frames: '10', color_transfer: 'bt709' },
      { codec_name: 'aac', channels: 1, sample_rate: '44100' },
    ]);
  });

  test('converts the colors of a YCgCo video, and ignores a reserved color matrix', async () => {
    const red = '-f lavfi -i color=0xc03020:s=64x48:d=0.2';
    const ycgco = await generateClip('mp4', `${red} -vf colorspace=iall=bt709:ispace=smpte170m:all=bt709:space=ycgco -colorspace ycgco`);
    const reserved = await generateClip('mp4', `${red} -bsf:v h264_metadata=matrix_coefficients=3`);
    for (const clip of [ycgco, reserved]) {
      const { poster, tracks } = await transcode(clip);
      expect(['ycgco', 'reserved']).not.toContain(tracks[0]!['color_space']);
      expect([...(await sharp(poster).raw().toBuffer()).subarray(0, 3)]).toEqual(
        [0xc0, 0x30, 0x20].map((value) => expect.closeTo(value, -1.5)),
      );
    }
  });

  const cover = `${pattern('50x50', 0.1)} -map 0 -map 1 -c:v png -disposition:v attached_pic`;
  test.each([
    ['mp3', 50, cover],
    ['m4a', 50, cover],
    ['flac', 50, cover],
    ['ogg', 640, ''],
    ['opus', 640, ''],
    ['wav', 640, ''],
    ['wav', 640, '-c:a adpcm_ms'],
    ['mp3', 640, cover.replace('png', 'gif')],
  ])('converts %s to AAC, with cover art or a waveform as its poster', async (extension, width, options) => {
    expect(await transcode(await generateClip(extension, `${tone()} ${options} ${secretTags}`))).toMatchObject({
      uploaded: { width, playback: { type: 'AUDIO' } },
      type: 'audio/mp4',
      tracks: [{ codec_name: 'aac' }],
    });
  });

  test('accepts a file that is larger than an image may be', async () => {
    const padding = Buffer.alloc(3 * limits.mediaBytesMax);
    padding.write('free', padding.writeUInt32BE(padding.length));
    expect((await upload(url, token, formOf(Buffer.concat([video, padding])))).status).toBe(200);
  });

  const cut = (clip: Buffer) => clip.subarray(0, Math.floor(clip.length * 0.6));
  test.each<[string, string, () => Buffer | Promise<Buffer>]>([
    ['a video without its end', 'incomplete', () => cut(video)],
    ['a video without its index', 'incomplete', () => phoneClip().then(cut)],
    ['a truncated WebM', 'incomplete', () => generateClip('webm', `${pattern('64x48', 4)} ${tone(4)}`).then(cut)],
    ['an HLS playlist', 'playlist', () => Buffer.from('#EXTM3U\n#EXT-X-TARGETDURATION:1\n#EXTINF:1,\npart.ts\n')],
    ['a concat script', 'playlist', () => Buffer.from('ffconcat version 1.0\nfile a\n')],
    ['a playlist behind an MP3 tag', 'not supported', () => Buffer.from(`ID3\x03${'\0'.repeat(6)}ffconcat version 1.0\nfile part.mp4\n`)],
    ['a camcorder file', 'video or audio format', () => generateClip('mts', `${pattern()} -f mpegts -mpegts_m2ts_mode 1`)],
    ['a transport stream', 'video or audio format', () => generateClip('ts', pattern())],
    ['an unlisted codec', 'not supported', () => generateClip('mkv', `${pattern()} -c:v ffv1`)],
    ['an hour of audio in 3,600 samples', 'not supported', () => generateClip('wav', '-f lavfi -i sine=r=1:d=3600')],
    ['a long video', '20 minutes', () => generateClip('mp4', pattern('16x16', 1_300, 0.01))],
    ['a long video without a duration', '20 minutes', () => generateClip('mkv', `${pattern('16x16', 1_300, 1)} -live 1`)],
    ['too many pixels', '8K', () => generateClip('mov', '-f lavfi -i color=s=8000x5000:d=0.04 -c:v mjpeg')],
  ])('rejects %s', async (_, message, create) => {
    expect(await upload(url, token, formOf(await create()))).toMatchObject({
      status: 422,
      error: { message: expect.stringContaining(message) },
    });
    await noTemporaryFiles();
  });

  test('rejects a video as an avatar', async () => {
    expect((await upload(url, token, formOf(video, { purpose: 'avatar' }))).error?.code).toBe('media-type-unsupported');
  });
});

test('a posted video is an image to clients that ignore playback, and supports range requests until it is deleted', async () => {
  const client = createClient({ url, token });
  onTestFinished(() => client.close());
  const { id, playback } = await client.upload(blobOf(video), { description: 'Bars' });
  expect((await download(playback!.url.split('?')[0]!)).status).toBe(404);
  const { post } = await postImages(other, token, [{ id }]);
  await system.caughtUp();
  const [media] = (await gql(url, `{ post(id: "${post.id}") { media { url description playback { type url } } } }`)).post.media;
  expect(media).toMatchObject({ description: 'Bars', playback: { type: 'VIDEO', url: `${url}/media/${id}/original.mp4` } });
  expect((await download(media.url)).headers['content-type']).toBe('image/webp');
  expect((await call('GET', `${url}/rest/tweet/ada`))[0].media).toMatchObject([media]);

  // Safari asks for two bytes first, and then for closed ranges.
  const first = await download(media.playback.url, { headers: { range: 'bytes=0-1' } });
  const size = Number(first.headers['content-range']!.split('/')[1]);
  const rest = await download(media.playback.url, { headers: { range: `bytes=2-${size - 1}`, 'if-range': first.headers['etag']! } });
  expect([first.status, rest.status]).toEqual([206, 206]);
  expect(Buffer.concat([first.bytes, rest.bytes]).equals((await download(media.playback.url)).bytes)).toBe(true);

  await gql(url, `mutation { deletePost(input: { id: "${post.id}" }) { position } }`, {}, token);
  await system.caughtUp();
  expect((await download(media.playback.url)).status).toBe(404);
});

describe('while a video is transcoded', () => {
  test('apps poll and describe it through any gateway, and cannot post it yet', async () => {
    const blocker = await start(slow);
    const { id, ...accepted } = await call('POST', `${url}/api/v2/media`, formOf(video));
    expect(accepted).toMatchObject({ status: 202, type: 'video', url: null });
    const address = `${other}/api/v1/media/${id}`;
    await call('PUT', address, new URLSearchParams({ description: 'Later' }));
    expect(await call('GET', address)).toMatchObject({ status: 206, url: null, description: 'Later' });
    expect((await call('POST', `${other}/api/v1/statuses`, new URLSearchParams({ 'media_ids[]': id }))).error).toContain(
      'still being processed',
    );
    await expect(postImages(other, token, [{ id: blocker.id }])).rejects.toThrow('still being processed');

    expect((await call('DELETE', `${other}/media/${blocker.id}`)).status).toBe(204);
    await eventually(async () => (await call('GET', address)).status === 200, 'the second video is ready');
    expect(await call('GET', address)).toMatchObject({ description: 'Later', meta: { original: { width: 64, frame_rate: '10/1' } } });
    await noTemporaryFiles();
  });

  test("one user's queue is limited and private, and does not block others", async () => {
    const ben = await register(url, 'ben');
    const ids: string[] = [];
    for (let count = 0; count < limits.clipsWaitingPerUserMax; count++) ids.push((await start(slow, ben.token)).id);
    expect((await start(slow, ben.token)).status).toBe(429);
    for (const method of ['GET', 'DELETE']) expect((await call(method, `${url}/media/${ids[0]}`)).status).toBe(404);
    expect((await upload(url, token, formOf(video))).status).toBe(200);
    for (const id of ids) await call('DELETE', `${url}/media/${id}`, null, ben.token);
    await noTemporaryFiles();
  });

  test('the uploader is told to upload again if its gateway has died', async () => {
    const { id: owner } = (await gql(url, '{ viewer { id } }', {}, token)).viewer;
    await sql(`insert into starling.transcodes values ($1, $2, 'video', '{}', now(), 'infinity')`, 'a'.repeat(32), owner);
    expect((await call('GET', `${url}/media/${'a'.repeat(32)}`)).error.message).toContain('Upload it again');
  });
});

test('limits the size of unused uploads', async () => {
  const cy = await register(url, 'cyril');
  await Promise.all([upload(url, cy.token), upload(url, cy.token)]);
  await sql('update starling.uploads set bytes = $2 where owner = $1', cy.userId, limits.uploadsUnusedBytesMax / 2);
  expect((await start(video, cy.token)).error.message).toContain('too many large files');
});

test('an abandoned upload frees its place in the queue', async () => {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'multipart/form-data; boundary=b' };
  const incoming = join(system.node.directory.path, 'media/incoming');
  for (let count = 0; count <= limits.clipsWaitingPerUserMax; count++) {
    const sending = request(`${url}/media`, { method: 'POST', headers }).on('error', () => undefined);
    sending.write('--b\r\nContent-Disposition: form-data; name="file"; filename="a"\r\n\r\n');
    sending.write(video);
    const received = async () => (await readFile(join(incoming, `${(await readdir(incoming))[0]}/sent`)).catch(() => '')).length > 0;
    await eventually(received, 'the file is being received');
    sending.destroy();
    await noTemporaryFiles();
  }
});

test('a video is exported and imported, kept as evidence, and swept after its deletion', async () => {
  const dora = await register(url, 'dora');
  const { id } = await upload(url, dora.token, formOf(video, { description: 'Bars' }));
  const { post } = await postImages(url, dora.token, [{ id }]);
  const mutate = (field: string, as: string) =>
    gql(url, `mutation { ${field} { userErrors { code } } }`, {}, as).then(() => system.caughtUp());
  const file = join(await tempDir('clips'), 'dora.zip');
  await system.caughtUp();
  await system.runOperation({ job: 'export-user', arguments: { handle: 'dora', file } }, quiet);
  const target = await startWholeSystem({ ffmpeg });
  onTestFinished(() => target.stop());
  await target.runOperation({ job: 'import', arguments: { posts: file } }, quiet);
  await target.caughtUp();
  expect(await (await fetch(`${target.urls[0]}/rest/tweet/dora`)).json()).toMatchObject([
    { media: [{ description: 'Bars', playback: { type: 'VIDEO' } }] },
  ]);

  async function sweepTwoDays(): Promise<void> {
    for (let day = 0; day < 2; day++) {
      await sql(`update starling.uploads set lease_ends = lease_ends - interval '25 hours' where id = $1`, id);
      await sweep({ ...system.services, log: system.node.log });
    }
  }
  await mutate(`report(input: { postId: "${post.id}", reason: "abuse" })`, token);
  await mutate(`deletePost(input: { id: "${post.id}" })`, dora.token);
  await sweepTwoDays();
  const { moderation } = await gql(url, '{ moderation { cases(first: 1) { post { pictures { url playback { url } } } } } }', {}, token);
  const [evidence] = moderation.cases[0].post.pictures;
  expect((await download(evidence.url)).headers['content-type']).toBe('image/webp');
  expect((await download(evidence.playback.url)).headers['content-type']).toBe('video/mp4');
  await mutate(`decide(input: { handle: "dora", postId: "${post.id}", measures: [], words: "" })`, token);
  await sweepTwoDays();
  expect(await system.services.images.storage!.store.get(`${id}.original`)).toBeUndefined();
});

test('a server with 512 MiB transcodes an HD video, and refuses a Full HD one before it decodes it', async () => {
  const { clock, logger } = system.services;
  const memory = createMediaMemory(clock, undefined, mediaMemoryBytes(512 * 2 ** 20));
  const decoder = new Decoder(clock, memory);
  onTestFinished(() => decoder.close());
  const transcoder = createTranscoder({ clock, logger, memory }, decoder, [ffmpeg], quiet.signal);
  async function inspect(size: string) {
    const folder = await tempDir('clip');
    await writeFile(join(folder, 'sent'), await generateClip('mp4', pattern(size, 1)));
    const clip = await transcoder.admit('owner' as never, folder);
    onTestFinished(() => clip.release());
    return { clip, job: await clip.inspect(join(folder, 'sent')) };
  }
  await expect(inspect('1920x1080')).rejects.toThrow('not have enough memory');
  const { clip, job } = await inspect('1280x720');
  expect(await clip.encode(job)).toMatchObject({ width: 1_280 });
});
