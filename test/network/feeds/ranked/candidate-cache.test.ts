import { expect, test } from 'vitest';
import type { Member } from '../../../support/moderated-site.ts';
import { statementsOfEveryRound } from '../../../support/statements.ts';
import { useFeedSite } from './feed-site.ts';

const { site, join, joinMany, decide, texts, postLiked } = useFeedSite({ rates: 'off' });

test('a ranking reads no public post that another viewer has ranked, and only one period of a short list', async () => {
  const [author, fan, ...viewers] = (await joinMany(5)) as [Member, Member, ...Member[]];
  await postLiked(author, 'shared', [fan]);
  for (const viewer of viewers) await viewer.act('follow', `handle: "${author.handle}"`);
  const rank = async (round: number) => expect(await texts(viewers[round], 'name: "for-you" source: { home: true }')).toEqual(['shared']);
  await rank(0);
  const sent = await statementsOfEveryRound(site.system, (round) => rank(round + 1), 2);
  expect(sent.filter((name) => /candidates|likes|popular/.test(name))).toEqual(['popular-posts-in-home']);
});

test('a cached post is ranked by its current reactions', async () => {
  const [author, fan, other] = (await joinMany(3)) as [Member, Member, Member];
  const id = await postLiked(author, 'older', [fan]);
  await postLiked(author, 'newer', [fan]);
  const leader = async () => (await texts(fan, `name: "top" source: { user: "${author.handle}" }`))[0];
  let reply: string;
  const changes: [raise: () => Promise<unknown>, lower: () => Promise<unknown>][] = [
    [() => other.act('like', `id: "${id}"`), () => other.act('unlike', `id: "${id}"`)],
    [() => other.act('repost', `id: "${id}"`), () => other.act('undoRepost', `id: "${id}"`)],
    [async () => (reply = (await other.post('reply', { inReplyTo: id })).id), () => author.act('hideAnswer', `id: "${reply}"`)],
    [() => author.act('unhideAnswer', `id: "${reply}"`), () => other.act('deletePost', `id: "${reply}"`)],
    [() => other.act('like', `id: "${id}"`), () => decide(site.mod, other, 'LIMIT')],
  ];
  expect(await leader()).toBe('newer');
  for (const [raise, lower] of changes) {
    await raise();
    expect(await leader(), String(raise)).toBe('older');
    await lower();
    expect(await leader(), String(lower)).toBe('newer');
  }
});

test('a cached post is recommended again once its author allows it', async () => {
  const [author, viewer] = [await join(), await join()];
  await postLiked(author, '#cached', [viewer]);
  const tagged = () => texts(viewer, 'name: "top" source: { tag: "cached" }');
  await author.act('changePrivacy', 'notSuggested: true');
  expect(await tagged()).toEqual([]);
  await author.act('changePrivacy', 'notSuggested: false');
  expect(await tagged()).toEqual(['#cached']);
});
