import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { newEventId, type UserId } from '../../../../src/events/ids.ts';
import { Ranking } from '../../../../src/network/feeds/ranked/rankings/ranking.ts';
import { RankingStore } from '../../../../src/network/feeds/ranked/rankings/store.ts';
import { formatRankCursor, parseRankCursor } from '../../../../src/network/feeds/ranked/rankings/cursors.ts';
import { newPostId } from '../../../../src/network/model/values/post-id.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { useFeedSite } from './feed-site.ts';

const { site, joinMany, decide, page, texts, postLiked, createChannel } = useFeedSite({ rates: 'off' });

let viewer: Member, ann: Member, ben: Member, cyd: Member;
let tag: string, feed: string;
beforeEach(async () => {
  [viewer, ann, ben, cyd] = (await joinMany(4)) as [Member, Member, Member, Member];
  tag = `#${viewer.handle}`;
  feed = `name: "top" source: { tag: "${tag}" }`;
});

test('no post repeats or is skipped while likes arrive, on any gateway, and a refresh ranks again', { tags: 'journey' }, async () => {
  const ids = [];
  for (let number = 0; number < 6; number += 1) ids.push(await postLiked(ann, `${number} ${tag}`, [ben]));
  const before = await texts(viewer, feed);
  const read: string[] = [];
  let after: string | undefined;
  for (const [index, gateway] of ([0, 1, 0] as const).entries()) {
    const next = await page(viewer, feed, { first: 2, after, gateway });
    expect(next.hasNextPage).toBe(index < 2);
    read.push(...next.texts);
    after = next.endCursor;
    await cyd.act('like', `id: "${ids[index]}"`);
    await ben.act('unlike', `id: "${ids[5 - index]}"`);
  }
  expect(read).toEqual(before);
  expect(await texts(viewer, feed, { after })).toEqual([]);
  expect(await texts(viewer, feed)).toEqual([2, 1, 0].map((number) => `${number} ${tag}`));
});

test.each<[string, (id: string) => Promise<string>]>([
  ['deleted', (id) => ben.act('deletePost', `id: "${id}"`)],
  ['given a content warning', (id) => ben.act('editPost', `id: "${id}" text: "x" contentWarning: "Spoiler"`)],
  ['removed from the trends', (id) => site.mod.act('removeTrend', `postId: "${id}"`)],
  ['filtered', () => viewer.act('muteWord', 'word: "second"')],
  ['by a muted author', () => viewer.act('mute', `handle: "${ben.handle}"`)],
  ['by a blocked author', () => viewer.act('block', `handle: "${ben.handle}"`)],
  ['by an author who blocks the viewer', () => ben.act('block', `handle: "${viewer.handle}"`)],
  ['by an author who opted out', () => ben.act('changePrivacy', 'notSuggested: true')],
  ['by a private account', () => ben.act('lockAccount')],
  ['by a limited account', () => decide(site.mod, ben, 'LIMIT')],
  ['by a suspended account', () => decide(site.mod, ben, 'SUSPEND')],
])('a later page is filled without a post that is now %s', async (_, change) => {
  await postLiked(ann, `third ${tag}`, [cyd]);
  const second = await postLiked(ben, `second ${tag}`, [cyd]);
  await postLiked(ann, `first ${tag}`, [cyd]);
  const { endCursor: after } = await page(viewer, feed, { first: 1 });
  expect(await texts(viewer, feed, { first: 1, after })).toEqual([`second ${tag}`]);
  expect(await change(second)).toBe('ok');
  expect(await page(viewer, feed, { first: 1, after, gateway: 1 })).toMatchObject({ texts: [`third ${tag}`], hasNextPage: false });
});

test('a cursor shows nothing more of a private channel after its reader has left, not even their own posts', async () => {
  const channel = await createChannel(ann, 'INVITATION', [viewer]);
  await postLiked(viewer, 'own', [ann], { channel });
  for (const text of ['second', 'first']) await postLiked(ann, text, [viewer], { channel });
  const ofChannel = `name: "top" source: { channel: "${channel}" }`;
  const { endCursor: after } = await page(viewer, ofChannel, { first: 1 });
  expect(await texts(viewer, ofChannel, { after })).toEqual(['second', 'own']);
  expect(await viewer.act('leaveChannel', `id: "${channel}"`)).toBe('ok');
  expect(await page(viewer, ofChannel, { after })).toMatchObject({ texts: [], hasNextPage: false });
});

test("a cursor belongs to one viewer and one list, and a forged one does not open another viewer's ranking", async () => {
  await postLiked(ann, tag, [ben]);
  const { endCursor: after } = await page(viewer, feed);
  for (const [reader, other] of [
    [ann, feed],
    [undefined, feed],
    [viewer, `${feed} period: DAY`],
    [viewer, 'name: "for-you"'],
  ] as const)
    await expect(page(reader, other, { after })).rejects.toThrow('CURSOR_INVALID');
  await expect(page(viewer, feed, { after: 'nonsense' })).rejects.toThrow('CURSOR_INVALID');

  const scopeOf = async (reader: Member) =>
    JSON.stringify([(await reader.ask('{ viewer { id } }')).viewer.id, 'feed', ['top', { tag }, 'WEEK', false]]);
  const forged = formatRankCursor(await scopeOf(cyd), { ...parseRankCursor(await scopeOf(viewer), after), offset: 0 });
  await expect(page(cyd, feed, { after: forged })).rejects.toThrow('CURSOR_TOO_OLD');
});

test('an expired cursor says so on every gateway', async () => {
  await postLiked(ann, tag, [ben]);
  const { endCursor: after } = await page(undefined, feed);
  const later = Date.now() + limits.rankingLifetimeMs + 1_000;
  const spy = vi.spyOn(site.system.services.clock, 'now').mockReturnValue(later);
  onTestFinished(() => spy.mockRestore());
  for (const gateway of [0, 1] as const) await expect(page(undefined, feed, { after, gateway })).rejects.toThrow(/CURSOR_TOO_OLD.*expired/);
});

test("a user's oldest rankings make room for new ones, but not for those of another kind or user", async () => {
  const { database, clock, random } = site.system.services;
  let now = clock.now();
  const openStore = () => new RankingStore(database, { ...clock, now: () => (now += 1) });
  const [user, other] = [newEventId(random) as UserId, newEventId(random) as UserId];
  const store = openStore();
  const save = (owner: UserId, kind: 'feed' | 'replies') =>
    store.save(owner, kind, Ranking.of([{ id: newPostId(clock, random), reason: 'LIKED', reasonUserId: other, isRecommended: true }]));
  const [ofOther, ofFeed, oldest, second] = [
    await save(other, 'replies'),
    await save(user, 'feed'),
    await save(user, 'replies'),
    await save(user, 'replies'),
  ];
  await Promise.all(Array.from({ length: limits.rankingsPerUserMax - 2 }, () => save(user, 'replies')));
  await save(user, 'replies');

  await expect(openStore().load(user, oldest)).rejects.toThrow('expired');
  for (const [owner, id] of [
    [other, ofOther],
    [user, ofFeed],
    [user, second],
  ] as const)
    expect((await openStore().load(owner, id)).slice(0, 9)).toMatchObject([{ reason: 'LIKED', reasonUserId: other, isRecommended: true }]);
});
