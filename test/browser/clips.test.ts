import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { ffmpeg, ffmpegMissing, generateClip, phoneClip, slowClip, tone } from '../support/clips.ts';
import { gql, register } from '../support/graphql-client.ts';
import { formOf, postImages, upload } from '../support/images.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });
const attach = (window: Window, name: string, mimeType: string, buffer: Buffer) =>
  window.locator('input[type=file][multiple]').setInputFiles({ name, mimeType, buffer });
/** Playwright would guess a type from the name. The padding is an MP4 box that players skip. */
const attachWithoutType = (window: Window, name: string, buffer: Buffer, paddingBytes = 0) =>
  window.locator('input[type=file][multiple]').evaluate(
    (input, [fileName, bytes, size]) => {
      const padding = new Uint8Array(size);
      if (size > 0) padding.set([size >> 24, (size >> 16) & 255, (size >> 8) & 255, size & 255, 102, 114, 101, 101]);
      const transfer = new (Reflect.get(globalThis, 'DataTransfer'))();
      transfer.items.add(new File([new Uint8Array(bytes), padding], fileName));
      Object.assign(input, { files: transfer.files }).dispatchEvent(new Event('change', { bubbles: true }));
    },
    [name, [...buffer], paddingBytes] as const,
  );
const submit = (window: Window) => window.locator('.composer [type=submit]').click();

async function play(window: Window, kind: 'video' | 'audio'): Promise<void> {
  await window.getByRole('button', { name: `Play ${kind}` }).click();
  await eventually(() => window.evaluate(`document.querySelector('${kind}').currentTime > 0`), `the ${kind} plays`);
}

describe.skipIf(ffmpegMissing || (await findBrowser()) === undefined)('video and audio (skipped without Chromium and ffmpeg)', () => {
  let system: WholeSystem, windows: Windows, url: string;
  beforeAll(async () => {
    [system, windows] = await Promise.all([startWholeSystem({ ffmpeg }), openWindows()]);
    [url] = system.urls;
  });
  afterEach(() => windows.vacate());
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
  });

  async function join(handle: string) {
    const [{ token }, window] = await Promise.all([register(url, handle), windows.open()]);
    await window.logInWithToken(url, token);
    await window.goto(url);
    return Object.assign(window, { token });
  }

  test("a phone's large, rotated HDR video without a type plays upright, and is downloaded only on request", async () => {
    const ada = await join('ada');
    await attachWithoutType(ada, 'IMG_0001.MOV', await phoneClip('arib-std-b67'), 17 * 2 ** 20);
    await ada.getByLabel('Alt text for file 1').fill('A red corner');
    await submit(ada);
    await ada.locator('video[aria-label="A red corner"]').waitFor();
    expect(await axeViolations(ada, 'main')).toEqual([]);
    expect(await ada.evaluate(`document.querySelector('video').readyState`)).toBe(0);
    await play(ada, 'video');
    const frame = await ada.evaluate(`{
      const video = document.querySelector('video');
      const canvas = new OffscreenCanvas(180, 320).getContext('2d');
      canvas.drawImage(video, 0, 0);
      const colorAt = (x, y) => (([red, , blue]) => (red > blue ? 'red' : 'blue'))(canvas.getImageData(x, y, 1, 1).data);
      [video.videoWidth, video.videoHeight, colorAt(20, 20), colorAt(160, 20), colorAt(20, 300)];
    }`);
    expect(frame).toEqual([180, 320, 'red', 'blue', 'blue']);
    expect(ada.complaints).toEqual([]);

    await ada.goto((await ada.locator('video').getAttribute('src'))!);
    await eventually(() => ada.evaluate(`document.querySelector('video').videoWidth === 180`), 'the file plays in a tab of its own');
  });

  test("the browser's own recording plays, after a sensitive post is revealed", async () => {
    const ben = await join('ben');
    const recorded = await ben.evaluate<number[]>(`new Promise((resolve) => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 161, height: 121 });
      const context = canvas.getContext('2d');
      const recorder = new MediaRecorder(canvas.captureStream());
      const chunks = [];
      const drawing = setInterval(() => context.fillRect(chunks.length, 0, 9, 9), 30);
      recorder.ondataavailable = ({ data }) => data.size > 0 && chunks.push(data) === 6 && recorder.stop();
      recorder.onstop = async () => resolve([...new Uint8Array(await new Blob(chunks).arrayBuffer())], clearInterval(drawing));
      recorder.start(100);
    })`);
    const { id, error } = await upload(url, ben.token, formOf(Buffer.from(recorded)));
    expect(error).toBeUndefined();
    await postImages(url, ben.token, [{ id }], { sensitive: true });
    await system.caughtUp();
    await ben.follow(`${url}/@ben`);
    await button(ben, 'Show video').waitFor();
    expect(await ben.locator('video').count()).toBe(0);
    await button(ben, 'Show video').click();
    await play(ben, 'video');
  });

  test('bad files are explained, and a reload keeps the draft and the transcoding', async () => {
    const cleo = await join('cleo');
    const pending = () => system.services.database.query({ text: 'select id from starling.transcodes' });
    await cleo.locator('.composer textarea').fill('My holiday');
    await attach(cleo, 'cut.mov', 'video/quicktime', (await phoneClip()).subarray(0, 3_000));
    await attach(cleo, 'list.mp4', 'video/mp4', Buffer.from('#EXTM3U\npart.ts\n'));
    await attach(cleo, 'long', 'application/octet-stream', await slowClip());
    await cleo.getByText('Processing…').waitFor();
    const before = await pending();
    await cleo.reload();
    for (const text of ['incomplete or damaged', 'is a playlist', 'Processing…']) await cleo.getByText(text).waitFor();
    expect(await cleo.locator('.composer textarea').first().inputValue()).toBe('My holiday');
    expect(await pending()).toEqual(before);
    await button(cleo, 'Remove file 3').click();
    await eventually(async () => (await pending()).length === 0, 'the transcoding is canceled');
  });

  test('audio plays in a direct message', async () => {
    const [dan] = await Promise.all([join('dan'), register(url, 'eve')]);
    await system.caughtUp();
    await gql(url, 'mutation { sendMessage(input: { to: ["eve"], text: "Listen" }) { position } }', {}, dan.token);
    await system.caughtUp();
    await dan.follow(`${url}/messages`);
    await dan.getByText('Listen').click();
    await attachWithoutType(dan, 'memo', await generateClip('ogg', tone()));
    await dan.getByLabel('Alt text for file 1').waitFor();
    await button(dan, 'Send').click();
    await play(dan, 'audio');
    await dan.follow(`${url}/settings/data`);
    await dan.getByText(/audio files take up [\d.]+ MB/).waitFor();
    expect(dan.complaints).toEqual([]);
  });

  test('a site without ffmpeg says so, and uploads nothing', async () => {
    const [plain, fay] = await Promise.all([startWholeSystem(), windows.open()]);
    try {
      const [site] = plain.urls;
      await fay.route('**/media?*', (route) => route.abort());
      await fay.logInWithToken(site, (await register(site, 'fay')).token);
      await fay.goto(site);
      await button(fay, 'Add images (this site does not accept video or audio)').waitFor();
      await attach(fay, 'clip.mp4', 'video/mp4', Buffer.from('unread'));
      await fay.getByText('by installing ffmpeg').waitFor();
      await fay.goto(`${site}/about`);
      await fay.getByText('by installing ffmpeg').waitFor();
    } finally {
      await plain.stop();
    }
  });
});
