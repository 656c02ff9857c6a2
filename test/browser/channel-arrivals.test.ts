import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { translatorOf } from '../../src/i18n/catalogue.ts';
import { findBrowser } from '../support/browser.ts';
import { inspect, viewport } from '../support/inspect-screen.ts';
import { password } from '../support/lived-in/people.ts';
import type { Member } from '../support/moderated-site.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';
import { createLink } from '../network/content/channel-links/links.ts';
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

    async function logIn(window: Window, { handle }: Member): Promise<void> {
      await window.getByRole('heading', { name: t('login.title') }).waitFor();
      await window.locator('[name=username]').fill(handle);
      await window.locator('[name=password]').fill(password);
      await window.locator('main [type=submit]').click();
    }

    test('a member who opens an invitation to the site gets no sign-up form, but a way to its channel', async () => {
      const club = await openClub('OPEN');
      const created = `mutation { it: createInvitation(input: { channels: ["${club.id}"] }) { invitation { code } } }`;
      const member = await open(null, `/join#${(await site.root.ask(created)).it.invitation.code}`);
      await member
        .locator('main')
        .getByRole('link', { name: t('login.logIn') })
        .click();
      await logIn(member, club.outsider);
      await inspect(member, `has-account-${locale}`, '.login-page a:has-text("Committee")');
      await member.locator('.login-page a:has-text("Committee")').click();
      await button(member, t('channels.join')).waitFor();
      await member.goto(`${site.system.urls[0]}/join`);
      await member.getByRole('heading', { name: t('signUp.hasAccount') }).waitFor();
      expect(await member.locator('[name=password]').count()).toBe(0);
    });

    test('each way to ban offers to revoke the links', async () => {
      const club = await openClub('INVITATION');
      const post = await club.post(club.ben, 'Buy my boat');
      const manager = await open(club.manager, '/');
      async function ban(path: string, name: string, prepare: () => Promise<void>): Promise<void> {
        for (const _ of [1, 2]) await createLink(club.manager, club.id);
        await manager.goto(site.system.urls[0] + path);
        await prepare();
        await manager.locator('[name=revokeLinks]').check();
        await inspect(manager, `${name}-${locale}`, '.revoke-links');
        await manager.locator('form:has(.revoke-links) [type=submit]').click();
        await expect.poll(() => club.read(club.manager, 'links { code }')).toEqual({ links: [] });
      }
      await ban(`/channels/${club.id}?people=member`, 'ban-member', async () => {
        await button(manager, t('common.moreOptions', { name: club.ann.handle })).click();
        await manager.getByRole('menuitem', { name: t('channels.ban') }).click();
      });
      await ban(new URL(post.url).pathname, 'ban-author', async () => {
        await manager.locator('main article [aria-haspopup=menu]').last().click();
        await manager.getByRole('menuitem', { name: t('channels.removePost') }).click();
        await manager.locator('[name=ban]').check();
      });
      await ban(`/channels/${club.id}?people=banned`, 'ban-handle', () => manager.locator('main [name=handle]').fill(club.outsider.handle));
      const { members } = await club.read(club.manager, 'members(role: BANNED) { edges { node { id } } }');
      expect(members.edges).toHaveLength(3);
    });

    test('on a members-only site, one link admits a member and a newcomer', async () => {
      const club = await openClub('INVITATION', `description: "Minutes and money${'\\nA rule that every member keeps.'.repeat(40)}"`);
      await club.post(club.manager, 'The roof will cost 900.');
      for (const setting of ['setMembersOnly(enabled: true)', 'setJoining(way: INVITED)', 'setSmallCommunity(on: true)'])
        await site.root.ask(`mutation { ${setting} { userErrors { code } } }`);
      const manager = await open(club.manager, `/channels/${club.id}?people=invited`);
      await button(manager, t('channelLinks.title')).click();
      await button(manager, t('invitations.create')).click();
      const { pathname, hash } = new URL(await manager.locator('.channel-links code').innerText());

      const member = await open(null, pathname + hash);
      await inspect(member, `link-${locale}`, 'text=Minutes and money');
      await member.getByRole('link', { name: t('channelLinks.logIn') }).click();
      await logIn(member, club.outsider);
      await inspect(member, `link-join-${locale}`, '.channel-joining form');
      await button(member, t('channels.join')).click();
      await member.getByText('The roof will cost 900.').waitFor();
      await member.getByRole('button', { name: t('channels.about') }).click();
      await member.locator('.channel-card .folded').waitFor();

      const newcomer = await open(null, pathname + hash);
      await newcomer.getByRole('link', { name: t('channelLinks.signUp') }).click();
      await newcomer.locator('[name=username]').fill('nina');
      await newcomer.locator('[name=password]').fill(password);
      await newcomer.locator('main [type=submit]').click();
      await newcomer.waitForURL(`**/channels/${club.id}`);
      await inspect(newcomer, `link-arrived-${locale}`, 'text=The roof will cost 900.');

      await manager.goto(`${site.system.urls[0]}/notifications`);
      await inspect(manager, `link-notices-${locale}`, '.notification:has-text("nina")');
      await manager.goto(`${site.system.urls[0]}/channels/${club.id}?people=invited`);
      await button(manager, t('channelLinks.title')).click();
      await inspectDialog(manager, 'links', '.invited-members:has-text("@nina")');
      await button(manager, t('invitations.revoke')).click();
      await manager.locator('dialog dialog [type=submit]').click();
      await manager.locator('.channel-links code').waitFor({ state: 'detached' });

      const late = await open(null, pathname + hash);
      await inspect(late, `link-late-${locale}`, `text=${t('channelLinks.noSignUp')}`);
      await late.getByRole('link', { name: t('channelLinks.logIn') }).click();
      await logIn(late, club.ann);
      await late.getByText(t('channelLinks.invalid')).waitFor();
      expect(new URL(late.url()).hash).toBe(hash);
    });
  },
);
