import { expect, test } from 'vitest';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { signUp, userClient } from '../../support/user-client.ts';
import type { Stage } from './stage.ts';

export function postStates(stage: () => Stage): void {
  test('open pages follow counts, edits, deletions and the loss of access', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const [reader] = await signUp(url, 'taster');
    const host = userClient(url, 'asha', await tokenOf(url, 'asha'));
    const created = await host.ask('mutation { createChannel(input: { name: "Soup club", access: APPROVAL }) { channel { id } } }');
    const channel = created.createChannel.channel.id;
    await host.act('setChannelRole', `id: "${channel}" user: "taster" role: INVITED`);
    await reader.act('joinChannel', `id: "${channel}"`);
    const [leek, pea] = [await host.post('Leek #potage', { channel }), await host.post('Pea #potage', { channel })];

    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    const posts = window.locator('article[data-post]');
    await window.logInWithToken(url, reader.token);
    await window.goto(`${url}/tags/potage`);
    await window.getByText('Pea #potage').waitFor();
    await host.act('deletePost', `id: "${pea.id}"`);
    await window.getByText('Pea #potage').waitFor({ state: 'detached' });

    await window.goto(`${url}/channels/${channel}`);
    await posts.waitFor();
    await host.act('editPost', `id: "${leek.id}" text: "Leek and potato"`);
    await window.getByText('Leek and potato').waitFor();
    await host.act('like', `id: "${leek.id}"`);
    await host.post('Try it, @taster', { inReplyTo: leek.id });
    await expect.poll(() => posts.getByText('1', { exact: true }).count(), { timeout: 10_000 }).toBe(2);

    const mistake = await host.post('Wrong club', { channel });
    const button = window.getByRole('button', { name: '1 new post' });
    await button.waitFor();
    await host.act('deletePost', `id: "${mistake.id}"`);
    await button.waitFor({ state: 'detached' });

    await host.act('setChannelRole', `id: "${channel}" user: "taster" role: NONE`);
    // The page also polls, but only every 30 seconds.
    await window.locator('.channel-page-tabs').waitFor({ state: 'detached', timeout: 10_000 });
    expect(await posts.count()).toBe(0);
  });
}
