import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { translatorOf } from '../../src/i18n/catalogue.ts';
import { findBrowser } from '../support/browser.ts';
import { inspect, viewport } from '../support/inspect-screen.ts';
import { password } from '../support/lived-in/people.ts';
import type { Member } from '../support/moderated-site.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';
import { useClubSite } from '../network/content/channels/club-site.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });

// Default channels and members-only access would disturb the features that share a system.
describe.skipIf((await findBrowser()) === undefined).each(['en', 'ar'] as const)(
  'arriving in channels, in %s (skipped without Chromium)',
  (locale) => {
    const { site, join, openClub } = useClubSite();
    const t = translatorOf(locale);
    let windows: Windows;
    beforeAll(async () => void (windows = await openWindows()));
    afterAll(() => windows?.close());

    async function open(user: Member | null, path: string): Promise<Window> {
      const window = await windows.open({ viewport, locale });
      if (user) await window.logInWithToken(site.system.urls[0], user.token);
      await window.goto(site.system.urls[0] + path);
      return window;
    }

    async function inspectDialog(window: Window, name: string, selector: string): Promise<void> {
      await inspect(window, `${name}-${locale}`, selector);
      expect(await axeViolations(window, 'dialog')).toEqual([]);
    }

    test('a newcomer joins a suggested channel, and staff make it a default and add the existing members', async () => {
      const news = await openClub('OPEN', 'description: "What is happening at the boathouse"');
      await news.post(news.manager, 'Closed on Saturday');
      const newcomer = await open(news.outsider, '/');
      await inspect(newcomer, `suggestions-${locale}`, '.suggested-channels');
      await newcomer.locator('.suggested-channel button').click();
      await newcomer.getByText('Closed on Saturday').waitFor();

      const staff = await open(site.mod, `/channels/${news.id}`);
      await inspect(staff, `card-${locale}`, '.channel-card');
      await staff.locator('.head .menu > button').click();
      await staff.getByRole('menuitem', { name: t('defaultChannels.open') }).click();
      await staff.getByLabel(t('defaultChannels.enable')).check();
      await inspectDialog(staff, 'default', '.default-channel form');
      await button(staff, t('defaultChannels.addExisting')).click();
      await staff.getByText(t('defaultChannels.added')).waitFor();
      await expect.poll(() => news.roleOf(site.root)).toBe('MEMBER');
    });

    test('a manager invites several people, and sees who could not be invited', async () => {
      const club = await openClub('INVITATION');
      const [jonas, johanna] = [await join('berg'), await join('lind')];
      await jonas.act('updateProfile', 'name: "Jonas Berg"');
      await johanna.act('updateProfile', 'name: "Johanna Lind"');
      await club.setRole(johanna, 'INVITED');
      await club.act(johanna, 'leaveChannel');
      const manager = await open(club.manager, `/channels/${club.id}?people=invited`);
      await button(manager, t('channelLinks.choosePeople')).click();
      for (const name of ['Jonas', 'Johanna']) {
        await manager.getByLabel(t('channelLinks.nameOrUsername')).fill(name);
        await manager.getByRole('dialog').getByRole('button', { name }).click();
      }
      await button(manager, t('channels.invite')).click();
      await inspectDialog(manager, 'picker', 'dialog [role=alert]:has-text("@lind")');
      expect([await club.roleOf(jonas), await manager.getByRole('dialog').getByText('@berg').count()]).toEqual(['INVITED', 0]);
      await manager.reload();
      await inspect(manager, `invited-${locale}`, 'main .user-row');
    });

    test('an invitation to the site includes a channel', async () => {
      await site.root.ask('mutation { setSmallCommunity(on: true) { userErrors { code } } }');
      const club = await openClub('INVITATION');
      const manager = await open(club.manager, '/invite');
      await manager.getByRole('checkbox', { name: 'Committee' }).check();
      await button(manager, t('invitations.create')).click();
      await inspect(manager, `site-invitation-${locale}`, '.registration-card:has-text("Committee")');
    });

    test('someone opens a link, logs in, comes back to it and joins', async () => {
      const club = await openClub('INVITATION', `description: "Minutes and money${'\\nA rule that every member keeps.'.repeat(40)}"`);
      await club.post(club.manager, 'The roof will cost 900.');
      const manager = await open(club.manager, `/channels/${club.id}?people=invited`);
      await button(manager, t('channelLinks.title')).click();
      await button(manager, t('invitations.create')).click();
      await inspectDialog(manager, 'links', '.channel-links code');
      const { pathname, hash } = new URL(await manager.locator('.channel-links code').innerText());

      const guest = await open(null, pathname + hash);
      await inspect(guest, `link-${locale}`, 'text=Minutes and money');
      await guest.getByRole('link', { name: t('channelLinks.logIn') }).click();
      await guest.locator('[name=username]').fill(club.outsider.handle);
      await guest.locator('[name=password]').fill(password);
      await guest.locator('main [type=submit]').click();
      await inspect(guest, `link-join-${locale}`, '.channel-joining form');
      await button(guest, t('channels.join')).click();
      await guest.getByText('The roof will cost 900.').waitFor();
      await guest.getByRole('button', { name: t('channels.about') }).click();
      await guest.locator('.channel-card .folded').waitFor();

      await button(manager, t('invitations.revoke')).click();
      await manager.locator('.channel-links code').waitFor({ state: 'detached' });
      await site.root.ask('mutation { setMembersOnly(enabled: true) { userErrors { code } } }');
      const late = await open(null, pathname + hash);
      await late.locator('[name=username]').fill(club.ann.handle);
      await late.locator('[name=password]').fill(password);
      await late.locator('main [type=submit]').click();
      await late.getByText(t('channelLinks.invalid')).waitFor();
      expect(new URL(late.url()).hash).toBe(hash);
    });
  },
);
