import { beforeAll, expect, test } from 'vitest';
import { signUp, type CreatedPost, type UserClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function replyOrder(stage: () => Stage): void {
  let author: UserClient, guest: UserClient;
  let page: Window;

  beforeAll(async () => {
    const { system, windows } = stage();
    [author, guest] = await signUp(system.urls[0], 'noor_o', 'pavel_o');
    page = await windows.open({ viewport: { width: 390, height: 800 } });
    await page.logInWithToken(system.urls[0], author.token);
  });

  const reply = (text: string, to: CreatedPost) => guest.post(text, { inReplyTo: to.id });
  const like = ({ id }: CreatedPost) => author.act('like', `id: "${id}"`);
  const picker = () => page.getByLabel('Order of replies');
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const shows = async (...texts: string[]) =>
    await expect
      .poll(() => page.locator('.replies .post-text, .replies .thread-gap > span').allTextContents(), { timeout: 20_000 })
      .toEqual(texts);

  async function open({ url }: CreatedPost): Promise<void> {
    await stage().system.caughtUp();
    await page.follow(url);
  }

  test('orders the direct replies with their own replies, keeps placeholders, and survives a reload', async () => {
    const root = await author.post('Where shall we walk?');
    const river = await reply('The river', root);
    await open(root);
    await shows('The river');
    expect(await picker().count()).toBe(0);
    const [gone, hills, mall] = [await reply('Oops', root), await reply('The hills', root), await reply('The mall', root)];
    await reply('Never mind', gone);
    await guest.act('deletePost', `id: "${gone.id}"`);
    await author.act('hideAnswer', `id: "${mall.id}"`);
    const steps = Array.from({ length: 7 }, (_, number) => `Step ${number}`);
    for (const text of steps) await reply(text, hills);
    await like(hills);
    const deleted = ['Deleted post', 'Never mind'];
    await shows('The river', ...deleted, 'The hills', ...steps, 'Hidden reply');

    await picker().selectOption('Best first');
    await shows('The hills', ...steps.slice(0, 5), 'The river', 'Hidden reply', ...deleted);
    expect(await axeViolations(page, 'main')).toEqual([]);
    await button('Continue this thread').click();
    await reply('The coast', root);
    await shows('The hills', ...steps, 'The river', 'Hidden reply', ...deleted, 'The coast');
    expect(await button('Continue this thread').count()).toBe(0);

    await picker().selectOption('Newest first');
    await page.reload();
    const newest = ['The coast', 'Hidden reply', 'The hills', ...steps.slice(0, 5), 'The river'];
    await shows(...newest, ...deleted);
    await reply('The forest', root);
    await reply('By boat', river);
    await shows('The forest', ...newest, 'By boat', ...deleted);

    await picker().selectOption('Oldest first');
    await shows('The river', 'By boat', ...deleted, 'The hills', ...steps, 'Hidden reply', 'The coast', 'The forest');
    expect(page.url()).toBe(root.url);
    expect(page.complaints).toEqual([]);
  });

  test("shows the viewer's new reply above the best ones, at once and after a reload", async () => {
    const root = await guest.post('Which boat?');
    const [rival] = await signUp(stage().system.urls[0], 'rosa_o');
    await rival.post('The ferry', { inReplyTo: root.id });
    await like(await rival.post('The canoe', { inReplyTo: root.id }));
    await reply('It must seat four', root);
    await open({ ...root, url: `${root.url}?replies=best` });
    await shows('It must seat four', 'The canoe', 'The ferry');
    await page.locator('main textarea').fill('The raft');
    await page.keyboard.press('Control+Enter');
    await shows('The raft', 'It must seat four', 'The canoe', 'The ferry');
    await stage().system.caughtUp();
    await page.reload();
    await shows('It must seat four', 'The raft', 'The canoe', 'The ferry');
  });

  test('continues after an expired ranking without moving or repeating a reply', async () => {
    const root = await author.post('Name a bird');
    const names = Array.from({ length: 17 }, (_, number) => `Bird ${number}`);
    const birds: CreatedPost[] = [];
    for (const name of names.slice(0, 16)) birds.push(await reply(name, root));
    await like(birds[3]!);
    await open(root);
    await shows(...names.slice(0, 16));
    // Once a reply has arrived live, the start of the subscription can no longer reload the ranking.
    birds.push(await reply('Bird 16', root));
    await shows(...names);
    await picker().selectOption('Best first');
    const best = ['Bird 3', ...names.filter((name) => name !== 'Bird 3')];
    await shows(...best.slice(0, 15));
    await like(birds[16]!);
    await stage().system.caughtUp();
    let hasExpired = false;
    await page.route('**/graphql', (route) => {
      if (hasExpired || !route.request().postData()?.includes('"order":"BEST"')) return route.fallback();
      hasExpired = true;
      return route.fulfill({ json: { data: null, errors: [{ message: 'Expired', extensions: { code: 'CURSOR_TOO_OLD' } }] } });
    });
    await button('Show more replies').click();
    await shows(...best.slice(0, 15), 'Bird 16');
    await button('Show more replies').click();
    await shows(...best.slice(0, 15), 'Bird 16', 'Bird 15');
    expect(hasExpired).toBe(true);
    await page.unroute('**/graphql');
  });
}
