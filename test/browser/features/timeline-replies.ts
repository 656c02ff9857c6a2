import { expect, test } from 'vitest';
import { signUp } from '../../support/user-client.ts';
import type { Stage } from './stage.ts';

export function timelineReplies(stage: () => Stage): void {
  test('a member turns replies off, for loaded and for new posts', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const [member] = await signUp(url, 'monologist');
    const { id } = await member.post('Opening line');
    await member.post('Earlier aside', { inReplyTo: id });
    const window = await windows.open({ viewport: { width: 360, height: 800 } });
    const feed = window.getByRole('feed');
    await window.logInWithToken(url, member.token);
    await window.goto(url);
    await feed.getByText('Earlier aside').waitFor();
    await window.follow(`${url}/settings/display`);
    await window.getByLabel('Show replies').uncheck();

    for (const path of ['/', '/everyone']) {
      await window.follow(url + path);
      await feed.getByText('Opening line').waitFor();
      await member.post('Later aside', { inReplyTo: id });
      await member.post(`Marker for ${path}.`);
      await feed.getByText(`Marker for ${path}.`).waitFor();
      expect(await feed.getByText('aside').count()).toBe(0);
    }
    expect(window.complaints).toEqual([]);
  });
}
