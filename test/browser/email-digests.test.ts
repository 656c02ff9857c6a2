import { expect, onTestFinished, test } from 'vitest';
import { translatorOf } from '../../src/i18n/catalogue.ts';
import { findBrowser } from '../support/browser.ts';
import { inspect, viewport } from '../support/inspect-screen.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { signUp } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import { openWindows } from '../support/windows.ts';
import { startPathProxy } from '../support/path-proxy.ts';

const chromium = await findBrowser();

test.skipIf(chromium === undefined)(
  'members turn on digests, get one from the gateways, and unsubscribe (skipped without Chromium)',
  async () => {
    const [smtp, proxy, windows] = await Promise.all([startSmtpServer(), startPathProxy('/sky'), openWindows()]);
    const system = await startWholeSystem({ secondGateway: true, ...smtp.settings, publicUrl: proxy.url });
    onTestFinished(async () => {
      await windows.close();
      await Promise.all([system.stop(), proxy.close(), smtp.stop()]);
    });
    const [url] = system.urls;
    proxy.forwardTo(url);
    const members = [];
    for (const language of ['en', 'ar'] as const) {
      const [user] = await signUp(url, language);
      const window = await windows.open({ viewport, locale: language });
      await window.logInWithToken(proxy.url, user.token);
      await window.goto(`${proxy.url}/settings/notifications`);
      const t = translatorOf(language);
      await window.getByLabel(t('digest.enable')).check();
      await inspect(window, `digest-${language}-settings`, `text=${t('digest.needsAddress')}`);
      await smtp.addConfirmedAddress(url, user.token!, `${language}@example.org`, language);
      await expect.poll(() => user.ask('{ emailDigests }')).toEqual({ emailDigests: true });
      members.push({ user, window, language, t });
    }

    const [ben] = await signUp(url, 'ben');
    await ben.post('@en @ar Are you coming tonight?');
    const skipHour = () => system.services.database.query({ text: 'update starling.digests set due_at = now() returning 1' });
    await eventually(async () => (await skipHour()).length > 0, 'the digests are queued', 30_000);

    for (const { user, window, language, t } of members) {
      await window.goto((await smtp.next(`${language}@example.org`)).links.at(-1)!);
      await inspect(window, `digest-${language}-unsubscribe`, 'button');
      await window.getByRole('button').click();
      await window.getByText(t('unsubscribe.done')).waitFor();
      await expect.poll(() => user.ask('{ emailDigests }')).toEqual({ emailDigests: false });
    }
  },
);
