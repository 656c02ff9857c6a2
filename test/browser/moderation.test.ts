import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { password } from '../support/lived-in/people.ts';
import { useModeratedSite, type Member } from '../support/moderated-site.ts';
import { daysAgo, eraseLog } from '../support/redacted-copy.ts';
import { userClient } from '../support/user-client.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';
import { removalExpiry } from '../../src/network/content/removals/jobs.ts';
import { applySetupDefaults } from '../support/setup-defaults.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });

async function inspect(window: Window, name: string, part = 'main'): Promise<void> {
  const folder = process.env['STARLING_SCREENSHOTS'];
  for (const width of [1280, 390]) {
    await window.setViewportSize({ width, height: 844 });
    expect(await window.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
    if (folder) await window.screenshot({ path: `${folder}/moderation-${name}-${width}.png` });
  }
  expect([...(await axeViolations(window, part)), ...window.complaints]).toEqual([]);
}

describe.skipIf((await findBrowser()) === undefined)('moderation and self-protection on the site (skipped without Chromium)', () => {
  const { site, join, caseOf, decide } = useModeratedSite();
  let windows: Windows;
  beforeAll(() => applySetupDefaults(site.system));
  beforeAll(async () => void (windows = await openWindows()));
  afterEach(() => windows.vacate());
  afterAll(() => windows?.close());

  async function open({ token }: Member, path: string): Promise<Window> {
    const window = await windows.open();
    await window.logInWithToken(site.system.urls[0], token);
    await window.goto(site.system.urls[0] + path);
    return window;
  }

  test('a moderator sees a reported avatar and removes it', async () => {
    const [ada, ben] = [await join(), await join()];
    await ben.act('updateProfile', `avatar: "${(await ben.upload('avatar')).id}" header: "${(await ben.upload('header')).id}"`);
    await ada.act('report', `handle: "${ben.handle}" reason: "Offensive avatar"`);
    const window = await open(site.mod, `/moderation/case?handle=${ben.handle}`);
    await expect.poll(() => window.evaluate(`document.querySelector('blockquote img[alt=Avatar]')?.naturalWidth > 0`)).toBe(true);
    await inspect(window, 'profile');
    await window.getByLabel('Remove avatar').check();
    await window.getByLabel('Message to the user').fill('Choose another picture.');
    await button(window, 'Remove avatar').click();
    await window.getByText('Avatar removed').waitFor();
    expect((await caseOf(site.mod, ben, 'person { avatar { url } header { url } }')).person).toEqual({
      avatar: null,
      header: expect.anything(),
    });
  });

  test('a case shows the quoted post and links to the reported one', async () => {
    const [ada, ben] = [await join(), await join()];
    const { id, url } = await ben.post('What a fool', { quote: (await ada.post('I like starlings')).id });
    await ada.act('report', `postId: "${id}" reason: "Insult"`);
    const window = await open(site.mod, `/moderation/case?handle=${ben.handle}&post=${id}`);
    await window.getByText('I like starlings').waitFor();
    await inspect(window, 'quote');
    await window.getByRole('link', { name: 'View post' }).first().click();
    await window.waitForURL(url);
  });

  test('a warning appears in the notifications of an open page', async () => {
    const ben = await join();
    const window = await open(ben, '/notifications');
    await window.getByText('Nothing here yet').waitFor();
    await decide(site.mod, ben, 'WARN');
    await window.getByText('Please stop.').waitFor();
    await expect.poll(() => window.title()).toMatch(/^\(1\)/);
    await inspect(window, 'warning');
    await window.getByRole('link', { name: 'Warning' }).click();
    await expect.poll(() => window.title()).not.toMatch(/^\(/);
  });

  test('a suspended follower can be removed and blocked', async () => {
    const [ada, ben] = [await join(), await join()];
    await ben.act('follow', `handle: "${ada.handle}"`);
    await decide(site.mod, ben, 'SUSPEND');
    const window = await open(ada, `/@${ada.handle}/followers`);
    await window.getByText('Suspended accounts').click();
    await inspect(window, 'followers');
    await button(window, 'Remove follower').click();
    await button(window, 'Remove follower').waitFor({ state: 'detached' });
    expect((await ada.ask('{ viewer { followerCount } }')).viewer.followerCount).toBe(0);
    await window.follow(`${site.system.urls[0]}/@${ben.handle}`);
    await window.getByText('This account is suspended.').waitFor();
    await button(window, 'Block').click();
    await button(window, 'Unblock').waitFor();
  });

  test('a message can be reported after its sender has blocked the recipient', async () => {
    const [ada, ben] = [await join(), await join()];
    await ben.act('sendMessage', `to: ["${ada.handle}"] text: "A threat"`);
    await ben.act('block', `handle: "${ada.handle}"`);
    const window = await open(ada, `/messages/with?people=${ben.handle}`);
    await window.getByText('A threat').last().click();
    await button(window, 'Report').click();
    await window.getByLabel('Why are you reporting this?').fill('Threat');
    await window.getByRole('dialog').getByRole('button', { name: 'Report' }).click();
    await expect.poll(() => caseOf(site.mod, ben, 'otherReports { reason }')).toEqual({ otherReports: [{ reason: 'Threat' }] });
  });

  test('an author revokes the quotes that she cannot see', async () => {
    const [ada, ben] = [await join(), await join()];
    const own = await ada.post('Mine');
    const { id } = await ben.post('Mockery', { quote: own.id, visibility: 'FOLLOWERS' });
    const window = await open(ada, new URL(own.url).pathname);
    await window.locator('main').getByRole('button', { name: /^More/ }).first().click();
    await window.getByRole('menuitem', { name: 'Quotes' }).click();
    await button(window, 'Detach from hidden quotes').waitFor();
    await inspect(window, 'hidden-quotes', 'dialog');
    await button(window, 'Detach from hidden quotes').click();
    await expect.poll(async () => (await ben.ask(`{ post(id: "${id}") { quote { state } } }`)).post.quote.state).toBe('REVOKED');
  });

  test('a case without reports cannot be dismissed', async () => {
    const ben = await join();
    const window = await open(site.mod, `/moderation/case?handle=${ben.handle}`);
    await button(window, 'Take action').click();
    await window.getByText('Choose at least one action.').waitFor();
    expect(await caseOf(site.mod, ben, 'person { history { kind } }')).toEqual({ person: { history: [] } });
  });

  test('the account status shows appeal deadlines and erased evidence', async () => {
    const ben = await join();
    const { id } = await ben.post('Buy now');
    await daysAgo(31, () => decide(site.mod, ben, 'DELETE', `postId: "${id}"`));
    for (const measure of ['WARN', 'LIMIT']) await decide(site.mod, ben, measure);
    await removalExpiry(site.system.services).run(new AbortController().signal);
    await site.system.caughtUp();
    await eraseLog(site.system);
    const window = await open(ben, '/standing');
    for (const text of ['as long as this restriction applies', 'You can appeal until', 'appeal period has ended', 'has been erased'])
      await window.getByText(text).waitFor();
    expect(await button(window, 'Appeal this decision').count()).toBe(2);
    await inspect(window, 'deadlines');
  });

  test('the queue lists requests to join, and appeals with their images that need another reviewer', async () => {
    const ben = await join();
    const { id } = await ben.post('', { media: [{ id: (await ben.upload()).id }] });
    await ben.act('updateProfile', `avatar: "${(await ben.upload('avatar')).id}" bio: "Cheap watches"`);
    await decide(site.mod, ben, 'WARN DELETE REMOVE_AVATAR', `postId: "${id}"`);
    await ben.act(
      'appeal',
      `decisionId: "${(await caseOf(site.mod, ben, 'person { lastDecision }')).person.lastDecision}" words: "Unfair"`,
    );
    await site.root.ask('mutation { setJoining(way: APPROVAL) { userErrors { code } } }');
    await userClient(site.system.urls[0], 'visitor').act('register', `handle: "applicant" password: "${password}" reason: "I like birds"`);
    const window = await open(site.mod, '/moderation');
    await window.getByText('Another staff member has to decide this appeal.').waitFor();
    const appeal = window.locator('article', { hasText: 'Unfair' });
    for (const summary of await appeal.locator('summary').all()) await summary.click();
    await appeal.getByText('Cheap watches').waitFor();
    await expect
      .poll(() => appeal.locator('img').evaluateAll((images) => images.map((image) => Reflect.get(image, 'naturalWidth') > 0)))
      .toEqual([true, true]);
    await inspect(window, 'queue');
    await window.getByRole('link', { name: 'I like birds' }).click();
    await window.waitForURL('**/settings/joining');
  });
});
