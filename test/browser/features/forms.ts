import { beforeAll, expect, test } from 'vitest';
import { sample } from '../../support/images.ts';
import { inspect, viewport } from '../../support/inspect-screen.ts';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { signUp, userClient, type UserClient } from '../../support/user-client.ts';
import type { Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true }).last();

const creatingForms = [
  { path: '/settings/joining', field: 'note', submit: 'Create invitation link', query: '{ invitations { note } }' },
  { path: '/lists', field: 'title', submit: 'Create list', query: '{ lists { title } }' },
  {
    path: '/moderation/case?handle=plainswanderer',
    field: 'words',
    submit: 'Add note',
    query: '{ moderation { case(handle: "plainswanderer") { person { history { words } } } } }',
  },
];

export function forms(stage: () => Stage): void {
  let admin: UserClient;
  let channelId: string;

  async function open(path: string, locale = 'en'): Promise<Window> {
    const { system, windows } = stage();
    const window = await windows.open({ viewport, ...(locale !== 'en' && { locale }) });
    await window.logInWithToken(system.urls[0], admin.token);
    await window.goto(system.urls[0] + path);
    return window;
  }

  beforeAll(async () => {
    const [url] = stage().system.urls;
    admin = userClient(url, 'asha', await tokenOf(url, 'asha'));
    await signUp(url, 'plainswanderer');
    channelId = (await admin.ask('mutation { it: createChannel(input: { name: "Estuary", access: OPEN }) { channel { id } } }')).it.channel
      .id;
  });

  /** The page hears nothing of a submission, although by default the server carries out every attempt. */
  async function loseResponse(window: Window, submit: string, { arrives = true } = {}): Promise<void> {
    await window.route('**/graphql', async (route) => {
      if (!route.request().postData()?.includes('commandId')) return route.fallback();
      if (arrives) await route.fetch();
      await route.fulfill({ json: { errors: [{ message: 'No response.', extensions: { code: 'TIMEOUT', retryAfterMs: 0 } }] } });
    });
    await button(window, submit).click();
    await window.getByText('No response.').waitFor();
    await window.unrouteAll();
  }

  async function submitTwice(window: Window, submit: string): Promise<void> {
    await loseResponse(window, submit);
    await Promise.all([
      window.waitForResponse((it) => it.request().postData()?.includes('commandId') === true),
      button(window, submit).click(),
    ]);
    await window.locator('form[aria-busy=true]').waitFor({ state: 'detached' });
    expect(
      await window
        .locator('form .error')
        .allTextContents()
        .then((texts) => texts.join('')),
    ).toBe('');
    await stage().system.caughtUp();
  }

  const countIn = async (query: string, text: string): Promise<number> => JSON.stringify(await admin.ask(query)).split(text).length - 1;

  test('a second submission after a lost response creates no second channel, even with an image', async () => {
    const window = await open('/channels');
    await button(window, 'Create a channel').click();
    await window.getByLabel('Name', { exact: true }).fill('Only once');
    await window.getByLabel('Private, by approval').check();
    await window.locator('dialog [type=file]').setInputFiles({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: sample('location.jpg') });
    await submitTwice(window, 'Create');
    expect(await countIn('{ channels(list: JOINED) { edges { node { name } } } }', 'Only once')).toBe(1);
  });

  test('it creates no second link, and the next submission creates another', async () => {
    const window = await open(`/channels/${channelId}?people=invited`);
    await button(window, 'Invitation links').click();
    await submitTwice(window, 'Create invitation link');
    expect(await window.locator('.channel-links code').count()).toBe(1);
    await button(window, 'Create invitation link').click();
    await window.locator('.channel-links code').nth(1).waitFor();
  });

  test.for(creatingForms)('it creates nothing twice at $path', async ({ path, field, submit, query }) => {
    const window = await open(path);
    await window.locator(`main [name=${field}]`).last().fill('Only once');
    await submitTwice(window, submit);
    expect(await countIn(query, 'Only once')).toBe(1);
  });

  test.for([
    { arrives: true, saved: 'Seed swop', dropped: 'Seed swap' },
    { arrives: false, saved: 'Book swap', dropped: 'Book swop' },
  ])('a correction after a lost response leaves one channel (arrived: $arrives)', async ({ arrives, saved, dropped }) => {
    const window = await open('/channels');
    await button(window, 'Create a channel').click();
    await window.getByLabel('Name', { exact: true }).fill(arrives ? saved : dropped);
    await window.getByLabel('Private, by approval').check();
    await loseResponse(window, 'Create', { arrives });
    await window.getByLabel('Name', { exact: true }).fill(arrives ? dropped : saved);
    await button(window, 'Create').click();
    await (arrives ? window.getByText('Your earlier attempt was saved') : window.getByRole('heading', { name: saved }).first()).waitFor();
    await stage().system.caughtUp();
    const query = '{ channels(list: JOINED) { edges { node { name } } } }';
    expect([await countIn(query, saved), await countIn(query, dropped)]).toEqual([1, 0]);
  });

  test.for(creatingForms)(
    'a correction after a lost response is sent only after a warning at $path',
    async ({ path, field, submit, query }) => {
      const window = await open(path);
      const input = window.locator(`main [name=${field}]`).last();
      await input.fill('With a typo');
      await loseResponse(window, submit);
      await input.fill('Corrected');
      await button(window, submit).click();
      await window.getByText('Your earlier attempt').waitFor();
      await stage().system.caughtUp();
      expect([await countIn(query, 'With a typo'), await countIn(query, 'Corrected')]).toEqual([1, 0]);
      await button(window, submit).click();
      await expect.poll(() => countIn(query, 'Corrected')).toBe(1);
    },
  );

  test('a corrected description reaches the channel that a lost response had created, and so does a corrected edit', async () => {
    const window = await open('/channels');
    const description = window.locator('dialog [name=description]');
    await button(window, 'Create a channel').click();
    await window.getByLabel('Name', { exact: true }).fill('Tool swap');
    await window.getByLabel('Private, by approval').check();
    await loseResponse(window, 'Create');
    await description.fill('Bring a spade');
    await window.locator('dialog [type=file]').setInputFiles({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: sample('location.jpg') });
    await button(window, 'Create').click();
    await button(window, 'More options for Tool swap').click();
    await window.getByRole('menuitem', { name: 'Edit channel' }).click();
    expect(await description.inputValue()).toBe('Bring a spade');
    await description.fill('Bring a rkae');
    await loseResponse(window, 'Save');
    await description.fill('Bring a rake');
    await button(window, 'Save').click();
    await description.waitFor({ state: 'detached' });
    await stage().system.caughtUp();
    const query = '{ channels(list: JOINED) { edges { node { name description } } } }';
    expect([await countIn(query, 'Tool swap'), await countIn(query, 'Bring a rake')]).toEqual([1, 1]);
  });

  test('a channel with an image is created after a refusal without one', async () => {
    const window = await open('/channels');
    await button(window, 'Create a channel').click();
    await window.getByLabel('Name', { exact: true }).fill('\0');
    await window.getByLabel('Private, by approval').check();
    await button(window, 'Create').click();
    await window.locator('dialog .error:not(:empty)').waitFor();
    await window.getByLabel('Name', { exact: true }).fill('Plant swap');
    await window.locator('dialog [type=file]').setInputFiles({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: sample('location.jpg') });
    await button(window, 'Create').click();
    await button(window, 'More options for Plant swap').waitFor();
  });

  test('a correction after a refusal is saved at once', async () => {
    const window = await open('/settings/joining');
    await window.locator('[name=note]').fill('\0');
    await button(window, 'Create invitation link').click();
    await window.getByText('Something that you entered is not valid').waitFor();
    await window.locator('[name=note]').fill('Valid now');
    await button(window, 'Create invitation link').click();
    await window.getByRole('heading', { name: 'Valid now' }).waitFor();
  });

  test.for([
    { locale: 'en', range: 'From 1 to 365' },
    { locale: 'de', range: 'Von 1 bis 365' },
  ])('a form shows its limits, and an error names the field by its label ($locale)', async ({ locale, range }) => {
    const window = await open('/settings/joining', locale);
    await window.getByText(range).waitFor();
    const field = window.locator('label:has([name=note])');
    await field.locator('input').fill('Long '.repeat(13));
    expect(await field.getAttribute('data-length')).toBe('64/60');
    const form = window.locator('form:has([name=note])');
    await form.locator('[type=submit]').click();
    await form
      .getByRole('alert')
      .getByText(await field.locator('span').innerText())
      .waitFor();
    await window.locator('[name=note]:focus').waitFor();
    await inspect(window, `form-limits-${locale}`, '[name=note]');
  });

  test('a text that is too large for a request is refused in words for members', async () => {
    const window = await open('/channels');
    await button(window, 'Create a channel').click();
    await window.getByLabel('Name', { exact: true }).fill('Wordy');
    await window.getByLabel('Private, by approval').check();
    const description = window.locator('dialog [name=description]');
    await description.fill('Long '.repeat(30_000));
    await button(window, 'Create').click();
    await window.getByText('“Description” can have at most 5000 characters.').waitFor();
    // Few enough characters, but each has many bytes.
    await description.fill('👨🏽‍❤️‍💋‍👨🏿'.repeat(4_000));
    await button(window, 'Create').click();
    await window.getByText('Something that you entered is too long').waitFor();
  });

  test('a message for developers is not shown', async () => {
    const window = await open('/settings/joining');
    await window.locator('[name=note]').fill('\0');
    await button(window, 'Create invitation link').click();
    await window.getByText('Something that you entered is not valid').waitFor();
  });
}
