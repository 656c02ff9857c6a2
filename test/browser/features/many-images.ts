import { expect, test } from 'vitest';
import { sample } from '../../support/images.ts';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { axeViolations } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function manyImages(stage: () => Stage): void {
  test('an admin allows six images, of which a post shows four and the viewer all', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const window = await windows.open({ viewport: { width: 360, height: 800 } });
    const button = (name: string | RegExp) => window.getByRole('button', { name, exact: true }).last();
    const allow = async (count: number) => {
      await window.goto(`${url}/settings/site`);
      await window.getByLabel('Maximum images').fill(String(count));
      await button('Save').click();
      await window.waitForURL('**/about');
    };
    await window.logInWithToken(url, await tokenOf(url, 'asha'));
    await allow(6);

    await window.goto(url);
    await button('New post').click();
    const [chooser] = await Promise.all([window.waitForEvent('filechooser'), button(/^Add images/).click()]);
    await chooser.setFiles(Array.from({ length: 7 }, () => ({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: sample('location.jpg') })));
    await window.getByText('You can attach up to 6 files.').waitFor();
    for (const number of [5, 6]) await window.getByRole('dialog').getByLabel(`Alt text for image ${number}`).fill(`Number ${number}`);
    await button('Post').click();

    const gallery = window.getByRole('feed').locator('.gallery').first();
    await button('Show 6 images').waitFor();
    expect([await gallery.getByRole('link').count(), await axeViolations(window, '.gallery')]).toEqual([4, []]);
    await button('Show 6 images').press('Enter');
    const viewer = window.getByRole('dialog', { name: 'Image viewer' });
    await viewer.getByText('Number 5').waitFor();
    await expect.poll(async () => (await window.keyboard.press('ArrowRight'), viewer.getByText('Number 6').isVisible())).toBe(true);
    await window.keyboard.press('Escape');
    await viewer.waitFor({ state: 'detached' });
    expect(await gallery.locator(':focus').count()).toBe(1);
    await allow(4);
    expect(window.complaints).toEqual([]);
  });
}
