import { expect, test } from 'vitest';
import { joinWithApp } from '../../support/app-users.ts';
import { axeViolations } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function filters(stage: () => Stage): void {
  test.each([390, 1280])('a filter from an app applies, and is edited, deleted and replaced at %i px', async (width) => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const [reader, author] = await Promise.all([joinWithApp(url, `sifter${width}`), joinWithApp(url, `spoiler${width}`)]);
    await reader.post(`accounts/${author.id}/follow`);
    const status = await author.say('The finale was a dream');
    const keywords_attributes = [{ keyword: 'final', whole_word: false }, { keyword: 'ending' }];
    const created = await reader.post('/api/v2/filters', { title: 'Spoilers', context: ['home'], expires_in: 3_600, keywords_attributes });
    const window = await windows.open({ viewport: { width, height: 800 } });
    const section = window.locator('.filters');
    const press = (name: string) => section.getByRole('button', { name, exact: true }).click();
    const saved = async () => {
      await section.getByText('Add filter').waitFor();
      return reader.get('/api/v2/filters');
    };
    await window.logInWithToken(url, reader.token);
    await window.goto(url);
    await window.getByText('Filtered: Spoilers').waitFor();
    expect(await window.locator('#app').innerHTML()).not.toContain('a dream');
    await window.goto(status.url);
    await window.locator('article').getByText('a dream').waitFor();

    await window.goto(`${url}/settings/privacy`);
    await press('Edit Spoilers');
    await section.getByLabel('Hide completely').check();
    await section.getByLabel('Threads').check();
    await press('Remove ending');
    await press('Add keyword');
    await section.getByLabel('Keyword 2').fill('twist');
    expect(await axeViolations(window, '.filters')).toEqual([]);
    await press('Save');
    const keywords = [created.keywords[0], { keyword: 'twist' }];
    expect(await saved()).toMatchObject([{ ...created, filter_action: 'hide', context: ['home', 'thread'], keywords }]);

    await press('Edit Spoilers');
    await press('Delete filter');
    await press('Add filter');
    await section.getByLabel('Title').fill('Sport');
    await section.getByLabel('Duration').selectOption({ label: '1 week' });
    await section.getByLabel('Keyword 1').fill('goal');
    await press('Save');
    expect(await saved()).toMatchObject([{ title: 'Sport', filter_action: 'warn', expires_at: expect.any(String) }]);
    expect(window.complaints).toEqual([]);
  });
}
