import { expect, test } from 'vitest';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { formOf, sample, upload } from '../../support/images.ts';
import { signUp, userClient } from '../../support/user-client.ts';
import { axeViolations } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function channelSearch(stage: () => Stage): void {
  test('a member finds a channel, an old post and a photo, and sees a deleted post disappear', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const [reader] = await signUp(url, 'coxswain');
    const chair = userClient(url, 'asha', await tokenOf(url, 'asha'));
    const created = await chair.ask('mutation { createChannel(input: { name: "Boathouse crew", access: INVITATION }) { channel { id } } }');
    const channel = created.createChannel.channel.id;
    await chair.act('setChannelRole', `id: "${channel}" user: "coxswain" role: INVITED`);
    await reader.act('joinChannel', `id: "${channel}"`);
    await chair.post('Please sign the logbook #HeadRace', { channel });
    const image = await upload(url, chair.token!, formOf(sample('location.jpg'), { purpose: 'post' }));
    await chair.post('The new eight', { channel, media: [{ id: image.id, description: 'A boat' }] });
    const notice = await chair.post('Closed on Saturday', { channel });
    await chair.act('pinChannelPost', `id: "${notice.id}"`);

    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    const posts = window.locator('article[data-post]');
    async function expectOnly(text: string): Promise<void> {
      await expect.poll(() => posts.allInnerTexts()).toEqual([expect.stringContaining(text)]);
    }
    await window.logInWithToken(url, reader.token);
    await window.goto(`${url}/search?q=logbook`);
    await expectOnly('Please sign');
    await posts.getByRole('link', { name: '#HeadRace' }).click();
    await window.getByRole('heading', { name: '#HeadRace' }).waitFor();
    await expectOnly('Please sign');

    await window.goto(`${url}/search?q=-jam`);
    await window.getByText('A search needs something besides exclusions.').waitFor();

    await window.goto(`${url}/search?q=boathouse`);
    await window.getByText('Search covers public posts and the channels that you can read.').waitFor();
    await window.getByRole('link', { name: 'Boathouse crew' }).last().waitFor();
    expect(await axeViolations(window, 'main')).toEqual([]);
    await window.locator('.also-found').getByRole('link', { name: 'Boathouse crew' }).click();
    await expect.poll(() => posts.count()).toBe(3);
    await chair.act('deletePost', `id: "${notice.id}"`);
    await window.getByText('Closed on Saturday').first().waitFor({ state: 'detached' });

    await window.getByRole('button', { name: 'Media', exact: true }).click();
    await expectOnly('The new eight');
    await window.getByRole('button', { name: 'Search this channel' }).click();
    await window.locator('input[type=search]:focus').fill('kestrel');
    await window.getByText('No matching posts in this channel').waitFor();
    await window.getByRole('searchbox', { name: 'Search this channel' }).fill('-jam -“new eight”');
    await window.getByText('A search needs something besides exclusions.').waitFor();
    await window.getByRole('searchbox', { name: 'Search this channel' }).fill('kestrel -jam');
    await window.getByText('Try fewer words').waitFor();
    await window.getByRole('searchbox', { name: 'Search this channel' }).fill('logb');
    await expectOnly('Please sign');
    expect(await axeViolations(window, 'main')).toEqual([]);
    await posts.getByRole('link', { name: '#HeadRace' }).click();
    await window.getByRole('heading', { name: '#HeadRace' }).waitFor();
    await window.goBack();
    expect(await window.getByRole('searchbox', { name: 'Search this channel' }).inputValue()).toBe('logb');
    await expectOnly('Please sign');
  });
}
