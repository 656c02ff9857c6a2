import { expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { joinWithApp } from '../../support/app-users.ts';
import { axeViolations } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function privateNotes(stage: () => Stage): void {
  test('a note is added, shown as plain text on one profile, and deleted', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const [author] = await Promise.all([joinWithApp(url, 'note_author'), joinWithApp(url, 'noted'), joinWithApp(url, 'not_noted')]);
    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    const button = (name: string) => window.getByRole('button', { name, exact: true });
    const save = async (text: string) => {
      await window.getByRole('dialog').getByRole('textbox').fill(text);
      await button('Save').click();
    };
    await window.logInWithToken(url, author.token);
    await window.goto(`${url}/@noted`);

    await button('Add private note').click();
    await save('a'.repeat(limits.privateNoteGraphemesMax + 1));
    await window.getByText('” can have at most').waitFor();
    expect(await axeViolations(window, '.private-note')).toEqual([]);

    const note = `<img src=x onerror=alert(1)>\n${'long'.repeat(30)}`;
    await save(note);
    await window.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await window.locator('.private-note figure p').innerText()).toBe(note);
    expect(await window.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);
    expect(await axeViolations(window, '.private-note')).toEqual([]);

    await window.follow(`${url}/@not_noted`);
    await button('Add private note').waitFor();
    await window.goBack();
    await button('Edit private note').click();
    expect(await window.getByRole('dialog').getByRole('textbox').inputValue()).toBe(note);
    await save('');
    await button('Add private note').waitFor();
    expect(window.complaints).toEqual([]);
  });
}
