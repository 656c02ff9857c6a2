import { readFile } from 'node:fs/promises';
import type { Locator } from 'playwright-core';
import sharp from 'sharp';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { gql, register } from '../../support/graphql-client.ts';
import { axeViolations, openFromMore, type Window, type Windows } from '../../support/windows.ts';

const addImages = /^Add images/;
const phone = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };
const sample = (name: string) => readFile(new URL(`../../pictures/${name}`, import.meta.url));
const button = (within: Window | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true });

export function mediaTests(stage: () => { site: string; gateway: string; windows: Windows }): void {
  let site: string, gateway: string, windows: Windows;
  const opened: Window[] = [];
  beforeAll(() => void ({ site, gateway, windows } = stage()));
  afterEach(() => {
    const complaints = opened.splice(0).flatMap((window) => window.complaints);
    if (complaints.length > 0) throw new Error(complaints.join('; '));
  });

  async function open(options?: Parameters<Windows['open']>[0]): Promise<Window> {
    const window = await windows.open(options);
    opened.push(window);
    return window;
  }
  async function openAsNewUser(handle: string, path: string, options?: Parameters<Windows['open']>[0]) {
    const [{ token }, window] = await Promise.all([register(gateway, handle), open(options)]);
    await window.logInWithToken(site, token);
    await window.goto(site + path);
    return Object.assign(window, { token });
  }
  /** Publishes a post with images keyed by their alt text, and returns its URL. */
  async function publish(token: string, images: Record<string, Buffer>, rest: object = {}): Promise<string> {
    const media = [];
    for (const [description, bytes] of Object.entries(images)) {
      const body = new FormData();
      body.append('file', new Blob([new Uint8Array(bytes)]), 'picture');
      const response = await fetch(`${gateway}/media`, { method: 'POST', headers: { authorization: `Bearer ${token}` }, body });
      media.push({ id: ((await response.json()) as { id: string }).id, description });
    }
    const create = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { url } } }';
    return (await gql(gateway, create, { input: { text: '', media, ...rest } }, token)).createPost.post.url;
  }

  test('a photo beyond the limits of the server is scaled down in the browser, and stays upright', async () => {
    const photographer = await openAsNewUser('photographer', '/');
    const photo = sharp({ create: { width: 10_000, height: 7_500, channels: 3, background: 'teal' } }).withMetadata({ orientation: 6 });
    const buffer = Buffer.concat([await photo.jpeg({ optimiseCoding: false }).toBuffer(), Buffer.alloc(16 * 1024 * 1024)]);
    const [chooser] = await Promise.all([photographer.waitForEvent('filechooser'), button(photographer, addImages).click()]);
    const [response] = await Promise.all([
      photographer.waitForResponse('**/media', { timeout: 60_000 }),
      chooser.setFiles({ name: 'photo.jpg', mimeType: 'image/jpeg', buffer }, { timeout: 60_000 }),
    ]);
    expect(await response.json()).toMatchObject({ width: 2_494, height: 3_325 });
  });

  test('attaches images by file picker, paste, drop and camera, and publishes them in order with alt text', async () => {
    const [alba, boris] = await Promise.all([openAsNewUser('alba', '/'), openAsNewUser('boris', '/everyone', phone)]);
    await choose(alba, addImages, 'orientation-6.jpg', 'photo.heic');
    await alba.getByText(/Use JPEG instead/).waitFor();
    expect(await button(alba, 'Post').isDisabled()).toBe(true);
    await transferFile(alba.getByLabel('What’s happening?'), 'paste', 'transparent.png');
    await transferFile(alba.getByRole('heading', { name: 'Home' }), 'drop', 'location.jpg');
    await choose(alba, addImages, 'photo.avif');
    await alba.getByText('You can attach up to 4 files.').waitFor();
    expect(await axeViolations(alba, '.composer')).toEqual([]);
    await button(alba, 'Remove image 2').click();
    await alba.getByLabel('Alt text for image 1').fill('Upright');
    await alba.getByLabel('Alt text for image 3').fill('x'.repeat(1_502));
    await alba.getByText('2 characters too long').waitFor();
    await alba.getByLabel('Alt text for image 3').fill('Dropped');
    expect(await alba.getByText('No alt text').count()).toBe(1);
    // Focus moves with the image.
    await button(alba, 'Move image 1 down').press('Enter');
    await alba.keyboard.press('Enter');
    await button(alba, 'Post').click();

    await boris.getByRole('button', { name: '1 new post' }).click();
    const images = boris.getByRole('feed').getByRole('img');
    await poll(() => loaded(images)).toEqual(['Image without alt text', 'Dropped', 'Upright']);
    expect(await images.last().evaluate((image) => image.naturalHeight > image.naturalWidth)).toBe(true);
    await poll(() => storedFiles(alba)).toBe(0);

    await boris.getByRole('button', { name: 'Reply' }).first().click();
    // Canceling the file picker must not close the dialog.
    await boris.locator('input[capture]').dispatchEvent('cancel', { bubbles: true });
    await choose(boris, 'Take a photo', 'display-p3.jpg');
    await button(boris.getByRole('dialog'), 'Reply').click();
    await alba.getByRole('link', { name: 'Notifications 1 unread' }).click();
    await poll(() => loaded(alba.getByRole('article', { name: 'boris: An attachment' }).getByRole('img'))).toHaveLength(1);
  });

  test('keeps attachments across reloads, disconnections and expired uploads, and deletes them on logout', async () => {
    const carla = await openAsNewUser('carla', '/');
    const feed = carla.getByRole('feed');
    const cut = gate();
    await carla.route('**/media', (route) => cut.passed.then(() => route.abort()));
    await choose(carla, addImages, 'location.jpg');
    await carla.getByRole('progressbar', { name: 'Uploading image 1' }).waitFor();
    cut.open();
    await carla.getByLabel('Alt text for image 1').fill('From a tunnel');
    await carla.getByText('Cannot connect').waitFor();
    await carla.reload();
    await poll(() => loaded(carla.locator('.thumbnail img'))).toHaveLength(1);
    await button(carla, 'Post').click();
    await button(carla, 'Stop').click();
    await button(carla, 'Edit').click();
    await button(carla.getByRole('dialog'), 'Post').click();
    await carla.reload();
    await carla.getByLabel('What’s happening?').fill('Text goes on');
    await button(carla, 'Post').click();
    await feed.getByText('Text goes on').waitFor();
    await carla.unroute('**/media');
    await poll(() => loaded(feed.getByRole('img'))).toEqual(['From a tunnel']);

    // Simulate an expired upload.
    await carla.route('**/media', (route) => route.fulfill({ json: { id: '0'.repeat(32) } }), { times: 1 });
    await choose(carla, addImages, 'location.jpg');
    await carla.getByLabel('Alt text for image 1').fill('From last week');
    await button(carla, 'Post').click();
    await poll(() => loaded(feed.getByRole('img'))).toEqual(['From last week', 'From a tunnel']);

    await transferFile(carla.getByLabel('What’s happening?'), 'drop', 16 * 1024 * 1024 + 1);
    await carla.getByText('up to 16 MB').waitFor();
    await choose(carla, addImages, 'location.jpg');
    await poll(() => storedFiles(carla)).toBe(1);
    await openFromMore(carla, 'Settings');
    await button(carla, 'Log out').click();
    await button(carla, 'Discard and log out').click();
    await poll(() => storedFiles(carla)).toBe(0);
  });

  test('loads images without layout shifts, hides them behind warnings, and plays animations on request', async () => {
    const { token } = await register(gateway, 'dora');
    const photo = await sample('orientation-6.jpg');
    await publish(token, { Spider: photo }, { contentWarning: 'Spiders' });
    await publish(token, { Wound: photo }, { sensitive: true });
    await publish(token, { a: photo, b: photo, c: photo, d: photo });
    await publish(token, { Tall: await blank(100, 3_000) });
    await publish(token, { Moving: await sample('animated.gif') });
    const window = await open({ viewport: { width: 390, height: 2_400 } });
    const line = gate();
    let requests = 0;
    await window.route('**/media/**', (route) => {
      requests += 1;
      return line.passed.then(() => route.continue());
    });
    await window.goto(`${site}/@dora`, { waitUntil: 'commit' });
    await window.getByText('Spiders').waitFor();
    const heights = () => window.locator('.gallery').evaluateAll((all) => all.map((each) => each.clientHeight as number));
    const before = await heights();
    expect(Math.max(...before)).toBeLessThan(500);
    line.open();
    const images = window.getByRole('feed').getByRole('img');
    await poll(() => loaded(images)).toEqual(['Moving', 'Tall', 'a', 'b', 'c', 'd']);
    expect(requests).toBe(6);
    await button(window, 'Show image').first().click();
    await button(window, 'Show').click();
    await poll(() => loaded(images)).toHaveLength(8);
    expect(await heights()).toEqual(before);

    const frames = async () => (await (await served(await images.first().getAttribute('src'))).metadata()).pages ?? 1;
    expect(await frames()).toBe(1);
    await button(window, 'Play').click();
    expect(await frames()).toBe(12);
  });

  test('supports keys, swipes and zoom in the image viewer, and closes it on Back', async () => {
    const emil = await openAsNewUser('emil', '/', phone);
    const large = await blank(1_200, 900);
    await emil.getByText('Your timeline is empty').waitFor();
    const url = await publish(emil.token, { First: large, Second: large, Third: large });
    await emil.getByRole('feed').locator('time').click();
    await emil.locator('.focal').getByRole('link', { name: 'First' }).press('Enter');
    const full = emil.getByRole('dialog', { name: 'Image viewer' });
    await poll(() => loaded(full.getByRole('img'))).toEqual(['First']);
    expect(await axeViolations(emil, '[role=dialog], dialog[open]')).toEqual([]);
    await emil.keyboard.press('h');
    await emil.keyboard.press('ArrowRight');
    await full.getByText('Second').waitFor();
    const screen = await emil.context().newCDPSession(emil);
    await screen.send('Input.synthesizeScrollGesture', { x: 350, y: 400, xDistance: -320, gestureSourceType: 'touch' });
    await full.getByText('Third').waitFor();
    await emil.keyboard.press('z');
    await poll(async () => (await full.getByRole('img').boundingBox())!.width).toBeGreaterThan(1_000);
    await emil.keyboard.press('Escape');
    await full.waitFor({ state: 'detached' });
    await emil.keyboard.press('Enter');
    await full.getByText('Third').waitFor();
    await emil.goBack();
    await full.waitFor({ state: 'detached' });
    await emil.waitForURL(url);
  });

  test('crops and displays an avatar and header image, and restores the default avatar on removal', async () => {
    const [felix, gus] = await Promise.all([openAsNewUser('felix', '/settings', phone), openAsNewUser('gus', '/notifications')]);
    await button(felix, 'Edit profile').click();
    await choose(felix, 'Choose avatar', 'not-a-picture.jpg');
    await button(felix, 'Save').click();
    await felix.getByText('Your avatar could not be saved.').waitFor();
    await choose(felix, 'Choose avatar', 'location.jpg');
    await choose(felix, 'Choose header image', 'orientation-6.jpg');
    await felix.getByLabel('Reposition header image').press('Home');
    expect(await axeViolations(felix, 'dialog[open]')).toEqual([]);
    await button(felix, 'Save').click();
    await felix.getByRole('dialog').waitFor({ state: 'detached' });
    await poll(() => loaded(felix.locator('main img.avatar'))).toHaveLength(1);

    await gql(gateway, 'mutation { follow(input: { handle: "gus" }) { position } }', {}, felix.token);
    await publish(felix.token, {}, { text: 'Hello @gus' });
    await poll(() => loaded(gus.locator('main img.avatar'))).toHaveLength(2);
    await gus.getByRole('link', { name: 'felix followed you' }).click();
    await poll(() => loaded(gus.locator('.profile img'))).toHaveLength(2);
    // The sample is red at the top left, and blue below.
    const header = await served(await gus.locator('.profile-banner img').getAttribute('src'));
    const [red, , blue] = await header
      .extract({ left: 5, top: (await header.metadata()).height - 5, width: 1, height: 1 })
      .raw()
      .toBuffer();
    expect(red).toBeGreaterThan(blue!);
    const { user } = await gql(gateway, '{ user(handle: "felix") { avatar { url } } }');
    expect(await (await fetch(gus.url())).text()).toContain(`"og:image" content="${user.avatar.url}"`);

    await button(felix, 'Edit profile').click();
    await button(felix, 'Remove avatar').click();
    await button(felix, 'Save').click();
    await felix.getByRole('dialog').waitFor({ state: 'detached' });
    await gus.reload();
    await gus.locator('.profile svg.avatar').waitFor();
    await poll(() => loaded(gus.locator('.profile img'))).toHaveLength(1);
  });

  test('shows images in link previews and server-rendered pages, unless they have a warning', async () => {
    const { token } = await register(gateway, 'otis');
    const photo = await sample('orientation-6.jpg');
    const window = await open({ javaScriptEnabled: false });
    const openGraph = (property: string) => window.locator(`meta[property="og:${property}"]`).getAttribute('content');
    const description = '"><b>A harbour';
    await window.goto(await publish(token, { [description]: photo }));
    expect(await loaded(window.locator('img:visible'))).toEqual([description]);
    expect(await (await served(await openGraph('image'))).metadata()).toMatchObject({ width: 480, height: 640 });
    expect([await openGraph('image:alt'), await openGraph('description')]).toEqual([description, description]);
    for (const hidden of [{ contentWarning: 'Spiders' }, { sensitive: true }]) {
      await window.goto(await publish(token, { Tarantula: photo }, hidden));
      expect(await openGraph('image')).toBe(`${site}/preview.png`);
      expect(await openGraph('description')).not.toContain('Tarantula');
      expect(await window.locator('img').isVisible()).toBe(false);
    }
  });
}

async function choose(window: Window, label: string | RegExp, ...names: string[]): Promise<void> {
  const [chooser] = await Promise.all([window.waitForEvent('filechooser'), button(window, label).click()]);
  // Phones report every image as JPEG.
  await chooser.setFiles(await Promise.all(names.map(async (name) => ({ name, mimeType: 'image/jpeg', buffer: await sample(name) }))));
}

/** `what` is the name of a sample image, or the size of a zero-filled file. */
async function transferFile(target: Locator, how: 'paste' | 'drop', what: string | number): Promise<void> {
  const bytes = typeof what === 'number' ? what : [...(await sample(what))];
  await target.evaluate(
    (element, given) => {
      const page = element.ownerDocument.defaultView;
      const data = new page.DataTransfer();
      data.items.add(new page.File([new page.Uint8Array(given.bytes)], 'picture'));
      const Kind = given.how === 'paste' ? page.ClipboardEvent : page.DragEvent;
      element.dispatchEvent(new Kind(given.how, { clipboardData: data, dataTransfer: data, bubbles: true, cancelable: true }));
    },
    { how, bytes },
  );
}

/** Returns the alt text of each image that has loaded. */
function loaded(images: Locator): Promise<string[]> {
  return images.evaluateAll((all) => all.filter((image) => image.naturalWidth > 0).map((image) => image.alt));
}

function storedFiles(window: Window): Promise<number> {
  return window.evaluate(`new Promise((resolve) => {
    indexedDB.open('starling:/sky/:pictures').onsuccess = ({ target }) => {
      target.result.transaction('files').objectStore('files').count().onsuccess = ({ target }) => resolve(target.result);
    };
  })`);
}

function poll<T>(read: () => Promise<T>) {
  return expect.poll(read, { timeout: 20_000 });
}

/** A promise that resolves when `open` is called. */
function gate() {
  let open = () => {};
  const passed = new Promise<void>((resolve) => (open = resolve));
  return { open, passed };
}

const served = async (url: string | null) => sharp(await (await fetch(url!)).arrayBuffer());
const blank = (width: number, height: number) =>
  sharp({ create: { width, height, channels: 3, background: 'teal' } })
    .jpeg()
    .toBuffer();
