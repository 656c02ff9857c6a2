import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { gql, register } from '../support/graphql-client.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { endOrphans, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { translator } from '../support/translator.ts';
import { openFromMore, openWindows, type Window, type Windows } from '../support/windows.ts';
import { createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { mediaTests } from './features/media.ts';

const chromium = await findBrowser();
const hostile = `<img src=x onerror="alert('run')"><script>alert('run')</script>`;

describe.skipIf(chromium === undefined)('the website behind a proxy with a path prefix (skipped without Chromium)', () => {
  let directory: TempDir;
  let proxy: Awaited<ReturnType<typeof startPathProxy>>;
  let starling: StarlingProcess;
  let windows: Windows;

  async function start() {
    starling = await startStarling({
      dataDirectory: join(directory.path, 'data'),
      args: ['--public-url', proxy.url, '--rates', 'off', '--suggest', 'lars,kind,rude'],
    });
    proxy.forwardTo(starling.url);
  }

  beforeAll(async () => {
    directory = await createTempDir('site');
    proxy = await startPathProxy('/sky');
    await createLivedInData(join(directory.path, 'data'));
    [windows] = await Promise.all([openWindows(), start()]);
  });
  afterEach(() => windows.vacate());
  afterAll(async () => {
    await windows?.close();
    await starling?.stop();
    await proxy?.close();
    await endOrphans(directory.path);
    await directory.remove();
  });

  async function signUp(handle: string, name: string): Promise<Window> {
    const window = await windows.open();
    await window.goto(`${proxy.url}/join`);
    await window.getByLabel('Username').fill(` @${handle.toUpperCase()} `);
    await window.getByLabel('Display name', { exact: true }).fill(name);
    await window.getByLabel('Password', { exact: true }).fill('correct horse');
    await window.locator('form').getByRole('button', { name: 'Sign up' }).click();
    await window.getByRole('heading', { name: 'Home' }).waitFor();
    return window;
  }
  const runCommand = (...command: string[]) => runStarling([...command, '--data', join(directory.path, 'data')]);
  async function registerAll<Handle extends string>(...handles: Handle[]): Promise<Record<Handle, string>> {
    const people = await Promise.all(handles.map(async (handle) => [handle, (await register(starling.url, handle)).token]));
    return Object.fromEntries(people) as Record<Handle, string>;
  }
  async function publish(token: string, text: string, inReplyTo?: string): Promise<{ readonly id: string; readonly url: string }> {
    const create = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id url } } }';
    return (await gql(starling.url, create, { input: { text, inReplyTo } }, token)).createPost.post;
  }
  async function write(window: Window, text: string) {
    await window.getByLabel('What’s happening?').fill(text);
    await window.getByRole('button', { name: 'Post', exact: true }).click();
  }

  describe('images', () => {
    mediaTests(() => ({ site: proxy.url, gateway: starling.url, windows }));
  });

  test('a post is pinned to the profile, where others see it first, and unpinned', async () => {
    const { pia } = await registerAll('pia');
    for (const text of ['Who I am', 'What I had for lunch']) await publish(pia, text);
    const [own, other] = await Promise.all([windows.open(), windows.open({ viewport: { width: 390, height: 800 } })]);
    const choose = async (name: string) => {
      await own.getByRole('article').filter({ hasText: 'Who I am' }).first().getByRole('button', { name: 'More' }).click();
      await own.getByText(name, { exact: true }).click();
    };
    await own.logInWithToken(proxy.url, pia);
    await own.goto(`${proxy.url}/@pia`);
    await choose('Pin to profile');
    await own.getByText('Pinned', { exact: true }).waitFor();
    await other.goto(`${proxy.url}/@pia`);
    expect(await other.getByRole('article').first().textContent()).toMatch(/^Pinned.*Who I am/);
    await choose('Unpin');
    await own.getByText('Pinned', { exact: true }).waitFor({ state: 'detached' });
    expect([...own.complaints, ...other.complaints]).toEqual([]);
  });

  test('delivers posts and replies live, escapes HTML, and survives a killed gateway', async () => {
    const [alma, bob] = await Promise.all([signUp('alma', `Alma ${hostile}`.slice(0, 50)), signUp('bob', 'Bob')]);

    await bob.follow(`${proxy.url}/@alma`);
    await bob.getByRole('main').getByRole('button', { name: 'Follow Alma' }).click();
    await bob.getByRole('main').getByRole('button', { name: 'Following Alma' }).waitFor();
    await bob.getByRole('link', { name: 'Home', exact: true }).click();
    await bob.getByText('You have reached the end.').or(bob.getByText('Your timeline is empty')).waitFor();

    await write(alma, hostile);
    await alma.getByRole('feed').getByText(hostile).waitFor();
    await bob.getByRole('button', { name: '1 new post' }).click();
    const post = bob.getByRole('article').filter({ hasText: hostile });
    await post.getByRole('button', { name: 'Like' }).click();
    await post.getByRole('button', { name: 'Reply' }).click();
    await alma.getByRole('article').filter({ hasText: hostile }).locator('time').click();
    await alma.getByRole('heading', { name: 'Thread' }).waitFor();
    await bob.getByRole('dialog').getByRole('textbox', { name: 'Reply to' }).fill('Nice try!');
    await bob.getByRole('dialog').getByRole('button', { name: 'Reply', exact: true }).click();
    await alma.getByText('Nice try!').waitFor();
    await alma.getByRole('link', { name: 'Notifications 3 unread' }).waitFor();
    expect(alma.url()).toMatch(/\/sky\/@alma\/\d{18}$/);

    await starling.kill();
    await alma.getByRole('link', { name: 'Home', exact: true }).click();
    await write(alma, 'It is dark.');
    await alma.getByText('Sending…').waitFor();
    await endOrphans(directory.path);
    await start();
    await bob.getByRole('button', { name: /1 new post/ }).click();
    await bob.getByRole('feed').getByText('It is dark.').waitFor();
    await alma.reload();
    await alma.getByRole('feed').getByText('It is dark.').waitFor();
    expect(await alma.getByText('It is dark.').count()).toBe(1);

    for (const window of [alma, bob]) {
      expect(window.complaints).toEqual([]);
      expect([...window.origins]).toEqual([new URL(proxy.url).origin]);
    }
  });

  test('returns to the previous page after login, and keeps a draft when the session ends', async () => {
    const { token } = await register(starling.url, 'cora');
    const cora = await windows.open();
    await cora.goto(`${proxy.url}/everyone`);
    await runCommand('registration', 'close');
    await cora.getByRole('link', { name: 'Sign up', exact: true }).click();
    await cora.getByText('Sign-ups are closed.').waitFor();
    await runCommand('registration', 'open');
    await cora.getByRole('main').getByRole('link', { name: 'Log in' }).click();
    await cora.locator('[name=username]:focus').waitFor();
    await cora.keyboard.type('@Cora ');
    await cora.keyboard.press('Tab');
    await cora.keyboard.type('correct horse battery');
    await cora.getByRole('button', { name: 'Show password' }).click();
    expect(await cora.getByLabel('Password', { exact: true }).getAttribute('type')).toBe('text');
    await cora.getByLabel('Password', { exact: true }).press('Enter');
    await cora.getByRole('button', { name: 'New post' }).click();
    await cora.getByRole('dialog').waitFor();
    await cora.keyboard.type('A long thought');
    await gql(starling.url, 'mutation { logoutEverywhere { userErrors { code } } }', {}, token);
    await cora.getByRole('dialog', { name: 'Your session has ended' }).waitFor();
    await cora.keyboard.type('correct horse battery');
    await cora.keyboard.press('Enter');
    await cora.getByRole('dialog', { name: 'New post' }).waitFor();
    await cora.keyboard.type(', and its end');
    await cora.getByRole('dialog').getByRole('button', { name: 'Post', exact: true }).click();
    await cora.getByRole('article').filter({ hasText: 'A long thought, and its end' }).waitFor();
    expect(cora.url()).toBe(`${proxy.url}/everyone`);
  });

  test('keeps the order of keys that are pressed before the composer is first painted', async () => {
    const { token } = await register(starling.url, 'quinn');
    const quinn = await windows.open();
    await quinn.logInWithToken(proxy.url, token);
    await quinn.goto(`${proxy.url}/everyone`);
    const open = quinn.getByRole('button', { name: 'New post' });
    const field = quinn.getByRole('dialog').getByRole('textbox');
    await open.click();
    await field.fill('A long');
    await quinn.keyboard.press('Escape');
    await field.waitFor({ state: 'detached' });
    await open.focus();
    // A message is a task of its own, like a key press, but does not wait for a frame.
    await quinn.evaluate(`(async () => {
      const { port1, port2 } = new MessageChannel();
      document.activeElement.click();
      await new Promise((resolve) => new MutationObserver(resolve).observe(document.body, { childList: true, subtree: true }));
      for (const key of ' thought') {
        document.execCommand('insertText', false, key);
        port2.postMessage(null);
        await new Promise((resolve) => (port1.onmessage = resolve));
      }
    })()`);
    expect(await field.inputValue()).toBe('A long thought');
  });

  test('keeps focus while composing, preserves rejected posts, and discards drafts on logout', async () => {
    const [{ token }, { token: author }] = await Promise.all([register(starling.url, 'fritz'), register(starling.url, 'dana')]);
    const parents = { nobody: await publish(author, 'Soon gone: nobody'), 'no one': await publish(author, 'Soon gone: no one') };
    const fritz = await windows.open();
    await fritz.logInWithToken(proxy.url, token);
    await fritz.goto(`${proxy.url}/`);
    const text = fritz.getByLabel('What’s happening?');
    const button = (name: string) => fritz.getByRole('main').getByRole('button', { name, exact: true });

    // Typing in the composer must not trigger keyboard shortcuts.
    await button('Content warning').click();
    await fritz.keyboard.type('health');
    await fritz.keyboard.press('Enter');
    await fritz.keyboard.type('No');
    await button('Audience: Public').click();
    await fritz.keyboard.type(' joke');
    expect(await fritz.getByRole('textbox', { name: 'Content warning' }).inputValue()).toBe('health');
    expect(await text.inputValue()).toBe('No joke');

    // Each parent is deleted while its reply is being written. Both rejected replies are kept, and so is the existing draft.
    await fritz.getByRole('link', { name: 'Community' }).click();
    for (const [name, { id }] of Object.entries(parents)) {
      const reply = `To ${name}`;
      const parent = fritz
        .getByRole('feed')
        .getByRole('article')
        .filter({ hasText: `Soon gone: ${name}` });
      await parent.getByRole('button', { name: 'Reply' }).click();
      await fritz.getByRole('dialog').getByRole('textbox').fill(reply);
      await gql(starling.url, 'mutation ($id: ID!) { deletePost(input: { id: $id }) { position } }', { id }, author);
      await parent.waitFor({ state: 'detached' });
      await fritz.keyboard.press('Control+Enter');
      await fritz.getByRole('link', { name: 'Show' }).click();
      await fritz.getByRole('article').filter({ hasText: reply }).getByText('Post not found.').waitFor();
      await fritz.goBack();
    }
    await fritz.reload();
    await fritz.getByRole('link', { name: 'Home', exact: true }).click();
    await fritz.getByRole('article').filter({ hasText: 'To no one' }).getByRole('button', { name: 'Delete' }).click();
    await fritz.getByRole('article').filter({ hasText: 'To nobody' }).getByRole('button', { name: 'Edit' }).click();
    await fritz.getByRole('dialog').getByText('This will be a new post instead.').waitFor();
    await fritz.keyboard.type(' at all');
    await fritz.getByRole('dialog').getByRole('button', { name: 'Post', exact: true }).click();
    await fritz.getByRole('feed').getByText('To nobody at all').waitFor();
    expect(await fritz.getByText('Post not found.').count()).toBe(0);
    expect(await text.inputValue()).toBe('No joke');

    // The profile of a user who blocks the viewer must not claim that they have never posted.
    await publish(author, 'Still here');
    await gql(starling.url, 'mutation { block(input: { handle: "fritz" }) { position } }', {}, author);
    await fritz.follow(`${proxy.url}/@dana`);
    await fritz.getByText('There are no posts to show here.').waitFor();

    await openFromMore(fritz, 'Settings');
    await fritz.getByRole('link', { name: 'Account and security' }).click();
    await fritz.getByText('nobody can sign up with your current or former usernames').waitFor();
    await button('Log out').click();
    await fritz.getByRole('button', { name: 'Discard and log out' }).click();
    await fritz.getByRole('link', { name: 'Log in' }).waitFor();
    expect(JSON.stringify(await fritz.context().storageState())).not.toContain('joke');
    expect(fritz.complaints).toEqual([]);
  });

  test('reloads a page whose scripts belong to another version', async () => {
    const window = await windows.open();
    await window.route('**/assets/*.js', (route) => route.fulfill({ status: 404 }), { times: 2 });
    await window.goto(`${proxy.url}/login`);
    await window.getByRole('heading', { name: 'Welcome back' }).waitFor();
  });

  test('retries a post that reaches a gateway with an older schema', async () => {
    const { token } = await register(starling.url, 'olga');
    const olga = await windows.open();
    await olga.logInWithToken(proxy.url, token);
    await olga.goto(`${proxy.url}/`);
    let attempts = 0;
    await olga.route('**/graphql', (route) => {
      const body = route.request().postData()!;
      const isOlder = body.includes('createPost') && ++attempts === 1;
      return route.continue(isOlder ? { postData: body.replace('blurhash', 'notYetKnown') } : {});
    });
    await write(olga, 'Between two versions');
    await olga.getByRole('feed').getByText('Between two versions').waitFor();
    expect(attempts).toBe(2);
  });

  test('never shows a blank page when scripts fail or the session cannot be loaded', async () => {
    const { token } = await register(starling.url, 'joris');
    const joris = await windows.open();
    await joris.route('**/assets/*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: 'too new for this browser' }));
    await joris.goto(`${proxy.url}/@joris`);
    await joris.getByText('0 posts · 0 followers · 0 following').waitFor();
    await joris.unroute('**/assets/*.js');
    await joris.logInWithToken(proxy.url, token);
    await joris.route('**/graphql', (route) => route.abort());
    await joris.goto(`${proxy.url}/`);
    await joris.getByText('Cannot connect to Starling.').waitFor();
    await joris.unroute('**/graphql');
    await joris.getByRole('heading', { name: 'Home' }).waitFor();
  });

  test('collapses hundreds of line breaks, and clips stacked combining marks', async () => {
    const [{ token }, { token: other }] = await Promise.all([register(starling.url, 'piler'), register(starling.url, 'quiet')]);
    const post = 'mutation ($text: String!) { createPost(input: { text: $text }) { post { id } } }';
    await gql(starling.url, post, { text: `Far${'\n'.repeat(300)}away` }, token);
    await gql(starling.url, post, { text: [...'Piles'].map((letter) => letter + '\u0302'.repeat(99)).join('') }, token);
    await gql(starling.url, post, { text: 'Calm words' }, other);
    const window = await windows.open();
    await window.goto(`${proxy.url}/everyone`);
    const calm = window.getByRole('article').filter({ hasText: 'Calm words' });
    const besidePiles = await calm.screenshot();
    await window.getByText('\u0302'.repeat(9)).evaluate((text) => (text.textContent = 'Piles'));
    expect(besidePiles.equals(await calm.screenshot())).toBe(true);

    const long = window.getByRole('article').filter({ hasText: 'away' });
    const height = async () => (await long.boundingBox())!.height;
    expect(await height()).toBeLessThan(500);
    await long.getByRole('button', { name: 'Show more' }).click();
    await long.getByRole('button', { name: 'Show less' }).waitFor();
    expect(await height()).toBeGreaterThan(5_000);
  });

  test('renders only the part of a long list that is near the viewport', async () => {
    const { token } = await register(starling.url, 'zoe');
    const posts = Array.from({ length: 10 }, (_, index) => `p${index}: createPost(input: { text: "${index}" }) { position }`).join(' ');
    await Promise.all(Array.from({ length: 8 }, () => gql(starling.url, `mutation { ${posts} }`, {}, token)));
    const window = await windows.open();
    // Open the profile directly, with a trailing slash.
    await window.goto(`${starling.url}/readyz`);
    await window.goto(`${proxy.url}/@zoe/`);
    await window.getByRole('feed').waitFor();
    const end = window.getByText('You have reached the end.');
    let most = 0;
    while (!(await end.isVisible())) {
      await window.mouse.wheel(0, 2_000);
      most = Math.max(most, await window.getByRole('article').count());
    }
    expect(most).toBeGreaterThan(0);
    expect(most).toBeLessThan(80);

    // Neither a reload nor a new post changes the reading position.
    const inView = `[...document.querySelectorAll('article')].map((post) => [post.getBoundingClientRect().top, post.textContent]).find(([top]) => top > 0)`;
    // `mouse.wheel` does not wait for the scrolling that it causes.
    const isAtRest = `(async () => {
      const start = scrollY;
      for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame);
      return scrollY === start;
    })()`;
    await expect.poll(() => window.evaluate(isAtRest), { timeout: 20_000 }).toBe(true);
    const before = await window.evaluate(inView);
    await gql(starling.url, 'mutation { createPost(input: { text: "new" }) { position } }', {}, token);
    await window.reload();
    await expect.poll(() => window.evaluate(inView)).toEqual(before);
    await window.getByRole('button', { name: 'Back' }).click();
    await window.getByRole('heading', { name: 'Many small voices' }).waitFor();
    expect(window.url()).toBe(`${proxy.url}/`);
  });

  test('going back closes a dialog first, posts open in tabs, and links are copied without HTTPS', async () => {
    const { token } = await register(starling.url, 'mia');
    const mia = await windows.open();
    await mia.logInWithToken(proxy.url, token);
    await mia.addInitScript({ content: `Object.defineProperty(navigator, 'clipboard', { value: undefined })` });
    // The post search also shows matching users.
    await mia.goto(`${proxy.url}/search`);
    await mia.getByLabel('Search').fill('zoe');
    await mia.getByRole('region', { name: 'People, channels and hashtags' }).getByRole('link', { name: 'zoe @zoe' }).click();
    await mia.getByRole('link', { name: 'Community' }).click();
    const post = mia.getByRole('article').first();
    await post.getByRole('button', { name: 'Reply' }).click();
    await mia.getByRole('dialog').getByRole('textbox').fill('A thought');
    await mia.goBack();
    await mia.getByRole('dialog').waitFor({ state: 'detached' });
    await mia.getByRole('heading', { name: 'Community' }).waitFor();

    const path = new URL((await post.locator('.post-time').getAttribute('href'))!, proxy.url).href;
    const text = post.locator('.post-text');
    for (const click of [() => text.click({ modifiers: ['Control'] }), () => text.click({ button: 'middle' })]) {
      const [tab] = await Promise.all([mia.context().waitForEvent('page'), click()]);
      await tab.waitForURL(path);
      await tab.close();
    }
    await post.getByRole('button', { name: 'More' }).click();
    await mia.getByRole('menuitem', { name: 'Copy link' }).click();
    await mia.getByText('Copied.').waitFor();
    await mia.getByRole('button', { name: 'New post' }).click();
    await mia.keyboard.press('Control+V');
    expect(await mia.getByRole('dialog').getByRole('textbox').inputValue()).toBe(path);
    await mia.goBack();
    await mia.getByRole('dialog').waitFor({ state: 'detached' });
    // The router undoes the navigation that closed the dialog.
    await mia.waitForURL(`${proxy.url}/everyone`);
    await mia.goBack();
    await mia.waitForURL(`${proxy.url}/@zoe`);
    expect(mia.complaints).toEqual([]);
  });

  test('keeps working after the browser translates the page', async () => {
    const { token } = await register(starling.url, 'nele');
    const nele = await windows.open();
    await nele.logInWithToken(proxy.url, token);
    await nele.goto(`${proxy.url}/@zoe`);
    await nele.getByRole('feed').waitFor();
    await nele.evaluate(translator);
    const follow = nele.locator('main .follow');
    const counts = nele.locator('.profile-counts');
    expect([await follow.innerText(), await counts.innerText()]).toEqual(['«Follow»', expect.stringContaining('«0» «Followers»')]);
    await follow.click();
    await expect.poll(() => follow.innerText()).toBe('«Following»');
    await expect.poll(() => counts.innerText()).toContain('«1» «Follower»');

    const post = nele.getByRole('article').first();
    const like = post.locator('.heart');
    await like.click();
    await expect.poll(() => like.innerText()).toBe('«1»');
    // The count disappears during the click, which must not open the post.
    await like.getByText('1').click();
    await expect.poll(() => like.innerText()).toBe('');
    await nele.getByText('«Posts and replies»').click();
    await nele.getByRole('feed').waitFor();
    expect(await counts.innerText()).toContain('«1» «Follower»');
    expect(nele.complaints).toEqual([]);
  });

  test('does not suggest thread participants, applies mutes and blocks immediately, and orders new replies as a reload does', async () => {
    const { ilse, rude, kind, lars } = await registerAll('ilse', 'rude', 'kind', 'lars');
    await publish(rude, 'A plain word');
    await publish(kind, 'Bread is ready');
    const { id, url } = await publish(lars, 'My first drawing');
    await publish(rude, 'Go away', id);
    const reply = await publish(kind, 'I like it', id);
    await publish(lars, 'Thank you', reply.id);
    const window = await windows.open({ viewport: { width: 1280, height: 800 } });
    await window.logInWithToken(proxy.url, ilse);
    await window.goto(`${proxy.url}/`);

    // Following one user must not move the next Follow button.
    const emptyState = window.getByRole('main').locator('.empty');
    await emptyState.getByRole('button', { name: 'Follow lars' }).waitFor();
    const box = await emptyState.getByRole('button', { name: 'Follow kind' }).boundingBox();
    await emptyState.getByRole('button', { name: 'Follow lars' }).click();
    await window.getByRole('feed').getByText('My first drawing').waitFor();
    expect(await emptyState.getByRole('button', { name: 'Follow kind' }).boundingBox()).toEqual(box);

    await window.goto(url);
    const suggestions = window.getByRole('complementary').getByRole('article');
    await window.getByText('Thank you').waitFor();
    await suggestions.first().waitFor();
    expect(await suggestions.filter({ hasText: '@rude' }).count()).toBe(0);
    const replies = window.getByRole('region', { name: 'Replies' }).getByRole('article');
    const texts = () => replies.locator('.post-text').allTextContents();
    for (const text of ['One', 'Two', 'Three']) {
      await replies.filter({ hasText: 'I like it' }).getByRole('button', { name: 'Reply' }).click();
      await window.getByRole('dialog').getByRole('textbox').fill(text);
      await window.keyboard.press('Control+Enter');
      await replies.filter({ hasText: text }).waitFor();
    }
    const written = ['Go away', 'I like it', 'Thank you', 'One', 'Two', 'Three'];
    expect(await texts()).toEqual(written);
    await window.reload();
    await replies.nth(5).waitFor();
    expect(await texts()).toEqual(written);

    await replies.filter({ hasText: 'Go away' }).getByRole('button', { name: 'More' }).click();
    await window.getByRole('menuitem', { name: 'Block @rude' }).click();
    await window.getByRole('dialog').getByRole('button', { name: 'Block', exact: true }).click();
    await replies.filter({ hasText: 'I like it' }).getByRole('button', { name: 'More' }).click();
    await window.getByRole('menuitem', { name: 'Mute @kind' }).click();
    await window.getByText('Unavailable post').waitFor();
    expect(await texts()).toEqual(written.slice(2));
    await window.getByText('You muted @kind. They will not be notified.').waitFor();
    await window.getByRole('link', { name: 'Community' }).click();
    await window.getByRole('heading', { name: 'Community' }).waitFor();
    expect(await suggestions.filter({ hasText: /@rude|@kind/ }).count()).toBe(0);

    // A muted user's profile shows the mute, and still lists their posts.
    await window.follow(`${proxy.url}/@kind`);
    await window.getByRole('feed').getByText('Bread is ready').waitFor();
    await window.getByRole('main').getByRole('button', { name: 'Unmute kind' }).waitFor();
    await openFromMore(window, 'Settings');
    await window.getByRole('link', { name: 'Privacy and safety' }).click();
    for (const [list, end, begin] of [
      ['Muted', 'Unmute kind', 'Mute kind'],
      ['Blocked', 'Unblock rude', 'Block rude'],
    ] as const) {
      await window.getByText(list, { exact: true }).click();
      await window.getByRole('main').getByRole('button', { name: end }).click();
      await window.getByRole('main').getByRole('button', { name: begin }).waitFor();
    }
    expect(window.complaints).toEqual([]);
  });

  test('removes an undone repost from the badge and the notifications, and stops the animation automatically', async () => {
    const { levi, karl, otto } = await registerAll('levi', 'karl', 'otto');
    const { id } = await publish(levi, 'A song');
    const window = await windows.open({ viewport: { width: 1280, height: 800 }, reducedMotion: 'no-preference' });
    await window.clock.install();
    await window.logInWithToken(proxy.url, levi);
    await window.goto(`${proxy.url}/`);
    await window.getByRole('feed').getByText('A song').waitFor();
    await gql(starling.url, 'mutation ($id: ID!) { like(input: { id: $id }) { position } }', { id }, karl);
    await gql(starling.url, 'mutation ($id: ID!) { repost(input: { id: $id }) { position } }', { id }, otto);
    await window.getByRole('link', { name: 'Notifications 2 unread' }).waitFor();
    await gql(starling.url, 'mutation ($id: ID!) { undoRepost(input: { id: $id }) { position } }', { id }, otto);
    await window.getByRole('link', { name: 'Notifications 1 unread' }).click();
    await window.getByText('karl liked your post').waitFor();

    await window.getByRole('button', { name: 'Play animation' }).click();
    await window.getByRole('button', { name: 'Pause animation' }).waitFor();
    await window.clock.runFor(5_000);
    await window.getByRole('button', { name: 'Play animation' }).waitFor();
    expect(window.complaints).toEqual([]);
  });

  test('does not link unknown handles, and ends a link where its URL ends', async () => {
    const { uma } = await registerAll('uma', 'silent');
    const { url } = await publish(uma, '@nobody_here and @Silent: 「https://example.org/a」を見て Www.example.com');
    const window = await windows.open();
    await window.goto(url);
    const links = () => window.locator('.focal .post-text a').evaluateAll((all) => all.map((link) => link.href));
    await expect.poll(links).toEqual([`${proxy.url}/@silent`, 'https://example.org/a', 'https://www.example.com/']);
    await window.getByText('@nobody_here').waitFor();
  });

  test('keeps the direction of mentions, hashtags and dates in Arabic text', async () => {
    const { kaya } = await registerAll('kaya', 'hedy');
    const { url } = await publish(kaya, 'مرحبا @hedy كيف حالك #birds');
    const window = await windows.open({ locale: 'ar' });
    await window.goto(url);
    /** The characters of an element, from left to right. */
    const seen = (text: string) =>
      window.getByText(text, { exact: true }).evaluate((element) => {
        const node = element.firstChild!;
        const range = element.ownerDocument.createRange();
        const left = (index: number) => {
          range.setStart(node, index);
          range.setEnd(node, index + 1);
          return range.getBoundingClientRect().left;
        };
        return [...node.textContent!].map((letter, index) => ({ letter, left: left(index) })).toSorted((a, b) => a.left - b.left);
      });
    for (const text of ['@hedy', '#birds']) expect((await seen(text)).map(({ letter }) => letter).join('')).toBe(text);
    expect(await window.locator('.focal-time time').evaluate((time) => time.matches(':dir(rtl)'))).toBe(true);
    await window.follow(`${proxy.url}/@kaya`);
    expect(await window.locator('.profile-handle :dir(ltr)').innerText()).toBe('@kaya');
  });
});
