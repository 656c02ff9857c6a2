import { expect, test } from 'vitest';
import { Publisher } from '../../../src/network/content/scheduled-posts/publisher.ts';
import { joinWithApp } from '../../support/app-users.ts';
import { axeViolations } from '../../support/windows.ts';
import type { Stage } from './stage.ts';
import { sample } from '../../support/images.ts';

export function scheduledPosts(stage: () => Stage): void {
  test('a post is scheduled in local time, survives a wrong date, and can be edited and deleted', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const author = await joinWithApp(url, 'planner');
    const window = await windows.open({ viewport: { width: 390, height: 800 }, timezoneId: 'Asia/Tokyo' });
    const button = (name: string) => window.getByRole('button', { name, exact: true });
    const dialog = window.getByRole('dialog');
    const year = new Date().getFullYear() + 1;
    await window.logInWithToken(url, author.token);
    await window.goto(url);

    await window.locator('.composer textarea').fill('Happy birthday');
    await button('Schedule post').click();
    await window.getByLabel('Publish on').fill('2020-01-01T09:00');
    await window.getByText('Choose a time in the future.').waitFor();
    await window.getByLabel('Publish on').fill('2999-01-01T09:00');
    await button('Schedule').click();
    await window.getByText('Choose an earlier date.').waitFor();
    await button('Edit').click();
    await dialog.getByLabel('Publish on').fill(`${year}-06-01T09:00`);
    await button('Schedule').click();
    await window.getByRole('link', { name: 'View', exact: true }).click();

    await window.locator('.scheduled-post').getByRole('button', { name: 'Edit' }).click();
    await dialog.getByLabel('Text').fill('Many happy returns');
    await dialog.getByLabel('Content warning').fill('Age');
    await dialog.getByLabel('Visibility').selectOption('FOLLOWERS');
    await dialog.getByRole('button', { name: 'Poll' }).click();
    await dialog.getByLabel('Option 1').fill('Cake');
    await dialog.getByLabel('Option 2').fill('Pie');
    await dialog.locator('input[type=file]').setInputFiles({ name: 'cake.jpg', mimeType: 'image/jpeg', buffer: sample('location.jpg') });
    await button('Save').click();
    await dialog.waitFor({ state: 'detached' });
    await window.locator('.scheduled-post').getByRole('button', { name: 'Edit' }).click();
    await dialog.getByLabel('Alt text for image 1').fill('A cake');
    expect(await axeViolations(window, 'dialog')).toEqual([]);
    await button('Save').click();
    await dialog.waitFor({ state: 'detached' });
    expect(await author.get('scheduled_statuses')).toMatchObject([
      {
        scheduled_at: `${year}-06-01T00:00:00.000Z`,
        params: { text: 'Many happy returns', spoiler_text: 'Age', visibility: 'private', poll: { options: ['Cake', 'Pie'] } },
        media_attachments: [{ description: 'A cake' }],
      },
    ]);
    expect(await axeViolations(window, 'main')).toEqual([]);

    const rejecting = new Publisher({ ...system.services, postRule: async () => 'No.' });
    await rejecting.publishDue(Date.UTC(year + 1, 0));
    await window.goto(`${url}/notifications`);
    await window.getByRole('link', { name: 'A scheduled post could not be published.' }).click();
    await window.getByText('Not published.').waitFor();
    await button('Delete').click();
    await dialog.getByRole('button', { name: 'Delete' }).click();
    await window.getByText('No scheduled posts').waitFor();
    expect(window.complaints).toEqual([]);
  });
}
