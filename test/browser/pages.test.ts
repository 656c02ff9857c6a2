import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { findBrowser } from '../support/browser.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { languageGroups, password } from '../support/lived-in/people.ts';
import { newApp } from '../support/oauth-app.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { signUp, userClient } from '../support/user-client.ts';
import { upload } from '../support/images.ts';
import { startSmtpServer, type SmtpServer } from '../support/smtp-server.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

// Checks every page in Arabic at 360 and 1280 px, by keyboard and with axe. German has the longest labels, so its pages must also fit
// 360 px. Set STARLING_SCREENSHOTS to a folder to save screenshots.

const web = join(import.meta.dirname, '../../web');
const routes = readFileSync(join(web, 'site/app/routes.tsx'), 'utf8');
const [publicRoutes, loggedInRoutes] = routes
  .split('const loggedInRoutes')
  .map((table) => [...table.match(/(?<=^ +')\/[^']*(?=':)/gm)!]) as [string[], string[]];
const separatePages = readdirSync(web).flatMap((file) => file.match(/^(?!index).*(?=\.html$)/) ?? []);

const phone = 360;

/** A name of wide letters, in which a line cannot break. */
const longName = 'ص'.repeat(limits.nameGraphemesMax);
const longHandle = (start: string) => start.padEnd(limits.handleLengthMax, 'w');

const parameterizedRoutes = [
  '/@sami',
  '/@layla/followers',
  '/@layla/following',
  '/@layla/POST',
  '/tags/قوارب',
  '/lists/ID',
  '/channels/ID',
  '/channels/ID/members',
  '/messages/with',
];
const serverRendered = ['/', '/about', '/privacy', '/@sami', '/@layla/POST', '/nowhere'];

/** What the content must cause on a page, so that it is checked too. */
const banners: Record<string, readonly string[]> = { '/notifications': ['.filter-suggestion'] };

/** The other axe rules do not depend on the width. */
const layoutRules = ['target-size', 'scrollable-region-focusable', 'button-name', 'link-name'];

/** Latin text that is expected on an Arabic page: user content and names. */
const allowedLatin = [
  ...languageGroups.flatMap(({ people, texts, tags }) => [
    ...Object.values(people),
    ...texts.flatMap((text) => text.split('\n\n')),
    ...tags,
  ]),
  ...['that stays', 'that its author deletes', 'by somebody who leaves'].map((end) => `Something rude ${end}`),
  ...['pretends to be me', 'rude', 'spam', 'Perch', 'icecubesapp', 'node'],
  ...['Starling', 'JavaScript', 'API', 'UTC', 'HTTPS', 'localhost', 'ZIP', 'Firefox', 'Linux'],
  ...['Mastodon', 'Twitter/X', 'CSV', 'IP'],
  ...['a', 'b', 'c', 'd'].map(longHandle),
  ...['English', 'Deutsch', 'Español', 'Français'],
].toSorted((a, b) => b.length - a.length);
const isEnglish = (text: string) =>
  /[a-z]{2}/i.test(
    allowedLatin.reduce((rest, known) => rest.replaceAll(known, ''), text).replaceAll(/\w*@[\w.]*|https?:\S+|\b(layla|sami)\b/g, ''),
  );

test('has an example for every parameterized route', () => {
  const parts = parameterizedRoutes.flatMap((path) => path.split('/'));
  expect(routes.match(/(?<=(?:first|second) === ')\w+/g)!.filter((part) => !parts.includes(part))).toEqual([]);
});

describe.skipIf((await findBrowser()) === undefined)('all pages (skipped without Chromium)', () => {
  let system: WholeSystem;
  let smtp: SmtpServer;
  let proxy: Awaited<ReturnType<typeof startPathProxy>>;
  let windows: Windows;
  let window: Window, german: Window;
  let scene: Awaited<ReturnType<typeof createContent>>;

  beforeAll(async () => {
    [smtp, proxy, windows] = await Promise.all([startSmtpServer(), startPathProxy('/sky'), openWindows()]);
    system = await startWholeSystem({ livedIn: true, ...smtp.settings, publicUrl: proxy.url, operators: 'layla', rates: 'off' });
    proxy.forwardTo(system.urls[0]);
    scene = await createContent(system.urls[0], smtp);
    await system.caughtUp();
    window = await windows.open({ locale: 'ar' });
    german = await windows.open({ locale: 'de', viewport: { width: phone, height: 720 } });
    for (const each of [window, german]) await each.addInitScript(readFileSync(join(import.meta.dirname, 'features/inspector.js'), 'utf8'));
    // The German window goes first and marks nothing as read, so that both get the banners about unread things.
    await german.addInitScript(`{
      const send = fetch;
      window.fetch = (url, options) => (/"mutation[^"]*\\bmark[A-Z]/.test(options?.body) ? new Promise(() => {}) : send(url, options));
    }`);
  });
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
    await Promise.all([proxy?.close(), smtp?.stop()]);
  });

  const urlOf = (path: string) => proxy.url + (scene.urls[path] ?? path);

  /** Only the first page is a full load. Later pages share its shell, so axe skips the shell for them. */
  async function checkRoute(who: string, path: string): Promise<void> {
    // The server has to know each route too.
    expect((await fetch(urlOf(path), { method: 'HEAD' })).status).toBe(path === '/nowhere' ? 404 : 200);
    await visit(german, path);
    expect.soft(await findOverflow(german, `de-${who}${path}`), 'in German').toEqual([]);
    await visit(window, path);
    expect(await findProblems(window, who + path, path === '/')).toEqual([]);
  }

  async function visit(each: Window, path: string): Promise<void> {
    if (path === '/') await each.goto(urlOf(path));
    else await each.evaluate(`history.pushState(null, '', ${JSON.stringify(urlOf(path))}); dispatchEvent(new Event('popstate'))`);
    await each.evaluate('inspector.settle()');
    for (const banner of banners[path] ?? []) await each.locator(banner).waitFor();
  }

  test.for(serverRendered)('without scripts: %s', async (path) => {
    // axe needs JavaScript, so disable only the site's scripts.
    await window.route('**/assets/*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
    await window.goto(urlOf(path));
    await window.evaluate(`dispatchEvent(new Event('error'))`);
    await window.unrouteAll();
    await window.evaluate('inspector.settle()');
    expect(await findProblems(window, `plain${path}`)).toEqual([]);
  });

  const withSession = ['/oauth/authorize', '/standing', '/search'];
  // The front page comes first, because it loads the site's scripts.
  test.for([...new Set(['/', ...publicRoutes.filter((path) => !withSession.includes(path)), '/nowhere'])])('a visitor: %s', (path) =>
    checkRoute('visitor', path),
  );

  describe('an operator', () => {
    beforeAll(async () => {
      for (const each of [window, german]) await each.logInWithToken(proxy.url, scene.token);
    });
    test.for(['/', ...withSession, ...loggedInRoutes, ...parameterizedRoutes])('%s', (path) => checkRoute('operator', path));

    test('has sufficient contrast in the dark theme', async () => {
      await window.emulateMedia({ colorScheme: 'dark' });
      await window.follow(urlOf('/@layla/POST'));
      await window.evaluate('inspector.settle()');
      expect(await axeViolations(window, 'body', ['color-contrast', 'link-in-text-block'])).toEqual([]);
      await window.emulateMedia({ colorScheme: 'light' });
    });

    test.for(separatePages)('/%s', async (name) => {
      await window.goto(urlOf(`/${name}`));
      const showsActivity = () => scene.write().then(() => window.locator('.dashboard:has(.types li):has(.trace-steps)').isVisible());
      if (name === 'machine-room') await expect.poll(showsActivity, { interval: 500, timeout: 30_000 }).toBe(true);
      await window.evaluate('inspector.settle()');
      expect(await findProblems(window, `operator/${name}`)).toEqual([]);
    });
  });
});

async function findProblems(window: Window, name: string, withFrame = false): Promise<string[]> {
  const page = await window.evaluate<{ language: string; texts: string[]; forMouse: string[] }>(
    `({ language: document.documentElement.lang + ' ' + document.dir, texts: inspector.texts(), forMouse: inspector.mouseOnlyControls() })`,
  );
  expect(page.language).toBe('ar rtl');
  const problems = [
    ...page.texts.filter(isEnglish).map((text) => `English: ${text}`),
    ...page.forMouse.map((kind) => `no key reaches ${kind}`),
  ];
  // Check only the first rows of a list.
  const exclude = `main article:nth-of-type(n + 4), [role=feed] > :nth-child(n + 4)${withFrame ? '' : ', .rail, .top-bar, .shell > aside'}`;
  // Start with the current width to save a layout.
  for (const width of window.viewportSize()!.width === phone ? [phone, 1280] : [1280, phone]) {
    await window.setViewportSize({ width, height: 720 });
    const found = await findOverflow(window, `${width}-${name}`);
    found.push(...(await axeViolations(window, { exclude }, width === phone || withFrame ? undefined : layoutRules)));
    while (await window.evaluate('inspector.focusBeforeNext()')) {
      await window.keyboard.press('Tab');
      found.push(...(await window.evaluate<string[]>('inspector.focusProblems()')));
    }
    problems.push(...found.map((problem) => `at ${width} px: ${problem}`));
  }
  return [...problems, ...window.complaints];
}

async function findOverflow(window: Window, screenshotName: string): Promise<string[]> {
  const found = await window.evaluate<string[]>('scrollTo(0, 0), inspector.overflow()');
  const folder = process.env['STARLING_SCREENSHOTS'];
  if (folder) await window.screenshot({ path: join(folder, `${screenshotName.replaceAll('/', '-')}.png`) });
  return found;
}

/** Creates content for every page. `urls` holds the full URL of each route that needs parameters. */
async function createContent(url: string, smtp: SmtpServer) {
  const logIn = async (handle: string) => userClient(url, handle, await tokenOf(url, handle));
  const [layla, sami, huda] = await Promise.all([logIn('layla'), logIn('sami'), logIn('huda')]);
  const act = async (who: typeof layla, mutation: string, input: string) => expect(await who.act(mutation, input)).toBeUndefined();
  const strangers = await signUp(url, longHandle('a'), longHandle('b'), longHandle('c'));
  for (const user of [layla, sami, huda, ...strangers]) await act(user, 'updateProfile', `name: "${longName}" bio: "${longName}"`);
  const site = `name: "${longName}" description: "${longName}" rules: ["${longName}"] contact: "layla@example.org" privacy: "${longName}"`;
  await act(layla, 'describeSite', `${site} language: "en" version: 0`);
  await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'user-agent': 'Mozilla/5.0 (X11; Linux) Firefox/140' },
    body: JSON.stringify({ query: `mutation { login(input: { handle: "layla" password: "${password}" }) { token } }` }),
  });

  const post = await layla.post('متى نبحر يا @sami؟ #قوارب https://example.org/tides?day=2#noon', {
    poll: { options: ['فجرًا', 'مساءً'], seconds: 86_400 },
  });
  await huda.post('و'.repeat(90), { inReplyTo: post.id, contentWarning: 'عاصفة' });
  await sami.post('فجرًا', { inReplyTo: post.id });
  const image = async () => [{ id: (await upload(url, sami.token!)).id, description: 'قارب' }];
  await sami.post('بعد العاصفة', { media: await image(), sensitive: true });
  const quote = await sami.post(`${'و'.repeat(90)} #قوارب`, { quote: post.id, media: await image() });
  await act(layla, 'bookmark', `id: "${quote.id}"`);
  await act(layla, 'follow', 'handle: "sami"');
  const { list } = (await layla.ask(`mutation { createList(input: { title: "${longName}" }) { list { id } } }`)).createList;
  await act(layla, 'addToList', `id: "${list.id}" handle: "sami"`);
  const created = `createChannel(input: { name: "${longName}" description: "${longName}" access: APPROVAL }) { channel { id } }`;
  const { channel } = (await layla.ask(`mutation { ${created} }`)).createChannel;
  await act(sami, 'joinChannel', `id: "${channel.id}"`);
  await layla.post('الاجتماع غدًا', { channel: channel.id });
  await act(layla, 'followTag', 'tag: "قوارب"');
  await act(layla, 'sendMessage', 'to: ["sami"] text: "هل القارب جاهز؟"');
  await act(sami, 'sendMessage', 'to: ["layla"] text: "نعم"');
  await act(layla, 'report', 'handle: "huda" reason: "إزعاج"');
  await act(huda, 'unfollow', 'handle: "layla"');
  await act(layla, 'lockAccount', '');
  await act(huda, 'follow', 'handle: "layla"');
  for (const stranger of strangers) await stranger.post(`مرحبًا يا جارتنا @layla #${longName}`, { inReplyTo: post.id });
  await act(strangers[0], 'follow', 'handle: "layla"');
  await act(strangers[0], 'joinChannel', `id: "${channel.id}"`);
  await act(layla, 'report', `handle: "${strangers[0].handle}" reason: "${longName}"`);
  await act(layla, 'mute', `handle: "${(await signUp(url, longHandle('d')))[0].handle}"`);
  await act(layla, 'followTag', `tag: "${longName}"`);
  await act(layla, 'publishAnnouncement', `text: "${longName}"`);

  for (const address of ['old@example.org', 'sami@example.org']) await smtp.addConfirmedAddress(url, sami.token!, address);
  await act(sami, 'requestPasswordReset', 'account: "sami"');
  await act(layla, 'changeEmail', 'address: "layla@example.org" language: "ar"');
  const secretFor = async (name: string) => (await smtp.next(`${name}@example.org`)).token;
  const urls: Record<string, string> = {
    '/undo': `/undo#${await secretFor('old')}`,
    '/reset': `/reset#${await secretFor('sami')}`,
    '/confirm': `/confirm#${await secretFor('layla')}`,
    '/link': '/link#sami.secret',
    '/oauth/authorize': `/oauth/authorize?${(await newApp(url)).query()}`,
    '/search': '/search?q=قوارب',
    '/moderation/case': '/moderation/case?handle=hugo',
    '/messages/with': '/messages/with?people=sami',
    '/lists/ID': `/lists/${list.id}`,
    '/channels/ID': `/channels/${channel.id}`,
    '/channels/ID/members': `/channels/${channel.id}?people=requested`,
    '/@layla/POST': post.url.slice(post.url.indexOf('/@')),
  };
  return { token: layla.token, urls, write: () => sami.post('صباح الخير') };
}
