import { expect, test } from 'vitest';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { signUp } from '../../support/user-client.ts';
import { axeViolations } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function reactions(stage: () => Stage): void {
  test('a member reacts by touch and by keyboard, sees the frequent emoji, and filters the likers', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const [cook, guest, fan] = await signUp(url, 'reactcook', 'reactguest', 'reactfan');
    const { id, url: postUrl } = await cook.post('Dumplings tonight');
    const stored = async () => (await guest.ask(`{ post(id: "${id}") { viewerReaction } }`)).post.viewerReaction;
    const window = await windows.open({ viewport: { width: 360, height: 740 }, hasTouch: true });
    await window.logInWithToken(url, guest.token);
    await window.goto(postUrl);
    const picker = window.getByRole('button', { name: /^React/ });
    const choice = (emoji: string) => window.getByRole('menuitemradio', { name: emoji });

    await picker.tap();
    await choice('🎉').tap();
    await expect.poll(stored).toBe('🎉');
    expect(await window.getByRole('button', { name: 'Like, 1', pressed: true }).textContent()).toBe('🎉1');
    for (const user of [fan, cook]) await user.act('like', `id: "${id}" emoji: "😮"`);
    await expect.poll(() => picker.textContent(), { timeout: 10_000 }).toBe('😮🎉');

    await picker.press('Enter');
    expect(await choice('🎉').getAttribute('aria-checked')).toBe('true');
    expect(await axeViolations(window, 'main')).toEqual([]);
    for (const key of ['ArrowLeft', 'ArrowLeft', 'Enter']) await window.keyboard.press(key);
    await expect.poll(stored).toBe('👍');
    expect(await picker.and(window.locator(':focus')).count()).toBe(1);

    await window.getByRole('button', { name: '3 likes' }).tap();
    const dialog = window.getByRole('dialog');
    await dialog.getByText('@reactfan').waitFor();
    await dialog.getByRole('button', { name: '👍 1' }).tap();
    await dialog.getByText('@reactfan').waitFor({ state: 'detached' });
    await dialog.getByText('@reactguest').waitFor();
    expect(await axeViolations(window, 'dialog[open]')).toEqual([]);
    await window.keyboard.press('Escape');

    await picker.tap();
    await choice('👍').tap();
    await expect.poll(stored).toBe(null);
  });

  test('an operator changes the list, and a page with the earlier one says what is allowed', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const [member] = await signUp(url, 'reactlate');
    const [stale, operator] = [await windows.open(), await windows.open({ viewport: { width: 360, height: 740 } })];
    await stale.logInWithToken(url, member.token);
    await stale.goto((await member.post('Noodles')).url);
    await operator.logInWithToken(url, await tokenOf(url, 'asha'));
    async function save(emojis: string): Promise<void> {
      await operator.goto(`${url}/settings/site`);
      await operator.getByLabel('Reactions').fill(emojis);
      await operator.getByRole('button', { name: 'Save' }).click();
    }
    async function expectOffered(emojis: string): Promise<void> {
      await expect.poll(async () => (await member.ask('{ about { reactionEmojis } }')).about.reactionEmojis.join(' ')).toBe(emojis);
      await operator.waitForURL(`${url}/about`);
    }

    await save('👍 :party:');
    await operator.getByText('":party:" is not a single emoji').waitFor();
    const images = operator.locator('[name=count]');
    const mediaPerPost = Number(await images.inputValue());
    await images.fill('3');
    await Promise.all([
      operator.waitForResponse(async (response) => (await response.text()).includes('invalid-emoji')),
      images.press('Enter'),
    ]);
    expect(await member.ask('{ about { mediaPerPost } }')).toEqual({ about: { mediaPerPost } });
    await images.fill(String(mediaPerPost));
    await operator.getByLabel('Reactions').fill('🐦👍🏽, 🏳️‍🌈');
    await operator.getByRole('button', { name: 'Save' }).click();
    await expectOffered('❤️ 🐦 👍 🏳️‍🌈');
    await stale.getByRole('button', { name: 'React', exact: true }).click();
    await stale.getByRole('menuitemradio', { name: '😂' }).click();
    await stale.getByText('Choose one of these: ❤️ 🐦 👍 🏳️‍🌈').waitFor();
    await stale.getByRole('button', { name: 'Like', exact: true, pressed: false }).waitFor();

    await save('');
    await expectOffered('❤️');
    await stale.reload();
    await stale.getByRole('button', { name: 'Like', exact: true }).waitFor();
    expect(await stale.getByRole('button', { name: /^React/ }).count()).toBe(0);
    await save('👍😂🎉😮😢');
    await expectOffered('❤️ 👍 😂 🎉 😮 😢');
  });
}
