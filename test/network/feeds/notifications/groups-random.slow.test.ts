import { v7 as uuidV7 } from 'uuid';
import { afterAll, expect, test, vi } from 'vitest';
import { seededRandom } from '../../../../src/platform/random.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { gql } from '../../../support/graphql-client.ts';
import { useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { seed } from '../../../support/seeds.ts';
import { serverKey } from '../../../support/server-api.ts';
import { checkGroups, readEntries } from './check-groups.ts';
import { randomActions } from './random-actions.ts';

const operations = Number(process.env['STARLING_OPERATIONS'] ?? 400);
const periodMs = 12 * 3_600_000;

const { site, join, decide } = useModeratedSite({ serverKeys: serverKey, rates: 'off' });
const random = seededRandom(seed);
const oneOf = <Item>(items: readonly Item[]): Item => items[Math.floor(random.float() * items.length)]!;
afterAll(() => void vi.restoreAllMocks());

/** Marks one entry as read, or an entry and all older ones, and checks that exactly those are read afterward. */
async function readSome(user: Member): Promise<void> {
  const before = await readEntries(user);
  const chosen = oneOf(before.slice(0, 8));
  if (!chosen) return;
  const isSingle = random.float() < 0.7;
  const mutation = isSingle ? `markNotificationRead(id: "${chosen.latest.id}")` : `markNotificationsRead(upTo: "${chosen.cursor}")`;
  await user.ask(`mutation { ${mutation} { __typename } }`);
  const after = await readEntries(user);
  expect(after.map(({ id }) => id)).toEqual(before.map(({ id }) => id));
  for (const [index, entry] of before.entries()) {
    const isCovered = isSingle ? entry === chosen : index >= before.indexOf(chosen);
    // A thread can stand above its latest reply.
    if (isCovered || isSingle || entry.latest.kind !== 'THREAD') expect(after[index]!.isNew).toBe(entry.isNew && !isCovered);
  }
}

/** Single actions rarely meet at one post. */
async function pileOn(users: readonly Member[]): Promise<void> {
  const { send, idOf } = directWrites(site.system.node);
  const author = oneOf(users);
  const { id: postId } = await author.post('Look');
  for (const user of users) {
    for (const mutation of ['like', 'repost']) await user.act(mutation, `id: "${postId}"`);
    const record = { recordId: uuidV7(), collection: oneOf(['cheers', 'stars']), key: postId, postId, notify: idOf(author.handle) };
    await send(user.handle, { type: 'CreateRecord', ...record });
  }
}

test(`each notification is in one entry, and the badge counts the new ones, during ${operations} random operations (STARLING_SEED=${seed})`, async () => {
  const { system } = site;
  await gql(system.urls[0], 'mutation { setChannelCreators(creators: EVERYONE) { __typename } }', {}, serverKey);
  const users: Member[] = [];
  while (users.length < 5) users.push(await join());
  const act = randomActions(system, users, random, (user, isLimited) => decide(site.mod, user, isLimited ? 'LIMIT' : 'UNLIMIT'));
  const grouped = new Set<string>();
  for (let done = 1; done <= operations; done++) {
    await act();
    if (done % 25 === 0) await pileOn(users);
    await system.caughtUp();
    if (done % 10 === 0) await readSome(oneOf(users));
    for (const user of done % 50 === 0 ? users : [])
      for (const { count, latest } of await checkGroups(system, user, oneOf([2, 7, 20]))) if (count > 1) grouped.add(latest.kind);
  }
  expect([...grouped]).toEqual(expect.arrayContaining(['LIKE', 'REPOST', 'RECORD', 'THREAD']));
});

test(`crowded groups are listed once, also where clocks disagree about their period (STARLING_SEED=${seed})`, async () => {
  const { system } = site;
  const { send, idOf } = directWrites(system.node);
  const star = await join('star');
  const fans = Array.from({ length: 70 }, (_, index) => `fan${index}`);
  await Promise.all(fans.map((handle) => send(handle, { type: 'RegisterUser', handle, name: handle, passwordHash: '!' })));
  const posts: string[] = [];
  while (posts.length < 12) posts.push((await star.post('Hello')).id);
  const now = Date.now;
  let offset = 0;
  vi.spyOn(Date, 'now').mockImplementation(() => now() + offset);
  const start = periodMs - (now() % periodMs);
  const steps = 900;
  for (let step = 0; step < steps; step += 1) {
    // Near the end of a period, some commits have the time of the next.
    const period = Math.floor((3 * step) / steps + random.float() * 0.15);
    offset = start + period * periodMs + 600_000;
    const [fan, postId] = [oneOf(fans), random.float() < 0.9 ? oneOf(posts.slice(0, 3)) : oneOf(posts)];
    const reaction = { type: oneOf(['LikePost', 'LikePost', 'LikePost', 'Repost', 'UnlikePost']), postId, authorId: idOf('star') };
    await send(fan, random.float() < 0.1 ? { type: 'FollowUser', followeeId: idOf('star') } : reaction);
  }
  for (const handle of fans.slice(0, 10)) await star.act(oneOf(['mute', 'block']), `handle: "${handle}"`);
  for (const pageSize of [1, 5, 40])
    expect(Math.max(...(await checkGroups(system, star, pageSize)).map(({ count }) => count))).toBeGreaterThan(20);
});
