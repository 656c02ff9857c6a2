import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { translatorOf } from '../../src/i18n/catalogue.ts';
import { postsOn, tweet, twitterFile, zipped } from '../support/archives.ts';
import { findBrowser } from '../support/browser.ts';
import { importClient } from '../support/import-client.ts';
import { signUp } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { axeViolations, openWindows, type Windows } from '../support/windows.ts';

const phone = { width: 390, height: 800 };
const languages = ['en', 'ar'] as const;

describe.skipIf((await findBrowser()) === undefined)('settings, audience and import on a phone (skipped without Chromium)', () => {
  let system: WholeSystem;
  let windows: Windows;
  beforeAll(async () => void ([system, windows] = await Promise.all([startWholeSystem({ secondGateway: true }), openWindows()])));
  afterEach(() => windows.vacate());
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
  });

  async function open(handle: string, locale: (typeof languages)[number], path: string) {
    const [user] = await signUp(system.urls[0], `${handle}_${locale}`);
    const window = await windows.open({ viewport: phone, locale });
    await window.logInWithToken(system.urls[0], user.token);
    await window.goto(system.urls[0] + path);
    async function inspect(name: string): Promise<void> {
      expect(await axeViolations(window, 'main')).toEqual([]);
      const folder = process.env['STARLING_SCREENSHOTS'];
      for (const width of folder ? [1280, phone.width] : []) {
        await window.setViewportSize({ ...phone, width });
        await window.screenshot({ path: join(folder!, `${name}-${locale}-${width}.png`) });
      }
    }
    const press = (name: string) => window.getByRole('main').getByRole('button', { name, exact: true }).click();
    return { user, window, inspect, press, t: translatorOf(locale) };
  }

  test.for(languages)('one control sets the visibility and who can reply (%s)', async (locale) => {
    const { user, window, inspect, press, t } = await open('writer', locale, '/');
    await window.getByLabel(t('composer.placeholder')).fill('Quietly');
    await press(t('composer.audience', { summary: t('composer.public') }));
    await window.getByRole('radio', { name: t('posts.unlisted') }).check();
    await window.getByLabel(t('threads.whoCanReply')).selectOption('NOBODY');
    await inspect('audience');
    await window.reload();
    await window.getByRole('button', { name: t('composer.repliesLimited') }).waitFor();
    await press(t('composer.post'));
    const post = await eventually(async () => (await postsOn(user, user.handle, 'visibility whoMayAnswer'))[0], 'the post exists');
    expect(post).toEqual({ visibility: 'UNLISTED', whoMayAnswer: 'NOBODY' });
  });

  test.for(languages)('imports an archive, keeps progress and summary across reloads, and logs out (%s)', async (locale) => {
    const { user, window, inspect, press, t } = await open('mover', locale, '/settings/data');
    const choose = (name: string, buffer: Buffer) => window.locator('.import [type=file]').setInputFiles({ name, buffer, mimeType: '' });
    const otherDevice = importClient(system.urls[1], user.token);
    otherDevice.beginUpload();
    await eventually(otherDevice.latest, 'the upload begins');
    await window.reload();
    await window.locator('progress[value="0.4"]').waitFor();
    await inspect('import-progress');
    await press(t('common.cancel'));
    await window.getByText(t('error.importCanceled')).waitFor();

    await choose('following_accounts.csv', Buffer.from('something else'));
    await window.getByLabel(t('import.server')).fill('a b');
    await press(t('import.start'));
    await window.getByText(t('error.importServerInvalid')).waitFor();
    await inspect('import-list');
    await window.getByLabel(t('import.server')).fill('social.example');
    await press(t('import.start'));
    await window.getByText(t('error.importUnrecognized')).waitFor();

    await choose('people.csv', Buffer.from('nobody@social.example\n'));
    await window.getByLabel(t('import.server')).fill('socail.example');
    expect(await window.getByLabel(t('import.listsFollows')).isChecked()).toBe(false);
    await window.getByLabel(t('import.listsFollows')).check();
    await press(t('import.start'));
    await window.getByText(t('import.unmatchedServer', { server: 'socail.example' })).waitFor();
    await window.getByText('nobody@social.example').waitFor();
    await inspect('import-skipped');

    await choose('twitter.zip', await zipped({ 'data/tweets.js': twitterFile(tweet(1, 'Hello'), tweet(2, 'RT @x: y')) }));
    await window.getByRole('radio', { name: t('import.public') }).check();
    await inspect('import-form');
    await Promise.all([window.waitForResponse((response) => response.status() === 202), press(t('import.start'))]);
    await window.getByText('twitter.zip').waitFor({ state: 'detached' });
    await window.reload();
    await window.getByRole('row', { name: `${t('import.skip.reactions')} 1` }).waitFor();
    await inspect('import-summary');
    expect(await postsOn(user, user.handle, 'text visibility')).toEqual([{ text: 'Hello', visibility: 'PUBLIC' }]);

    await press(t('common.back'));
    await window.getByRole('link', { name: t('settings.account') }).waitFor();
    await inspect('settings');
    await press(t('sessions.logOut'));
    await window.locator('.signed-out').waitFor();
  });
});
