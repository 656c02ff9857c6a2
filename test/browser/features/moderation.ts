import { beforeAll, expect, test } from 'vitest';
import { gql } from '../../support/graphql-client.ts';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { password } from '../../support/lived-in/people.ts';
import type { WholeSystem } from '../../support/whole-system.ts';
import { axeViolations, type Window, type Windows } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const hostile = `<img src=x onerror="alert('run')"> ${'W'.repeat(60)}`;
const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true }).last();

async function expectUsable(window: Window, part: string): Promise<void> {
  expect([...(await axeViolations(window, part)), ...window.complaints]).toEqual([]);
  expect(await window.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
}

export function moderation(stage: () => Stage): void {
  let system: WholeSystem;
  let windows: Windows;
  let operator: Window;

  beforeAll(async () => {
    ({ system, windows } = stage());
    const site = 'name: "Starling", description: "", rules: ["Be kind"], contact: "", privacy: "", language: "en", version: 0';
    await gql(
      system.urls[0],
      `mutation { describeSite(input: { ${site} }) { userErrors { code } } }`,
      {},
      await tokenOf(system.urls[0], 'asha'),
    );
    operator = await open('/', 'asha');
  });

  async function open(path?: string, handle?: string, { width = 390, locale = '' } = {}): Promise<Window> {
    const [url] = system.urls;
    const window = await windows.open({ viewport: { width, height: 844 }, ...(locale && { locale }) });
    if (handle) await window.logInWithToken(system.urls[0], await tokenOf(url, handle));
    if (path) await window.goto(url + path);
    return window;
  }

  async function logIn(window: Window, handle: string): Promise<void> {
    await window.goto(`${system.urls[0]}/login`);
    await window.getByLabel('Username').fill(handle);
    await window.getByLabel('Password', { exact: true }).fill(password);
    await window.keyboard.press('Enter');
  }

  test('handles a report on a phone, and restores the suspended user after an appeal', async () => {
    await operator.getByRole('link', { name: 'Awaiting review: 5' }).click();
    const card = operator.getByRole('link', { name: 'Something rude that stays' });
    await card.waitFor();
    await card.press('Enter');
    await operator.getByLabel('Remove post').press('Space');
    for (const key of ['Tab', 'Tab', 'Space']) await operator.keyboard.press(key);
    await operator.getByLabel('Duration').selectOption('3 days');
    await operator.getByLabel('Rule violated').selectOption('Be kind');
    await operator.getByLabel('Message to the user').fill(hostile);
    await expectUsable(operator, 'main form');
    await button(operator, 'Remove post · Suspend').press('Enter');
    await operator.getByRole('link', { name: 'pretends to be me' }).waitFor();
    expect(await card.count()).toBe(0);

    const jack = await open();
    await logIn(jack, 'jack');
    await jack.getByText(hostile).waitFor();
    expect(await jack.locator('main').innerText()).not.toMatch(/asha|nora/);
    await expectUsable(jack, 'main');
    await button(jack, 'Appeal this decision').click();
    await jack.getByLabel('Why do you think the decision is wrong?').fill('It was a quotation.');
    await button(jack, 'Submit appeal').click();
    await jack.getByText('Appeal awaiting review').waitFor();

    await operator.reload();
    await button(operator, 'Approve appeal').click();
    await operator.getByLabel('Message to the user').fill('Sorry.');
    await button(operator, 'Approve appeal').click();
    await operator.getByText('Appeal approved').waitFor();
    await logIn(jack, 'jack');
    await jack.getByRole('link', { name: 'New notice from the moderators' }).click();
    await jack.getByText('Sorry.').waitFor();
    await jack.follow(`${system.urls[0]}/moderation`);
    await jack.getByText('This page is for moderators').waitFor();
  });

  test('appoints a moderator, detects their concurrent decision, and lets the suspended user delete the account', async () => {
    await operator.follow(`${system.urls[0]}/moderation/people`);
    await operator.getByLabel('Username').fill('@Hiro');
    await operator.getByRole('feed').getByText('@hiro', { exact: true }).click();
    await button(operator, 'Create password reset link').click();
    await button(operator, 'Create link').click();
    await operator.getByText('/reset#').waitFor();
    await operator.keyboard.press('Escape');
    await button(operator, 'Make moderator').click();
    await operator.getByText('Moderator role granted').waitFor();

    await operator.follow(`${system.urls[0]}/moderation/case?handle=hugo`);
    await operator.getByLabel('Warn').check();
    await operator.getByLabel('Message to the user').fill('Please stop.');
    const hiro = await open('/moderation/case?handle=hugo', 'hiro', { width: 1280, locale: 'ar' });
    await hiro.getByText('هذه الحالة مفتوحة لدى @asha').waitFor();
    await hiro.getByLabel('إيقاف').check();
    await hiro.getByLabel('القاعدة').selectOption('Be kind');
    await button(hiro, 'إيقاف').click();
    await button(hiro, 'السجل').click();
    await hiro.getByText(hostile).waitFor();

    await button(operator, 'Warn').click();
    await operator.getByText('Another moderator has made a decision').waitFor();
    await operator.locator('form').getByText('By @hiro').waitFor();
    expect(await operator.getByLabel('Message to the user').inputValue()).toBe('Please stop.');

    const hugo = await open();
    expect([...operator.complaints, ...hiro.complaints]).toEqual([]);
    await logIn(hugo, 'hugo');
    await button(hugo, 'Delete account').click();
    // The lived-in log has no erasure schedule.
    await hugo.getByText('until the admins erase it').waitFor();
    await button(hugo, 'Delete permanently').click();
    await hugo.getByText('Your account has been deleted.').waitFor();
  });
}
