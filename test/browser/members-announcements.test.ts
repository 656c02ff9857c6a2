import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { gql } from '../support/graphql-client.ts';
import { useModeratedSite } from '../support/moderated-site.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';
import { applySetupDefaults } from '../support/setup-defaults.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });

describe.skipIf((await findBrowser()) === undefined)('a new community on phones (skipped without Chromium)', () => {
  const { site, join, decide, caseOf } = useModeratedSite();
  let windows: Windows;
  let founder: Window;
  let guest: Window;
  let url: string;

  async function open(token: string): Promise<Window> {
    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    await window.logInWithToken(url, token);
    await window.goto(url);
    return window;
  }

  beforeAll(async () => {
    [url] = site.system.urls;
    await applySetupDefaults(site.system);
    const { code } = (await site.root.ask('mutation { it: createInvitation(input: {}) { invitation { code } } }')).it.invitation;
    const { it } = await gql(
      url,
      `mutation { it: register(input: { handle: "guest", password: "correct horse", invitation: "${code}" }) { token } }`,
    );
    windows = await openWindows();
    [founder, guest] = [await open(site.root.token), await open(it.token)];
  });
  afterAll(() => windows?.close());

  test('Home offers the inviter first, and offers the members to a founder who has posted', async () => {
    await guest.locator('main .user-row').first().getByText('Invited you').waitFor();
    await site.root.post('Welcome, everyone');
    await site.system.caughtUp();
    await founder.reload();
    await founder.getByText('Welcome, everyone').waitFor();
    await button(founder, 'Follow guest').waitFor();
  });

  test('the directory, profiles and the About page show the staff', async () => {
    await guest.getByRole('link', { name: 'See all members' }).click();
    await guest.getByRole('feed').getByText('Admin', { exact: true }).waitFor();
    expect(await axeViolations(guest, 'main')).toEqual([]);
    await guest.getByLabel('Sort by').selectOption('Newest');
    await guest.getByRole('feed').getByRole('article').first().getByText('@guest').waitFor();
    await guest.follow(`${url}/about`);
    await guest.locator('.staff-list').getByText('@mod2').click();
    await guest.locator('.profile').getByText('Moderator').waitFor();
  });

  test('an announcement keeps its draft, reaches an open page, and stays dismissed', async () => {
    const field = founder.getByRole('dialog').locator('textarea');
    await founder.follow(`${url}/announcements`);
    await button(founder, 'New announcement').click();
    await field.fill('Picnic on <b>Sunday</b>');
    await founder.getByLabel('Show until').fill('2020-01-01T12:00');
    await button(founder, 'Publish').click();
    await founder.getByText('The end is in the past.').waitFor();
    await founder.reload();
    await button(founder, 'New announcement').click();
    await Promise.all([guest.getByText('New announcement').waitFor(), button(founder, 'Publish').click()]);
    await guest.follow(`${url}/`);
    await guest.getByText('Picnic on <b>Sunday</b>').waitFor();
    expect(await axeViolations(guest, '.announcements')).toEqual([]);
    await button(guest, 'Dismiss').click();
    await guest.locator('.announcement').waitFor({ state: 'detached' });
    await guest.goto(`${url}/announcements`);

    await button(founder, 'Edit').click();
    await field.fill('Picnic on Monday');
    const [{ id }] = (await site.mod.ask('{ announcements { id } }')).announcements;
    await site.mod.act('editAnnouncement', `id: "${id}" revision: 1 text: "No picnic"`);
    await button(founder, 'Save').click();
    await founder.getByRole('dialog').getByText('No picnic').waitFor();
    await button(founder, 'Save').click();
    await guest.getByText('Picnic on Monday').waitFor();
    expect(await button(guest, 'Dismiss').count()).toBe(0);
    await button(founder, 'Remove').click();
    await founder.getByRole('dialog').getByRole('button', { name: 'Remove' }).click();
    await guest.getByText('No announcements').waitFor();
  });

  test('an announcement leaves an open page when it ends', async () => {
    await guest.clock.install();
    await site.mod.act('publishAnnouncement', `text: "Back soon" endsAt: "${new Date(Date.now() + 3_600_000).toISOString()}"`);
    await guest.getByText('Back soon').waitFor();
    await guest.clock.fastForward('01:05:00');
    await guest.getByText('No announcements').waitFor();
  });

  test('the staff sees who used an invitation, filters the members, and decides an appeal on the case page', async () => {
    const loud = await join('loud');
    await decide(site.mod, loud, 'LIMIT');
    const { person } = await caseOf(site.mod, loud, 'person { lastDecision }');
    await loud.act('appeal', `decisionId: "${person.lastDecision}" words: "Why?"`);
    await founder.follow(`${url}/settings/joining`);
    await founder.locator('.invited-members').getByText('@guest').click();
    await founder.getByText('Invited by @root').waitFor();
    await founder.follow(`${url}/moderation/people`);
    await founder.getByRole('feed').getByText('@guest').waitFor();
    expect(await axeViolations(founder, 'main')).toEqual([]);
    await founder.getByLabel('Status').selectOption('LIMITED');
    await founder.getByRole('feed').getByText('@guest').waitFor({ state: 'detached' });
    await founder.getByRole('feed').getByText('@loud').click();
    await founder.getByRole('button', { name: 'Approve' }).click();
    await founder.getByRole('dialog').getByRole('button', { name: 'Approve' }).click();
    await founder.getByRole('heading', { name: 'Appeals' }).waitFor({ state: 'detached' });
    await button(founder, 'Back').click();
    await founder.getByText('No matching members').waitFor();
    expect([...founder.complaints, ...guest.complaints]).toEqual([]);
  });
});
