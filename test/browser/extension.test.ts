import { expect, onTestFinished, test } from 'vitest';
import type { Context } from '../../bin/extension.d.ts';
import { probe } from '../network/extension/probe.ts';
import { useProbeSystem } from '../network/extension/probe-system.ts';
import { findBrowser } from '../support/browser.ts';
import { openWindows } from '../support/windows.ts';

const chromium = await findBrowser();
const { site } = useProbeSystem();

test.skipIf(chromium === undefined)('the site shows why a rule refused a post, and keeps its text (skipped without Chromium)', async () => {
  const windows = await openWindows();
  onTestFinished(() => windows.close());
  const window = await windows.open();
  await window.logInWithToken(site.system.urls[0], site.ada.token);
  await window.goto(site.system.urls[0]);
  for (const [rule, message] of [
    [() => 'No <b>advertising</b>, please.', 'No <b>advertising</b>, please.'],
    [() => Promise.reject(new Error('broken')), 'The server could not check your post'],
  ] as const) {
    probe.beforePost = rule;
    await window.getByLabel('What’s happening?').fill('Buy');
    await window.getByRole('button', { name: 'Post', exact: true }).click();
    await window.getByRole('article').filter({ hasText: 'Buy' }).getByText(message).waitFor();
  }
});

test.skipIf(chromium === undefined)(
  'the site lists the notifications of records, by post or alone (skipped without Chromium)',
  async () => {
    const windows = await openWindows();
    onTestFinished(() => windows.close());
    const window = await windows.open();
    const { id: postId } = await site.ada.post('A morning run');
    const { id: notify } = (await site.ada.ask('{ viewer { id } }')).viewer;
    async function notifyAda(record: object): Promise<void> {
      probe.resolve = (_, __, context) => (context as Context).createRecord({ collection: 'cheers', key: 'alone', notify, ...record });
      await site.bob.ask('mutation { extProbe { position } }');
    }
    await notifyAda({ key: 'run', postId });
    await window.logInWithToken(site.system.urls[0], site.ada.token);
    await window.goto(`${site.system.urls[0]}/notifications`);
    const rows = window.getByRole('article').filter({ hasText: 'Activity from bob' });
    await rows.getByText('A morning run').waitFor();
    await notifyAda({});
    await expect.poll(() => rows.count()).toBe(2);
  },
);
