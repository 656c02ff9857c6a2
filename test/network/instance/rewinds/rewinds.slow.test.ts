import { cp, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { runCommand } from '../../../support/command-line.ts';
import { logFolder, postgresFolder } from '../../../../src/platform/disk/data-directory.ts';
import { createFreshData, freshData } from '../../../support/fresh-data.ts';
import { gql } from '../../../support/graphql-client.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { createTempDir } from '../../../support/temp-dir.ts';
import { signUp, userClient, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startReceiver } from '../../../support/webhook-receiver.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { rewinds } from '../../../../src/network/instance/rewinds/setting.ts';

// Ada schedules two posts, and the site is saved. She then cancels the first and posts again, and Ben signs up. Two hours later, when the
// canceled post would be overdue, the site goes back to the saved state in each possible way.

const hourMs = 3_600_000;
let folder: Awaited<ReturnType<typeof createTempDir>>;
let kept: string, lost: string[], bensToken: string, savedAt: string;

const at = (...names: string[]) => join(folder.path, ...names);
const run = async (...words: string[]) => expect(await runCommand([...words, '--log-level', 'warn'])).toBe(0);
const pathOf = async (user: UserClient, text: string) =>
  new URL((await user.ask(`mutation { createPost(input: { text: "${text}" }) { post { url } } }`)).createPost.post.url).pathname;

async function logIn({ urls: [url] }: WholeSystem): Promise<UserClient> {
  const { login } = await gql(url, 'mutation { login(input: { handle: "ada", password: "correct horse battery" }) { token } }');
  return userClient(url, 'ada', login.token);
}

async function start(name: string, settings = {}): Promise<WholeSystem> {
  const system = await startWholeSystem({ data: at(name), ...settings });
  onTestFinished(() => system.stop());
  await system.caughtUp();
  return system;
}

/** A new database of its own would cost a second. */
async function useEmptyDatabase(name: string): Promise<void> {
  await rm(at(name, postgresFolder), { recursive: true, force: true });
  await rename(join(await freshData('empty'), postgresFolder), at(name, postgresFolder));
}

beforeAll(async () => {
  folder = await createTempDir('rewinds');
  let system = await startWholeSystem({ data: await createFreshData(at('original')) });
  let [ada] = await signUp(system.urls[0], 'ada');
  kept = await pathOf(ada, 'Kept');
  for (const [text, hours] of [
    ['Canceled', 1],
    ['Later', 3],
  ] as const) {
    const time = new Date(Date.now() + hours * hourMs).toISOString();
    await ada.ask(`mutation { schedulePost(input: { text: "${text}" }, scheduledAt: "${time}") { position } }`);
  }
  await system.runOperation({ job: 'backup', arguments: { file: at('backup') } }, quietOperation);
  await system.stop();
  savedAt = new Date().toISOString();
  await cp(at('original'), at('saved'), { recursive: true });

  system = await startWholeSystem({ data: at('original') });
  ada = await logIn(system);
  await ada.act('cancelScheduledPost', `id: "${(await ada.ask('{ scheduledPosts { id } }')).scheduledPosts[0].id}"`);
  lost = [];
  for (let count = 0; count < 6; count++) lost.push(await pathOf(ada, 'Lost'));
  bensToken = (await signUp(system.urls[0], 'ben'))[0].token!;
  await system.caughtUp();
  await system.stop();
  const { now } = Date;
  vi.spyOn(Date, 'now').mockImplementation(() => now() + 2 * hourMs);
});
afterAll(() => folder.remove());

const ways: Record<string, (name: string) => Promise<void>> = {
  async restore(name) {
    await run('restore', at('backup'), '--data', at(name));
    await useEmptyDatabase(name);
  },
  async recover(name) {
    await run('recover', at('backup'), at(name), '--until', savedAt);
    await useEmptyDatabase(name);
  },
  async 'an older log'(name) {
    await cp(at('original'), at(name), { recursive: true });
    await rm(at(name, logFolder), { recursive: true });
    await cp(at('saved', logFolder), at(name, logFolder), { recursive: true });
    await run('replay', '--force', '--data', at(name));
  },
  async 'an older log without its database'(name) {
    await cp(at('saved'), at(name), { recursive: true });
    await useEmptyDatabase(name);
  },
  async 'a disk snapshot'(name) {
    await cp(at('saved'), at(name), { recursive: true });
    await run('mark-restored', '--data', at(name));
  },
};

const outcome = 'publishes nothing, and gives no lost URL or session to anyone else';
test(`restore ${outcome}`, { tags: 'journey' }, () => expectSafeRewind('restore'));
test.for(Object.keys(ways).filter((way) => way !== 'restore'))(`%s ${outcome}`, expectSafeRewind);

async function expectSafeRewind(way: string): Promise<void> {
  await ways[way]!(way.replaceAll(' ', '-'));
  const system = await start(way.replaceAll(' ', '-'));
  const [url] = system.urls;
  await system.runOperation({ job: 'allow-outbound', arguments: { force: true } }, quietOperation);
  const ada = await logIn(system);
  const scheduled = async () => (await ada.ask('{ scheduledPosts { text failure { code } } }')).scheduledPosts;
  await eventually(async () => (await scheduled()).length < 2 || (await scheduled())[0].failure, 'the overdue post is dealt with');
  expect(await scheduled()).toEqual([
    // Only these read models have a record of the cancellation.
    ...(way === 'an older log' ? [] : [{ text: 'Canceled', failure: { code: 'schedule-interrupted' } }]),
    { text: 'Later', failure: null },
  ]);

  // Otherwise, the later post would become a draft too.
  const resumedAt = await eventually(() => system.services.settings.current(rewinds).at(-1)?.resumedAt, 'the site has resumed');
  expect(resumedAt).toBeLessThanOrEqual(Date.now());

  const added: string[] = [];
  for (const _ of lost) added.push(await pathOf(ada, 'New'));
  await system.caughtUp();
  const statusOfPost = async (path: string) => (await fetch(`${url}/api/v1/statuses/${path.split('/').at(-1)}`)).status;
  expect(await Promise.all([kept, ...added].map(statusOfPost))).toEqual([200, ...added.map(() => 200)]);
  expect(await Promise.all(lost.map(statusOfPost))).toEqual(lost.map(() => 404));
  const sinceLost = await fetch(`${url}/api/v1/timelines/public?since_id=${lost.at(-1)!.split('/').at(-1)}`);
  expect(await sinceLost.json()).toHaveLength(added.length);

  await signUp(url, 'ben');
  await expect(gql(url, '{ scheduledPosts { id } }', {}, bensToken)).rejects.toThrow('UNAUTHENTICATED');
}

test('the source of a move starts only once the move is abandoned, and then sends what is overdue', async () => {
  await run('move', at('saved'), at('target'));
  const receiver = await startReceiver();
  await expect(start('saved', receiver.settings)).rejects.toThrow(at('target'));
  await run('outbound', 'allow', '--data', at('saved'));
  await start('saved', receiver.settings);
  // Its log never went back, so the overdue post is published.
  expect(await receiver.until('Canceled')).toEqual(['Canceled']);
});
