import { rename } from 'node:fs/promises';
import { connect } from 'node:net';
import { isBlurhashValid } from 'blurhash';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { newPostId } from '../../../../src/network/model/values/post-id.ts';
import { userStreamOf, type UserId } from '../../../../src/events/ids.ts';
import { limits } from '../../../../src/config/limits.ts';
import { Decoder } from '../../../../src/media/decoder.ts';
import { download, formOf, sample } from '../../../support/images.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startMediaSystem, type MediaUser, type MediaSystem } from './system.ts';
import sharp from 'sharp';
import { gql } from '../../../support/graphql-client.ts';

let system: MediaSystem;
let ada: MediaUser;
beforeAll(async () => {
  system = await startMediaSystem();
  ada = await system.createUser('ada');
});
afterAll(() => system.stop());
const waitForUploadsInFlight = (count: number) =>
  eventually(async () => (await system.filesIn('incoming')).length === 2 * count, `${count} uploads have a folder with a file`);
afterEach(() => waitForUploadsInFlight(0));

const photo = sample('location.jpg');
const plain = (width: number, height: number, channels: 3 | 4 = 3) =>
  sharp({ create: { width, height, channels, background: '#dc282880' } });
const statusOf = async (url: string) => (await download(url)).status;
const unsigned = (url: string) => url.split('?')[0]!;

describe('a served image', () => {
  test.each([
    ['orientation-6.jpg', { format: 'jpeg', width: 480, height: 640 }],
    ['location.jpg', { format: 'jpeg' }],
    ['display-p3.jpg', { format: 'jpeg' }],
    ['photo.avif', { format: 'jpeg', width: 640, height: 480 }],
    ['transparent.png', { format: 'webp', hasAlpha: true }],
    ['animated.gif', { format: 'webp', width: 96, height: 96, pages: 12, delay: Array.from({ length: 12 }, () => 80) }],
    ['animated.webp', { format: 'webp', pages: 12 }],
  ])('from %s is re-encoded without metadata', async (name, expected) => {
    const uploaded = await ada.upload(formOf(sample(name)));
    const [original, small] = await Promise.all([download(uploaded.url), download(uploaded.previewUrl)]);
    const [large, preview] = await Promise.all([sharp(original.bytes).metadata(), sharp(small.bytes).metadata()]);
    expect(large).toMatchObject(expected);
    expect(original.headers['content-type']).toBe(`image/${expected.format}`);
    const blurhash = expect.toSatisfy((hash: string) => isBlurhashValid(hash).result);
    expect(uploaded).toMatchObject({ width: large.width, height: large.height, animated: 'pages' in expected, blurhash });
    expect([preview.format, preview.pages ?? 1]).toEqual(['webp', 1]);
    for (const { exif, icc, xmp, iptc, orientation } of [large, preview]) expect(exif ?? icc ?? xmp ?? iptc ?? orientation).toBeUndefined();
    if (expected.format !== 'jpeg') return;
    const corner = await sharp(original.bytes).extract({ left: 20, top: 20, width: 1, height: 1 }).raw().toBuffer();
    for (const [channel, red] of [220, 40, 40].entries()) expect(Math.abs(corner[channel]! - red)).toBeLessThanOrEqual(2);
  });

  test('omits data appended to the upload, even at the maximum file size', async () => {
    const { url } = await ada.upload(formOf(Buffer.concat([photo, Buffer.alloc(limits.mediaBytesMax - photo.length, 'hidden')])));
    expect((await download(url)).bytes.includes('hidden')).toBe(false);
  });

  test('is scaled to the pixel limit and to the maximum dimensions of WebP', async () => {
    expect(await ada.upload(formOf(await plain(4_000, 3_000).jpeg().toBuffer()))).toMatchObject({ width: 3_326, height: 2_494 });
    expect(await ada.upload(formOf(await plain(10, 20_000, 4).png().toBuffer()))).toMatchObject({ width: 8, height: 16_383 });
  });

  test.each([64, 900])('supports range and conditional requests (%i pixels wide)', async (side) => {
    const noise = sharp({
      create: { width: side, height: side, channels: 3, background: 'grey', noise: { type: 'gaussian', mean: 128, sigma: 60 } },
    });
    const { url } = await ada.upload(formOf(await noise.jpeg().toBuffer()));
    const { bytes, headers } = await download(url);
    expect(headers).toMatchObject({ 'x-content-type-options': 'nosniff', 'content-security-policy': "default-src 'none'; sandbox" });
    expect(await download(url, { headers: { range: 'bytes=2-5' } })).toMatchObject({ status: 206, bytes: bytes.subarray(2, 6) });
    expect(await download(url, { headers: { range: 'bytes=-3' } })).toMatchObject({ status: 206, bytes: bytes.subarray(-3) });
    expect((await download(url, { headers: { range: `bytes=${bytes.length}-` } })).status).toBe(416);
    expect((await download(url, { headers: { 'if-none-match': headers['etag']! } })).status).toBe(304);
    expect((await download(url, { method: 'HEAD' })).headers['content-length']).toBe(String(bytes.length));
  });
});

describe('an upload is rejected', () => {
  const file = (name: string) => () => formOf(sample(name));
  const fields = (given: Parameters<typeof formOf>[1]) => () => formOf(photo, given);
  const raw =
    (body: string, type = 'multipart/form-data; boundary=b') =>
    () =>
      new Blob([body], { type });
  const part = (rest: string) => raw(`--b\r\nContent-Disposition: form-data; ${rest}`);
  test.each<[string, number, string, string, () => FormData | Blob | Promise<FormData>]>([
    ['HEIC', 422, 'type-unsupported', 'Use JPEG instead', file('photo.heic')],
    ['a truncated file', 422, 'unreadable', 'damaged', file('cut-off.jpg')],
    ['text', 422, 'unreadable', 'not an image', file('not-a-picture.jpg')],
    ['SVG', 422, 'type-unsupported', 'SVG files', file('drawing.svg')],
    ['TIFF', 422, 'type-unsupported', 'TIFF files', async () => formOf(await plain(8, 8).tiff().toBuffer())],
    ['a video without ffmpeg', 422, 'type-unsupported', 'installing ffmpeg', () => formOf(Buffer.from('\0\0\0\x14ftypqt  '))],
    ['an empty file', 422, 'unreadable', 'not an image', () => formOf(Buffer.alloc(0))],
    ['128 megapixels', 422, 'too-large', '70', file('too-many-pixels.png')],
    [
      'a progressive JPEG of 36 megapixels',
      422,
      'too-large',
      '34',
      async () => formOf(await plain(6_000, 6_000).jpeg({ progressive: true }).toBuffer()),
    ],
    ['600 frames', 422, 'too-long', '500', file('many-frames.gif')],
    ['12 frames of 4.2 megapixels', 422, 'too-long', '48', () => formOf(sample('animated.gif').fill(Buffer.from([0, 8]), 6, 10))],
    ['a file one byte over the limit', 413, 'file-too-large', '16 MB', () => formOf(Buffer.alloc(limits.mediaBytesMax + 1))],
    ['a file far over the limit', 413, 'file-too-large', '16 MB', () => formOf(Buffer.alloc(2 * limits.mediaBytesMax))],
    ['two files', 413, 'too-many-files', 'one', fields({ file: new Blob(['x']) })],
    ['no file', 422, 'file-missing', '"file"', part('name="focus"\r\n\r\n0,0\r\n--b--')],
    ['overlong alt text', 422, 'field-invalid', '1500', fields({ description: 'x'.repeat(1_501) })],
    ['alt text with NUL', 422, 'field-invalid', 'NUL', fields({ description: 'a\0b' })],
    ['a focal point out of range', 422, 'field-invalid', '-1 to 1', fields({ focus: '0,2' })],
    ['an incomplete focal point', 422, 'field-invalid', '-1 to 1', fields({ focus: '0,' })],
    ['an unknown purpose', 422, 'field-invalid', 'avatar', fields({ purpose: 'constructor' })],
    ['JSON', 400, 'form-invalid', 'multipart', raw('{}', 'application/json')],
    ['no boundary', 400, 'form-invalid', 'multipart', raw('x', 'multipart/form-data')],
    ['an empty body', 400, 'form-invalid', 'complete', raw('')],
    ['a form truncated in its file', 400, 'form-invalid', 'complete', part('name="file"; filename="a"\r\n\r\nabc')],
    ['a form truncated in a field', 400, 'form-invalid', 'complete', part('name="focus"\r\n\r\nabc')],
    ['a form truncated in a header', 400, 'form-invalid', 'complete', part('na')],
    ['a form with an unterminated header', 422, 'file-missing', '"file"', part('name="file"\r\n--b--\r\n')],
  ])('for %s, with status %i', async (_, status, code, hint, form) => {
    expect(await ada.upload(await form())).toMatchObject({
      status,
      error: { code: `media-${code}`, message: expect.stringContaining(hint) },
    });
  });

  test('while the user has too many unused uploads', async () => {
    const hoarder = await system.createUser('hoarder');
    const { id } = await hoarder.upload();
    await system.database.query({
      text: 'insert into starling.uploads select md5(n::text), owner, purpose, state, lease_ends from starling.uploads, generate_series(2, $2) n where id = $1',
      values: [id, limits.uploadsUnusedMax],
    });
    expect((await hoarder.upload()).status).toBe(429);
    await hoarder.post([{ id }]);
    expect((await hoarder.upload()).status).toBe(200);
  });

  test('when the decoder’s queue is full, or decoding times out', async () => {
    const decoder = new Decoder(system.clock);
    onTestFinished(() => decoder.close());
    const job = { path: import.meta.filename, folder: system.folder };
    const outcomes = Array.from({ length: limits.mediaWaitingMax + 1 }, () => decoder.encode(job).catch(String));
    expect(await outcomes.at(-1)).toContain('busy processing other images');
    await system.clock.advance(limits.mediaDecodeMs);
    expect(await outcomes[0]).toContain('could not be processed');
    expect(await outcomes[1]).toContain('is not an image');
  });

  test('while the media store is unavailable, but text posts still work', async () => {
    const { url } = await ada.upload();
    await rename(`${system.folder}/files`, `${system.folder}/away`);
    onTestFinished(() => rename(`${system.folder}/away`, `${system.folder}/files`));
    expect(await download(url)).toMatchObject({ status: 503, headers: { 'cache-control': 'no-store', 'retry-after': '5' } });
    expect((await ada.upload()).status).toBe(503);
    expect((await ada.post([], { text: 'words' })).post.media).toEqual([]);
    expect(await system.services.metrics.text()).toContain('starling_media_uploads_total{outcome="media-unavailable"} 1');
  });
});

describe('a client that has sent half of its request', () => {
  async function sendHalf(token = ada.token, path = '/media', whole = new Response(formOf(photo))) {
    const body = Buffer.from(await whole.arrayBuffer());
    const socket = connect(system.port, '127.0.0.1');
    let response = '';
    socket.on('data', (bytes) => (response += bytes.toString())).on('error', () => undefined);
    const headers = [
      'Host: localhost',
      `Authorization: Bearer ${token}`,
      `Content-Type: ${whole.headers.get('content-type')}`,
      `Content-Length: ${body.length}`,
    ];
    socket.write(`POST ${path} HTTP/1.1\r\n${headers.join('\r\n')}\r\n\r\n`);
    socket.write(body.subarray(0, body.length >> 1));
    return {
      socket,
      sendRest: () => socket.write(body.subarray(body.length >> 1)),
      status: () => eventually(() => Number(response.split(' ')[1]), 'a response'),
    };
  }

  test('gets minutes to finish an upload, but 30 seconds for other requests or without a valid token', async () => {
    const query = await sendHalf(ada.token, '/graphql', Response.json({ query: '{ __typename }' }));
    const [phone, stranger] = [await sendHalf(), await sendHalf('wrong')];
    expect(await stranger.status()).toBe(401);
    await waitForUploadsInFlight(1);
    await system.clock.advance(limits.requestTimeoutMs + 2_000);
    expect(await query.status()).toBe(408);
    await eventually(() => stranger.socket.destroyed, 'the unauthenticated client is disconnected');
    await system.clock.advance(9 * 60_000);
    phone.sendRest();
    expect(await phone.status()).toBe(200);
    phone.socket.destroy();
  });

  test('occupies one of the user’s upload slots, and leaves no files when it disconnects', async () => {
    const clients = await Promise.all(Array.from({ length: limits.uploadsAtOncePerUserMax }, () => sendHalf()));
    await waitForUploadsInFlight(clients.length);
    expect((await ada.upload()).status).toBe(429);
    for (const { socket } of clients) socket.destroy();
    await waitForUploadsInFlight(0);
    expect((await ada.upload()).status).toBe(200);
  });
});

describe('posts and profiles', () => {
  test('an unattached upload is served only with its own signature, which expires', async () => {
    const [{ url }, other] = [await ada.upload(), await ada.upload()];
    for (const query of ['', new URL(other.url).search, '?signature=é']) expect(await statusOf(unsigned(url) + query)).toBe(404);
    await system.clock.advance(limits.uploadLeaseMs);
    expect((await download(url)).headers['cache-control']).toMatch(/^private/);
    await system.clock.advance(limits.uploadLeaseMs);
    expect(await statusOf(url)).toBe(404);
  });

  test('an unattached upload is not served while its owner is suspended', async () => {
    const owner = await system.createUser('suspended');
    const { url } = await owner.upload();
    expect(await statusOf(url)).toBe(200);
    await system.services.commands.send(owner.id as UserId, { type: 'SuspendAccount', byOperator: true });
    await system.caughtUp();
    expect(await statusOf(url)).toBe(404);
  });

  test('a post’s images are public until it is deleted, and can then be attached again', async () => {
    const described = formOf(photo, { description: 'Möwen "am" Meer \\ 🌊', focus: '0.5,-1' });
    const [first, second] = [await ada.upload(described), await ada.upload(described)];
    const { post } = await ada.post([{ id: second.id, description: 'better', focus: null }, { id: first.id }]);
    expect(post.media).toMatchObject([
      { id: second.id, description: 'better', focus: null },
      { url: unsigned(first.url), description: 'Möwen "am" Meer \\ 🌊', focus: { x: 0.5, y: -1 } },
    ]);
    expect((await download(post.media[1].url)).headers['cache-control']).toBe('public, max-age=86400, immutable');
    await ada.mutate(`deletePost(input: { id: "${post.id}" }) { position }`);
    for (const url of [post.media[1].url, post.media[1].previewUrl, first.url]) expect(await statusOf(url)).toBe(404);
    await ada.post([{ id: first.id }]);
    expect(await statusOf(post.media[1].url)).toBe(200);
  });

  test('a retry creates one post, and reusing its command id with other images is rejected', async () => {
    const [{ id }, other, once] = [await ada.upload(), await ada.upload(), { commandId: 'once' }];
    expect(await ada.post([{ id }], once)).toEqual(await ada.post([{ id }], once));
    expect((await ada.post([{ id: other.id }], once)).userErrors).toMatchObject([{ code: 'command-id-reused' }]);
    expect([await statusOf(other.url), await statusOf(unsigned(other.url))]).toEqual([200, 404]);
  });

  test('a post accepts up to four distinct images that its author uploaded', async () => {
    const [{ id }, foreign] = [await ada.upload(), await (await system.createUser('bob')).upload()];
    for (const wrong of [foreign.id, '0'.repeat(32), '\0'])
      expect((await ada.post([{ id }, { id: wrong }])).userErrors).toEqual([{ code: 'media-not-found', field: ['input', 'media', '1'] }]);
    await expect(ada.post([{ id }, { id }])).rejects.toThrow('attached twice');
    await expect(ada.post([1, 2, 3, 4, 5].map((each) => ({ id: each })))).rejects.toThrow('at most 4');
    expect((await ada.post([])).userErrors).toMatchObject([{ code: 'post-empty' }]);
  });

  test('avatars and header images are cropped, can be replaced or removed, and are hidden by a suspension', async () => {
    const eve = await system.createUser('eve');
    const uploadAs = (purpose: string) => eve.upload(formOf(sample('animated.gif'), { purpose }));
    const update = async (input: string) =>
      (await eve.mutate(`updateProfile(input: { ${input} }) { user { bio avatar { id } header { id } } }`)).user;
    const [avatar, header, next, posted] = [
      await uploadAs('avatar'),
      await uploadAs('header'),
      await uploadAs('avatar'),
      await uploadAs('post'),
    ];
    const statuses = () => Promise.all([avatar, header, next, posted].map(({ url }) => statusOf(unsigned(url))));
    expect([avatar, header]).toMatchObject([
      { width: 400, height: 400, animated: false },
      { width: 1_500, height: 500 },
    ]);
    await eve.post([{ id: posted.id }]);
    await expect(update(`avatar: "${header.id}"`)).rejects.toThrow('Upload it again with the purpose "avatar"');
    await update(`avatar: "${avatar.id}", header: "${header.id}"`);
    expect(await update(`bio: "hi", avatar: "${avatar.id}"`)).toEqual({ bio: 'hi', avatar: { id: avatar.id }, header: { id: header.id } });
    expect(await statuses()).toEqual([200, 200, 404, 200]);
    expect(await update(`avatar: "${next.id}", header: null`)).toEqual({ bio: 'hi', avatar: { id: next.id }, header: null });
    expect(await statuses()).toEqual([404, 404, 200, 200]);
    await system.services.commands.send(eve.id as UserId, { type: 'SuspendAccount', byOperator: true });
    await system.caughtUp();
    expect(await statuses()).toEqual([404, 404, 404, 404]);
  });

  test.each(['followers', 'unheard-of'])('a stored post with the visibility "%s" is treated as followers-only', async (visibility) => {
    const { log, clock, random } = system.services;
    const author = await system.createUser(visibility.slice(0, 5));
    const { id, url } = await author.upload();
    const [postId, stream] = [newPostId(clock, random), userStreamOf(author.id as UserId)];
    const details = { visibility: visibility as 'followers', media: [{ id, width: 1, height: 1, animated: false, blurhash: '' }] };
    await log.append(stream, await log.head(stream), {
      time: clock.now(),
      events: [{ type: 'PostCreated', postId, text: '#secret', details }],
    });
    await system.caughtUp();
    const seen = await system.gql(`{ post(id: "${postId}") { id } hashtagTimeline(tag: "secret") { edges { cursor } } }`, {}, ada.token);
    expect(seen).toEqual({ post: null, hashtagTimeline: { edges: [] } });
    expect([await statusOf(unsigned(url)), await statusOf(url)]).toEqual([404, 200]);
  });
});

test('without ffmpeg, GraphQL and the instance document offer no video or audio', async () => {
  expect((await gql(system.url, '{ uploadLimits { video { bytesMax } audio { bytesMax } } }')).uploadLimits).toEqual({
    video: null,
    audio: null,
  });
  const instance = (await download(`${system.url}/api/v2/instance`)).bytes.toString();
  expect(instance).toContain('"video_size_limit":0');
  expect(instance).not.toMatch(/"(video|audio)\//);
});
