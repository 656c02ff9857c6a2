import sharp from 'sharp';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { ffmpeg, ffmpegMissing, generateClip, pattern } from '../support/clips.ts';
import { hostClip } from '../support/federation/clips.ts';
import { mentioning, startScriptedPeer, type Json } from '../support/federation/scripted-peer.ts';
import { freeOrigins } from '../support/federation/system.ts';
import { sample } from '../support/images.ts';
import { inspect, viewport } from '../support/inspect-screen.ts';
import { useModeratedSite, type Member } from '../support/moderated-site.ts';
import { eventually } from '../support/wait-for.ts';
import { openWindows, type Window, type Windows } from '../support/windows.ts';
import { outbox, zipped } from '../support/archives.ts';

const peer = await startScriptedPeer();
afterAll(() => peer.stop());
const origin = (await freeOrigins(1))[0]!;
const { host, port } = new URL(origin);
const starling = { origin };

const uriOf = ({ handle }: Member) => `${origin}/users/${handle}`;
const click = (window: Window, name: string | RegExp) => window.getByRole('button', { name, exact: true }).last().click();
const delivered = (type: string, text: string) =>
  eventually(
    () => peer.received.find((each) => each['type'] === type && JSON.stringify(each).includes(text)),
    `the peer receives ${type}`,
    40_000,
  );

function image(name: string): Json {
  const url = `${peer.origin}/${name}.jpg`;
  peer.documents.set(url, sample('location.jpg'));
  return { type: 'Image', mediaType: 'image/jpeg', url };
}

/** Returns the remote handles on the page of which any part is clipped or off the screen. */
const clippedHandles = (window: Window) =>
  window.evaluate(`[...document.querySelectorAll('main bdi')].filter((handle) => {
    if (!/^@.+@/.test(handle.textContent)) return false;
    const { left, right } = handle.getBoundingClientRect();
    for (let around = handle; around; around = around.parentElement) {
      const box = around.getBoundingClientRect();
      if (box.width > 0 && (left < box.left - 1 || right > box.right + 1)) return true;
    }
    return false;
  }).map((handle) => handle.textContent)`);

describe.skipIf((await findBrowser()) === undefined)('federation on a phone (skipped without Chromium)', () => {
  const { site, join } = useModeratedSite({ federation: 'true', federationOrigins: peer.origin, publicUrl: origin, port, ffmpeg });
  let windows: Windows;
  beforeAll(async () => void (windows = await openWindows()));
  afterEach(() => windows.vacate());
  afterAll(() => windows?.close());

  async function open(user: Member | null, path: string, locale = 'en') {
    await site.system.caughtUp();
    const window = await windows.open({ viewport, locale });
    if (user) await window.logInWithToken(origin, user.token);
    await window.goto(origin + path);
    return window;
  }

  test('a user looks up an address on Enter, follows it, and sees the acceptance and a new post without a reload', async () => {
    const [ann, bob] = [await join(), peer.user('bob.b', { name: 'Bob' })];
    const window = await open(ann, '/search');
    await window.getByRole('searchbox').fill(`@${bob.handle}`);
    await inspect(window, 'lookup', 'main .empty:has-text("No ")');
    expect(peer.requests.join()).not.toContain('bob.b');
    await window.keyboard.press('Enter');
    await window.evaluate('window.isSamePage = true');
    // A remote profile is read again after its server has been asked. That response is from before the follow, but arrives after it.
    let [profileReads, release]: [number, (() => Promise<void>) | undefined] = [0, undefined];
    await window.route('**/graphql', async (route) => {
      if (!route.request().postData()?.includes('pins:pinnedPosts') || ++profileReads !== 2) return route.continue();
      const response = await route.fetch();
      release = () => route.fulfill({ response });
    });
    await window.locator('main .user-row a').click();
    const deliverOutdatedProfile = await eventually(() => release, 'the profile is read again', 40_000);
    const button = window.locator('.profile .follow');
    const followed = window.waitForResponse((response) => response.request().postData()?.includes('result:follow(') ?? false);
    await button.getByText('Follow', { exact: true }).click();
    await (await followed).finished();
    await deliverOutdatedProfile();
    await button.getByText('Requested').waitFor();
    await bob.send(starling, 'Accept', await delivered('Follow', bob.uri));
    await button.getByText('Following').waitFor();

    await window.follow(`${origin}/fediverse`);
    await window.locator('.timeline-hint ~ .empty, .timeline-hint ~ * .empty').waitFor();
    await bob.send(starling, 'Create', bob.note('Good morning'));
    await window.getByText(/1 new post|Good morning/).waitFor();

    await window.follow(`${origin}/`);
    await window.locator('main textarea').pressSequentially('@bob.b@127');
    await window.getByRole('option').click();
    expect(await window.locator('main textarea').inputValue()).toBe(`@${bob.handle} `);
    expect(await window.evaluate('window.isSamePage')).toBe(true);
  });

  test('a remote profile and a remote thread say that more is coming, and then show it', async () => {
    const gil = peer.user('gil', { outbox: `${peer.origin}/outbox` });
    const [older, root] = [
      gil.note('Older post', { published: '2020-01-01T00:00:00Z' }),
      gil.note('Known post', { replies: `${peer.origin}/replies` }),
    ];
    const lists = { '/outbox': [gil.activity('Create', older)], '/replies': [gil.note('Fetched reply', { inReplyTo: root['id'] })] };
    const window = await open(await join(), `/search?q=${encodeURIComponent(root['id'])}`);
    await window.getByText('Known post').waitFor();
    for (const [path, link, notice, text] of [
      ['/outbox', `.post a[href$="${gil.handle}"]`, 'Loading posts', 'Older post'],
      ['/replies', '.post-time', 'Loading replies', 'Fetched reply'],
    ] as const) {
      let release!: () => void;
      const isNoticed = new Promise<void>((resolve) => (release = resolve));
      const body = JSON.stringify({ id: peer.origin + path, type: 'OrderedCollection', orderedItems: lists[path] });
      peer.intercept = ({ url }, response) =>
        url === path && Boolean(isNoticed.then(() => response.writeHead(200, { 'content-type': 'application/activity+json' }).end(body)));
      await window.locator(link).first().click();
      await inspect(window, `backfill${path.replace('/', '-')}`, `.backfill:has-text("${notice}")`);
      release();
      await window.getByText(text).waitFor();
      await window.locator('.backfill').waitFor({ state: 'detached' });
    }
    peer.intercept = undefined;
  });

  test('a user looks up a long URL, and reloads the page of an author who has a long address and allows no replies', async () => {
    const author = peer.user('鳥'.repeat(100), { id: `${peer.origin}/users/long`, name: 'Bird' });
    const interactionPolicy = { canReply: { automaticApproval: author.uri }, canAnnounce: { automaticApproval: author.uri } };
    const { id } = author.note('A long way', { interactionPolicy, id: `${peer.origin}/${encodeURI('鳥'.repeat(50))}` });
    const window = await open(await join(), '/search');
    await window.getByRole('searchbox').fill(id);
    await window.keyboard.press('Enter');
    await window.getByText('A long way').waitFor();
    expect((await window.goto(`${origin}/@${author.handle}`))!.status()).toBe(200);
    await window.getByText('A long way').waitFor();

    await window.locator('.post-action.reply:disabled').waitFor();
    await window.locator('.post-time').first().click();
    await inspect(window, 'replies-limited', 'text=The author has limited who can reply');
  });

  test.for(['en', 'ar'])('in %s, remote markup stays text, the domain stays visible, and no other host is contacted', async (locale) => {
    const ann = await join();
    await ann.act('lockAccount');
    const emoji = { type: 'Emoji', name: ':owl:', icon: image('owl') };
    const markup = `<img src="${peer.origin}/pixel" onerror="alert(1)"><script>alert(2)</script><a href="javascript:alert(3)">Hello</a>`;
    const eve = peer.user(`the_official_administrator_of_this_very_site_${locale}`, {
      name: 'Eve :owl: <b>Admin</b>',
      summary: `${markup} :owl:`,
      url: 'javascript:alert(4)',
      icon: image('avatar'),
      tag: [emoji],
    });
    const { cc, tag } = mentioning(uriOf(ann));
    const note = eve.note(`${markup} &lt;i&gt;text&lt;/i&gt; :owl: :unknown: @stranger@${peer.host}`, {
      cc,
      tag: [...tag, emoji],
      attachment: ['a', 'b', 'c', 'd', 'e'].map(image),
    });
    await eve.send(starling, 'Create', note);
    await eve.send(starling, 'Follow', uriOf(ann));
    const window = await open(ann, `/search?q=${encodeURIComponent(note['id'])}`, locale);
    const check = async (name: string, ready: string) => {
      await inspect(window, `${name}-${locale}`, ready);
      expect(await clippedHandles(window), name).toEqual([]);
    };
    await window.locator('.post-time').click();
    await window.reload();
    await check('thread', '.focal .remote-note');
    expect(await window.locator('.focal .post-text').textContent()).toContain('<i>text</i>');
    expect(await window.locator('.remote-note a').getAttribute('href')).toBe(note['id']);
    await window.locator('.gallery .loaded').nth(3).waitFor();
    await window.locator('.gallery-more').waitFor();
    expect(await window.locator('.focal .post-text img').getAttribute('alt')).toBe(':owl:');
    await window.getByRole('link', { name: '@stranger' }).click();
    await check('unknown', '.empty a[href*=search]');
    for (const [name, path, ready] of [
      ['profile', `/@${eve.handle}`, '.post .loaded'],
      ['timeline', '/fediverse', '.timeline-hint ~ * .post'],
      ['requests', '/requests', '.request-decision'],
      ['notifications', '/notifications', '.notification'],
      ['conversation', `/messages/with?people=${eve.handle}`, '.chat-people'],
      ['settings', '/settings/privacy', '.fediverse-address'],
    ] as const) {
      await window.follow(origin + path);
      await check(name, ready);
      expect(await window.locator('main :is(script, [onerror], [href^=javascript])').count()).toBe(0);
    }
    expect([...window.origins]).toEqual([origin]);
  });

  test.skipIf(ffmpegMissing)('a remote picture keeps its shape, a video plays on request, and a broken one becomes a link', async () => {
    const [ann, gus] = [await join(), peer.user('gus')];
    const clip = hostClip(peer, 'video.mp4', await generateClip('mp4', `${pattern('320x180')} -pix_fmt yuv420p`));
    const picture = image('wide');
    peer.documents.set(picture['url'], await sharp(sample('location.jpg')).resize(800, 450).toBuffer());
    const videos = [clip.url, `${peer.origin}/gone.mp4`].map((url) => ({
      type: 'Video',
      mediaType: 'video/mp4',
      url,
      summary: 'A test card',
    }));
    const note = gus.note('Watch', { ...mentioning(uriOf(ann)), attachment: [picture, ...videos], sensitive: true });
    await gus.send(starling, 'Create', note);
    const window = await open(ann, `/search?q=${encodeURIComponent(note['id'])}`);
    await click(window, 'Show video');
    const { width, height } = (await window.locator('.gallery .loaded').boundingBox())!;
    expect(width / height).toBeCloseTo(800 / 450, 1);
    const poster = await fetch((await window.locator('video').first().getAttribute('poster'))!);
    expect((await sharp(await poster.arrayBuffer()).stats()).channels[0]!.stdev, 'the poster is a frame').toBeGreaterThan(20);
    expect(clip.ranges).not.toContain('all');
    await window.getByRole('button', { name: 'Play video' }).first().click();
    await eventually(() => window.evaluate(`document.querySelector('video').currentTime > 0`), 'the video plays');
    await click(window, /^Play video/);
    expect(await window.getByRole('link', { name: 'Open the file on its own server' }).getAttribute('href')).toBe(videos[1]!.url);
    expect([...window.origins]).toEqual([origin]);
  });

  test('a user writes to an address that the site has not seen before', async () => {
    const cat = peer.user('cat');
    const window = await open(await join(), '/messages');
    await click(window, 'New message');
    await window.getByLabel('Recipients').fill(`nobody@${peer.host}`);
    await window.keyboard.press('Enter');
    await window.locator('.recipients [role=alert]').waitFor();
    await window.getByLabel('Recipients').fill(cat.handle);
    await click(window, 'Look up on the other server');
    await inspect(window, 'recipients', '.recipients p .remote-handle');
    await window.locator('.recipients .main').click();
    await window.getByText('includes someone on another server').waitFor();
    await window.locator('.chat textarea').fill('Lunch?');
    await click(window, 'Send');
    expect((await delivered('Create', 'Lunch?'))['object'].to).toEqual([cat.uri]);
    await window.follow(`${origin}/messages`);
    await inspect(window, 'remote-inbox', '.inbox-names .remote-handle');
    expect(await window.locator('.inbox-names b').evaluate((name) => name.scrollWidth - name.clientWidth)).toBe(0);
  });

  test('an archive import shows the progress of its remote follows', async () => {
    const [window, friend] = [await open(await join(), '/settings/data'), peer.user('friend')];
    const buffer = await zipped({
      'outbox.json': outbox('ann', { content: 'Old post' }),
      'following_accounts.csv': `Account address\n${friend.handle}\nmissing@${peer.host}\n`,
    });
    await window.locator('.import-file input').setInputFiles({ name: 'archive.zip', mimeType: 'application/zip', buffer });
    await window.locator('input[value=original]').check();
    await click(window, 'Start import');
    await inspect(window, 'remote-archive', `.import-failures >> text=missing@${peer.host}`);
    expect(await delivered('Follow', friend.uri)).toMatchObject({ object: friend.uri });
  });

  test('keeping an account local ends remote follows and removes its address', async () => {
    const [ann, dan] = [await join(), peer.user('dan')];
    await dan.send(starling, 'Follow', uriOf(ann));
    const visitor = await open(null, `/@${ann.handle}`);
    await inspect(visitor, 'address', `text=@${ann.handle}@${host}`);
    await visitor.follow(`${origin}/privacy`);
    await visitor.getByText('This site is connected to other servers').waitFor();
    const window = await open(ann, '/settings/privacy');
    await window.getByLabel('Include my public posts in search results').check();
    await expect.poll(() => ann.ask('{ privacy { indexable } }')).toEqual({ privacy: { indexable: true } });
    await inspect(window, 'indexable', 'text=Some servers ignore this choice');
    await click(window, 'Keep my account local');
    await inspect(window, 'keep-local', 'dialog form');
    await window.locator('dialog [type=submit]').click();
    await window.getByText('Your account is local').waitFor();
    await delivered('Reject', dan.uri);
    expect((await ann.ask('{ viewer { followerCount fediverseAddress } }')).viewer).toEqual({ followerCount: 0, fediverseAddress: null });
  });

  test('a report of an endless poll is forwarded on request, and its case offers only actions that work', async () => {
    const fay = peer.user('fay');
    const poll = fay.note('Tea or coffee?', { type: 'Question', oneOf: ['Tea', 'Coffee'].map((name) => ({ type: 'Note', name })) });
    const window = await open(await join(), `/search?q=${encodeURIComponent(poll['id'])}`);
    await window.getByText('No end date').waitFor();
    await window.locator('.post [aria-haspopup=menu]').last().click();
    await inspect(window, 'menu', 'text=Open original page');
    await window.getByRole('menuitem', { name: 'Report' }).click();
    await window.locator('dialog textarea').fill('Advertising');
    await window.getByLabel('Also send').check();
    await inspect(window, 'report', 'dialog form');
    await click(window, 'Report');
    await delivered('Flag', 'Advertising');

    const staff = await open(site.root, '/moderation');
    await staff.locator('main a[href*="moderation/case"]').click();
    await inspect(staff, 'case', '.mod-action');
    expect(await staff.locator('.mod-action, .mod-foot button').allTextContents()).toEqual(['Remove post', 'Limit', 'Suspend']);
    await staff.getByLabel('Suspend').check();
    await staff.getByLabel('Reason').fill('Spam');
    await click(staff, 'Suspend');
    await staff.waitForURL('**/moderation');
  });
});
