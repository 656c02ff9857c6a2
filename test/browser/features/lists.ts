import { beforeAll, expect, test } from 'vitest';
import { signUp, type UserClient } from '../../support/user-client.ts';
import type { WholeSystem } from '../../support/whole-system.ts';
import { axeViolations, type Window, type Windows } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function lists(stage: () => Stage): void {
  let system: WholeSystem;
  let windows: Windows;
  let window: Window;
  let me: UserClient, gull: UserClient, tern: UserClient;

  const button = (name: string) => window.getByRole('button', { name, exact: true });
  const press = (name: string) => button(name).press('Enter');
  const choose = async (about: string, name: string) => {
    await press(`More options for ${about}`);
    await window.getByRole('menuitem', { name }).press('Enter');
  };
  const showNew = () => window.getByRole('button', { name: /new post/ }).press('Enter');

  beforeAll(async () => {
    ({ system, windows } = stage());
    [me, gull, tern] = await signUp(system.urls[0], 'keeper', 'gull', 'tern');
    window = await windows.open({ viewport: { width: 390, height: 800 } });
    await window.logInWithToken(system.urls[0], me.token);
  });

  test('shows posts with a followed hashtag in the home timeline', async () => {
    await gull.post('Low water at noon #ebb');
    await window.follow(`${system.urls[0]}/tags/Ebb`);
    await press('Follow #Ebb');
    await button('Following #Ebb').waitFor();
    await window.getByRole('link', { name: 'Home', exact: true }).press('Enter');
    await window.getByRole('feed', { name: 'Home timeline' }).getByText('Low water').waitFor();
  });

  test('a menu has the focus as soon as it opens, so that no key press goes to the wrong item', async () => {
    await window.follow(`${system.urls[0]}/@tern`);
    await button('More options for tern').waitFor();
    const focusedRole = await window.evaluate(`new Promise((resolve) => {
      const opener = document.querySelector('[aria-label="More options for tern"]');
      new MutationObserver(() => resolve(document.activeElement.role)).observe(opener.parentElement, { childList: true });
      opener.click();
    })`);
    expect(focusedRole).toBe('menuitem');
    await window.keyboard.press('Escape');
  });

  test('creates a list, adds members, receives new posts, and renames and deletes it', async () => {
    for (const { handle } of [gull, tern]) await me.act('follow', `handle: "${handle}"`);
    await tern.post('Not listed');
    await window.follow(`${system.urls[0]}/lists`);
    await button('Following #ebb').waitFor();
    await window.getByLabel('New list name').fill('Quay');
    await press('Create list');
    await press('Add gull');
    await button('Remove gull').waitFor();
    expect(await axeViolations(window, 'main')).toEqual([]);
    await press('Posts');
    await window.getByText('Low water').waitFor();
    await gull.post('High water');
    await showNew();
    await window.getByText('High water').waitFor();
    expect(await window.getByText('Not listed').count()).toBe(0);

    const listUrl = window.url();
    await window.follow(`${system.urls[0]}/@tern`);
    await choose('tern', 'Add to list');
    await press('Add Quay');
    await button('Remove Quay').waitFor();
    await window.follow(listUrl);
    await window.getByText('Not listed').waitFor();
    await choose('Quay', 'Rename list');
    await window.getByLabel('Name', { exact: true }).fill('Pier');
    await press('Save');
    await choose('Pier', 'Delete list');
    await press('Delete');
    await button('Create list').waitFor();
    expect([await me.ask('{ lists { id } }'), window.complaints]).toEqual([{ lists: [] }, []]);
  });
}
