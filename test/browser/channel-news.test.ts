import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { translatorOf } from '../../src/i18n/catalogue.ts';
import { useClubSite } from '../network/content/channels/club-site.ts';
import { findBrowser } from '../support/browser.ts';
import { inspect, viewport } from '../support/inspect-screen.ts';
import type { Member } from '../support/moderated-site.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });

const pushServices = 'http://127.0.0.1:9';
const subscription = { endpoint: `${pushServices}/device`, keys: { p256dh: '', auth: '' } };

/** Replaces the browser's question, and counts how often it is asked. */
const withPermission = (permission: string, answer: string) => `
  window.asked = 0;
  Object.defineProperty(Notification, 'permission', { get: () => (window.asked ? '${answer}' : '${permission}') });
  Notification.requestPermission = async () => ((window.asked += 1), '${answer}');
  PushManager.prototype.subscribe = async () => ({ toJSON: () => (${JSON.stringify(subscription)}) });`;

describe.skipIf((await findBrowser()) === undefined).each(['en', 'ar'] as const)(
  'news from channels, in %s (skipped without Chromium)',
  (locale) => {
    const { site, openClub } = useClubSite({ pushServices });
    const t = translatorOf(locale);
    let windows: Windows;
    beforeAll(async () => void (windows = await openWindows()));
    afterEach(() => windows.vacate());
    afterAll(() => windows?.close());

    async function open(user: Member, path: string, script = withPermission('denied', 'denied')): Promise<Window> {
      const window = await windows.open({ viewport, locale });
      await window.logInWithToken(site.system.urls[0], user.token);
      await window.addInitScript(script);
      await window.goto(site.system.urls[0] + path);
      return window;
    }

    test('the default for notifications follows the rules of a new channel, and a manager changes it', async () => {
      const club = await openClub('OPEN', 'posting: MANAGERS notifyDefault: NEW_MEMBERS');
      const window = await open(club.manager, '/channels');
      await button(window, t('channels.create')).click();
      const field = window.getByLabel(t('channels.notifyDefault'));
      expect(await field.inputValue()).toBe('OFF');
      await window.locator('[name=access][value=APPROVAL]').check();
      await expect.poll(() => field.inputValue()).toBe('ON');
      await window.getByLabel(t('common.name'), { exact: true }).fill('Committee');
      await field.scrollIntoViewIfNeeded();
      await inspect(window, `create-${locale}`, 'dialog select');
      expect(await axeViolations(window, 'dialog')).toEqual([]);
      await button(window, t('channels.createSubmit')).click();
      await window.waitForURL(/channels\/./);

      await window.goto(`${site.system.urls[0]}/channels/${club.id}`);
      await window.locator('main [aria-haspopup]').first().click();
      await window.getByRole('menuitem', { name: t('channels.edit') }).click();
      await inspect(window, `edit-${locale}`, 'dialog select');
      expect(await field.inputValue()).toBe('NEW_MEMBERS');
      await field.selectOption('OFF');
      await button(window, t('common.save')).click();
      await expect.poll(() => club.read(club.ann, 'viewerOptions { notify }')).toEqual({ viewerOptions: { notify: false } });
    });

    test('fifty replies in a thread are one new post on Home, and take four rows', async () => {
      const { manager, ann, ben, post } = await openClub('INVITATION');
      await post(manager, 'Older news');
      const first = await post(manager, 'Shall we buy a new boat?');
      const window = await open(ann, '/');
      await window.getByText('Older news').waitFor();
      let last = first;
      for (let number = 1; number <= 50; number += 1)
        last = await (number % 2 ? ben : manager).post(`Opinion ${number}`, { inReplyTo: number % 2 ? first.id : last.id });
      await post(manager, 'Minutes');
      await window.getByRole('button', { name: t('timelines.newPosts', { count: 2 }) }).click();
      const texts = () => window.locator('main .post-text').allInnerTexts();
      const expected = ['Minutes', 'Shall we buy a new boat?', 'Opinion 48', 'Opinion 49', 'Opinion 50', 'Older news'];
      await expect.poll(texts).toEqual(expected);
      await inspect(window, `home-${locale}`, '.list-bottom');
      expect(await texts()).toEqual(expected);
      await window.getByRole('link', { name: t('timelines.allReplies') }).click();
      await window.getByText('Opinion 1', { exact: true }).waitFor();
    });

    test('Home offers push notifications until it gets an answer, and the browser asks only after a click', async () => {
      const { manager, ann, ben, outsider, post } = await openClub('OPEN');
      await post(manager, 'The river is in flood');
      const offer = (window: Window) => window.getByRole('region', { name: t('push.title') });
      async function expectNoOffer(window: Window): Promise<void> {
        await window.reload();
        await window.locator('.home-notices:not([hidden])').waitFor({ state: 'attached' });
        expect(await offer(window).count()).toBe(0);
      }

      const declining = await open(ann, '/', withPermission('default', 'granted'));
      await declining.getByText('The river is in flood').waitFor();
      expect(await offer(declining).isVisible()).toBe(true);
      await inspect(declining, `offer-${locale}`, '.push-offer');
      await button(declining, t('common.notNow')).click();
      expect(await declining.evaluate('asked')).toBe(0);
      await expectNoOffer(declining);

      const accepting = await open(ben, '/', withPermission('default', 'granted'));
      await accepting.route('**/graphql', (route) =>
        route.request().postData()?.includes('subscribeWebPush')
          ? route.fulfill({ json: { data: { result: { userErrors: [] } } } })
          : route.fallback(),
      );
      await button(accepting, t('push.enable')).click();
      await accepting.getByText(t('push.enabled')).waitFor();
      expect([await accepting.evaluate('asked'), await offer(accepting).count()]).toEqual([1, 0]);
      await accepting.evaluate(`localStorage['starling:/:token'] = '"${ann.token}"'`);
      await accepting.reload();
      await offer(accepting).waitFor();

      const refusing = await open(manager, '/', withPermission('default', 'default'));
      await button(refusing, t('push.enable')).click();
      await offer(refusing).waitFor({ state: 'detached' });
      await expectNoOffer(refusing);
      await expectNoOffer(await open(outsider, '/'));
    });
  },
);
