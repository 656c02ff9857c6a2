import { beforeAll, expect, test } from 'vitest';
import { signUp, type UserClient } from '../../support/user-client.ts';
import type { Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function reading(stage: () => Stage): void {
  let reader: UserClient;
  let window: Window;
  const post = (text: string) => window.locator('article[data-post]', { hasText: text });
  const go = (name: string) => window.getByRole('navigation', { name: 'Main' }).getByRole('link', { name, exact: true }).click();
  const topOf = async (text: string) => Math.round((await post(text).boundingBox())!.y);

  async function choose(text: string, item: string): Promise<void> {
    await post(text).getByRole('button', { name: 'More' }).click();
    await window.getByRole('menuitem', { name: item, exact: true }).click();
  }

  beforeAll(async () => {
    const { system, windows } = stage();
    [reader] = await signUp(system.urls[0], 'redpoll');
    for (const letter of 'ABCDEFGHIJKL') await reader.post(`Note ${letter}`);
    await reader.post('مرحبا\nThis line is English.\n@redpoll وهذا السطر عربي.');
    await system.caughtUp();
    window = await windows.open({ viewport: { width: 1280, height: 500 } });
    await window.logInWithToken(system.urls[0], reader.token);
    await window.goto(system.urls[0]);
  });

  test('each paragraph of a post has its own direction', async () => {
    await post('This line').waitFor();
    const startsAtLeft = await window.evaluate(`{
      const text = document.querySelector('[data-post] .post-text');
      const { left } = text.getBoundingClientRect();
      [...text.children].map((paragraph) => {
        const range = new Range();
        range.selectNodeContents(paragraph);
        return range.getBoundingClientRect().left - left < 1;
      });
    }`);
    expect(startsAtLeft).toEqual([false, true, false]);
  });

  test('the navigation returns to the place and tab at which a page was left', async () => {
    await post('Note D').scrollIntoViewIfNeeded();
    const onHome = await topOf('Note D');
    await go('Profile');
    await window.getByRole('button', { name: 'Posts and replies' }).click();
    await post('Note B').scrollIntoViewIfNeeded();
    const onProfile = await topOf('Note B');
    await go('Home');
    await expect.poll(() => topOf('Note D')).toBe(onHome);
    await go('Profile');
    await expect.poll(() => topOf('Note B')).toBe(onProfile);
    await window.getByRole('button', { name: 'Posts and replies', pressed: true }).waitFor();
  });

  test('the newest post appears once when it is pinned', async () => {
    await window.getByRole('button', { name: 'Posts', exact: true }).click();
    await choose('This line', 'Pin to profile');
    await window.getByText('Pinned', { exact: true }).waitFor();
    expect(await post('This line').count()).toBe(1);
  });

  test('the focus moves to the next post when a post is deleted through a dialog', async () => {
    await choose('Note H', 'Delete');
    await window.getByRole('dialog').getByRole('button', { name: 'Delete' }).press('Enter');
    await post('Note G').and(window.locator(':focus')).waitFor();
    expect(window.complaints).toEqual([]);
  });
}
