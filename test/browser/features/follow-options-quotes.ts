import { expect, test } from 'vitest';
import { joinWithApp } from '../../support/app-users.ts';
import { formOf, sample } from '../../support/images.ts';
import { axeViolations } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function followOptionsAndQuotes(stage: () => Stage): void {
  async function start(name: string) {
    const { system, windows } = stage();
    const [url] = system.urls;
    const [user, other] = await Promise.all([joinWithApp(url, `${name}_user`), joinWithApp(url, `${name}_other`)]);
    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    await window.logInWithToken(url, user.token);
    return { url, user, other, window, button: (label: string) => window.getByRole('button', { name: label, exact: true }) };
  }

  test('a follower turns on notifications and hides reposts', async () => {
    const { url, user, other, window, button } = await start('bell');
    await window.goto(`${url}/@${other.handle}`);
    await window
      .locator('.profile-top')
      .getByRole('button', { name: /^Follow/ })
      .click();
    await button('Notify me about new posts').click();
    await window.getByRole('button', { name: 'Notify me', pressed: true }).waitFor();
    await window.locator('.profile-top [aria-haspopup]').click();
    await window.getByRole('menuitem', { name: 'Hide reposts' }).click();
    await window.getByText('Reposts by this account are hidden').waitFor();
    expect(await axeViolations(window, '.profile-top')).toEqual([]);
    expect(await user.get(`accounts/relationships?id=${other.id}`)).toMatchObject([{ notifying: true, showing_reblogs: false }]);
    await other.say('Fresh bread');
    await window.follow(`${url}/notifications`);
    await window.getByText(`New post from ${other.handle}`).waitFor();
    expect(window.complaints).toEqual([]);
  });

  test('an author chooses who can quote by default, in the composer and afterward', async () => {
    const { url, user, window, button } = await start('policy');
    const policy = async () => (await user.get('timelines/home'))[0].quote_approval.automatic;
    await window.goto(`${url}/settings/privacy`);
    await window.getByRole('radio', { name: 'Only you' }).check();
    await window.locator('section', { hasText: 'Who can quote' }).getByRole('button', { name: 'Save' }).click();
    await window.getByText('Saved.').waitFor();
    await stage().system.caughtUp();

    await window.follow(`${url}/`);
    await window.locator('main textarea').fill('Quote me');
    await window.locator('.audience > button').click();
    expect(await window.getByLabel('Who can quote').inputValue()).toBe('NOBODY');
    await window.getByLabel('Who can quote').selectOption('FOLLOWERS');
    await window.locator('main textarea').press('Control+Enter');
    await window.getByRole('main').getByRole('button', { name: 'More', exact: true }).click();
    expect(await policy()).toEqual(['followers']);
    await window.getByRole('menuitem', { name: 'Who can quote' }).click();
    await window.getByRole('radio', { name: 'Anyone' }).check();
    await button('Save').click();
    await window.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await policy()).toEqual(['public']);
  });

  test('a reader sees why they cannot quote, and a blur filter hides only the image', async () => {
    const { url, user, other, window, button } = await start('blur');
    await user.post('/api/v2/filters', {
      title: 'Bugs',
      context: ['account'],
      filter_action: 'blur',
      keywords_attributes: [{ keyword: 'spider' }],
    });
    const media_ids = [(await other.post('media', formOf(sample('location.jpg')))).id];
    await other.say('A spider', { media_ids, quote_approval_policy: 'followers' });
    await window.goto(`${url}/@${other.handle}`);
    await window.getByText('A spider').waitFor();
    expect(await window.locator('.post-warning').innerText()).toContain('Bugs');
    await button('Repost').click();
    await window.getByRole('menuitem', { name: 'Only followers can quote', disabled: true }).waitFor();
  });
}
