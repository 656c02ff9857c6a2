import { join as joinPath } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { translatorOf } from '../../src/i18n/catalogue.ts';
import { findBrowser } from '../support/browser.ts';
import { inspect, viewport } from '../support/inspect-screen.ts';
import { useModeratedSite, type Member } from '../support/moderated-site.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });
const submit = (window: Window) => window.getByRole('dialog').locator('[type=submit]').click();

async function inspectDialog(window: Window, name: string): Promise<void> {
  await window.getByRole('dialog').waitFor();
  expect(await axeViolations(window, 'dialog')).toEqual([]);
  const folder = process.env['STARLING_SCREENSHOTS'];
  if (folder) await window.screenshot({ path: joinPath(folder, `${name}.png`) });
}

describe.skipIf((await findBrowser()) === undefined)('changing a username on a phone (skipped without Chromium)', () => {
  const { site, join } = useModeratedSite();
  let windows: Windows;
  beforeAll(async () => void (windows = await openWindows()));
  afterEach(() => windows.vacate());
  afterAll(() => windows?.close());

  const urlOf = (path: string) => site.system.urls[0] + path;

  async function open(member: Member, path: string, locale = 'en'): Promise<Window> {
    const window = await windows.open({ viewport, locale });
    await window.logInWithToken(urlOf(''), member.token);
    await window.goto(urlOf(path));
    return window;
  }

  /** Returns the post's path. */
  async function say(member: Member, text: string): Promise<string> {
    const { createPost } = await member.ask('mutation ($text: String!) { createPost(input: { text: $text }) { post { url } } }', { text });
    return new URL(createPost.post.url).pathname;
  }

  const giveHandle = async (user: string, handle: string) =>
    expect(await site.root.act('changeHandle', `user: "${user}" handle: "${handle}" takeOver: true`)).toBe('ok');

  test.for(['en', 'ar'] as const)(
    'a member is renamed, keeps links, mentions and drafts, and forgets the old name (%s)',
    async (locale) => {
      const [t, former, current] = [translatorOf(locale), `ann_${locale}`, `ann.smith.${locale}`];
      const [ann, bob] = await Promise.all([join(former), join()]);
      const [ownPost, mention] = [await say(ann, 'Low tide.'), await say(bob, `Hello @${former}, and @nobody_here`)];
      const window = await open(ann, mention, locale);
      await window.locator('.composer textarea').fill('An unsent reply');

      await window.follow(urlOf('/settings/account'));
      await button(window, t('handles.change')).click();
      await window.getByLabel(t('handles.new')).fill(bob.handle);
      await submit(window);
      await window.locator('dialog .error:not(:empty)').waitFor();
      await window.getByLabel(t('handles.new')).fill(current);
      await inspectDialog(window, `handle-change-${locale}`);
      await submit(window);
      await inspect(window, `handle-settings-${locale}`, 'li.handle-row');
      await window
        .getByRole('navigation')
        .getByRole('button', { name: t('common.more') })
        .click();
      expect(await window.getByRole('link', { name: t('profile.title') }).getAttribute('href')).toBe(`/@${current}`);
      await window.keyboard.press('Escape');
      await window.getByRole('dialog').waitFor({ state: 'detached' });

      await window.goBack();
      await window.locator(`.post-text a[href="/@${current}"]`).waitFor();
      expect(await window.locator('.post-text').innerText()).toBe(`Hello @${current}, and @nobody_here`);
      expect(await window.locator('.post-text a').count()).toBe(1);
      expect(await window.locator('.composer textarea').inputValue()).toBe('An unsent reply');
      await inspect(window, `handle-mention-${locale}`, '.post-text a');

      for (const path of [`/@${former}`, `/@${former}/followers`, ownPost]) {
        await window.follow(urlOf(path));
        await window.waitForURL(urlOf(path.replace(former, current)));
        await window.goBack();
        await window.waitForURL(urlOf(mention));
      }
      await window.goto(urlOf(ownPost));
      await window.waitForURL(urlOf(ownPost.replace(former, current)));
      await window.locator('.post-text', { hasText: 'Low tide.' }).waitFor();

      await window.follow(urlOf('/settings/account'));
      await window.locator('li.handle-row').getByText(t('handles.forget')).click();
      await inspectDialog(window, `handle-forget-${locale}`);
      await submit(window);
      await window.locator('li.handle-row').waitFor({ state: 'detached' });
      await window.follow(urlOf(`/@${former}`));
      await window.getByText(t('profile.notFound', { handle: former })).waitFor();
      expect(window.complaints).toEqual([]);
    },
  );

  test('a rename reaches another tab, and a former name can be used again', async () => {
    const member = await join('tern');
    const window = await open(member, '/settings/account');
    const tab = await window.context().newPage();
    await tab.goto(urlOf('/@tern'));
    await tab.locator('.profile-handle').waitFor();
    await button(window, 'Change username').click();
    await window.getByLabel('New username').fill('arctic.tern');
    await submit(window);
    await tab.waitForURL(urlOf('/@arctic.tern'));
    await window.getByText('Use again').click();
    await submit(window);
    await tab.waitForURL(urlOf('/@tern'));
    await tab.locator('.profile-handle', { hasText: '@tern' }).waitFor();
    await tab.close();
    expect(window.complaints).toEqual([]);
  });

  test('drafts that an earlier version stored under the handle are kept', async () => {
    const member = await join('plover');
    const path = await say(member, 'High tide.');
    const window = await open(member, path);
    await window.locator('.composer textarea').fill('An old draft');
    await window.evaluate(`localStorage['starling:/:drafts'] = localStorage['starling:/:drafts'].replace(/^{"\\S+/, '{"plover');
      delete localStorage['starling:/:draft authors']`);
    await window.reload();
    await expect.poll(() => window.locator('.composer textarea').inputValue()).toBe('An old draft');
  });

  test('old pages and old mentions stay with the account after its name has passed to another', async () => {
    const [first, , reader] = await Promise.all([join('heron'), join('egret'), join()]);
    await say(first, 'I had the name first.');
    const mention = await say(reader, 'Thanks, @heron');
    const window = await open(reader, '/@heron');
    await window.locator('.post-text').waitFor();
    await giveHandle('heron', 'grey.heron');
    await giveHandle('egret', 'heron');

    await window
      .locator('.profile')
      .getByRole('button', { name: /^Follow/ })
      .click();
    const followed = async () => (await reader.ask('{ viewer { following { edges { node { handle } } } } }')).viewer.following.edges;
    await expect.poll(followed).toEqual([{ node: { handle: 'grey.heron' } }]);

    await window.follow(urlOf(mention));
    await window.locator('.post-text a[href="/@grey.heron"]').waitFor();
    await window.follow(urlOf('/@heron'));
    await window.getByText(translatorOf('en')('profile.empty', { handle: 'heron' })).waitFor();
    expect(await window.locator('main').innerText()).not.toContain('I had the name first.');

    await window.follow(urlOf(mention));
    await window.locator('main').getByRole('button', { name: /^More/ }).first().click();
    await window.getByRole('menuitem', { name: 'Edit' }).click();
    const text = window.getByRole('dialog').locator('textarea');
    expect(await text.inputValue()).toBe('Thanks, @grey.heron');
    await text.press('End');
    await text.pressSequentially(' and @grey.h');
    await window.getByRole('option', { name: /@grey\.heron/ }).click();
    await submit(window);
    await expect.poll(() => window.locator('.post-text a[href="/@grey.heron"]').count()).toBe(2);
    expect(window.complaints).toEqual([]);
  });

  test.for(['en', 'ar'] as const)('an operator renames a member, and takes a name only after confirming (%s)', async (locale) => {
    const t = translatorOf(locale);
    const [member, holder] = await Promise.all([join(`typo_${locale}`), join(`wanted_${locale}`)]);
    expect(await member.act('changeHandle', `handle: "second_${locale}"`)).toBe('ok');
    const window = await open(site.root, `/moderation/case?handle=second_${locale}`, locale);
    await button(window, t('handles.change')).click();
    const takeOver = window.getByRole('dialog').getByRole('checkbox');
    await window.getByLabel(t('handles.new')).fill(holder.handle);
    expect(await takeOver.count()).toBe(0);
    await submit(window);
    await takeOver.check();
    await inspectDialog(window, `handle-take-over-${locale}`);
    await submit(window);
    await window
      .getByRole('dialog')
      .getByRole('link', { name: /@user_/ })
      .waitFor();
    await inspectDialog(window, `handle-displaced-${locale}`);
    await window.keyboard.press('Escape');
    await inspect(window, `handle-history-${locale}`, '.handle-change + .handle-change');
    expect(await window.locator('.handle-change > p:first-child').allInnerTexts()).toEqual([
      t('handleHistory.change', { from: `@second_${locale}`, to: `@${holder.handle}` }),
      t('handleHistory.change', { from: `@${member.handle}`, to: `@second_${locale}` }),
    ]);
    await window.follow(urlOf('/moderation/record'));
    await window.getByText(t('moderationLog.handleChanged')).first().waitFor();

    const moderator = await open(site.mod, `/moderation/case?handle=${holder.handle}`, locale);
    await moderator.locator('.handle-change').first().waitFor();
    expect(await button(moderator, t('handles.change')).count()).toBe(0);
  });

  test('an operator turns renaming off, and members are told', async () => {
    const window = await open(site.root, '/settings/site');
    await window.getByLabel('Let members change their usernames').uncheck();
    await expect.poll(async () => (await site.root.ask('{ about { handleChanges } }')).about.handleChanges).toBe(false);
    const member = await open(await join(), '/settings/account');
    await inspect(member, 'handle-changes-off', '.handle-row + p');
    expect(await button(member, 'Change username').count()).toBe(0);
  });
});
