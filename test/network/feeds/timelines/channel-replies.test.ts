import { expect, test } from 'vitest';
import { readHomeTimeline } from '../../../../src/network/feeds/timelines/home.ts';
import { readHomeCatchUp, readHomeChangesCatchUp } from '../../../../src/network/feeds/timelines/subscriptions/queries.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { textsOf, useClubSite } from '../../content/channels/club-site.ts';

const { site, join, openClub } = useClubSite();

const listen = (user: Member, since: string, includes: boolean) => {
  const args = `(since: "${since}" includeChannelReplies: ${includes})`;
  const posts = user.listen<{ node: { text: string } }>(`homeTimeline${args} { node { text } }`);
  const changes = user.listen<{ edge?: { node: { text: string } } }>(
    `homeTimelineChanges${args} { ... on PostAdded { edge { node { text } } } }`,
  );
  return () => [[...posts.entries], changes.entries.flatMap(({ edge }) => edge ?? [])].map((edges) => textsOf({ edges }));
};

/** The page from memory and from SQL, oldest first. */
async function pagesOf(user: Member, channelReplies: boolean): Promise<string[][]> {
  const { database, logId } = site.system.services;
  const { homeTimeline } = await user.ask(`{ homeTimeline(includeChannelReplies: ${channelReplies}) { edges { node { text } } } }`);
  const viewer = directWrites(site.system.node).idOf(user.handle);
  const { rows } = await readHomeTimeline(database, logId, viewer, { take: 'first', count: 20 }, { channelReplies });
  return [textsOf(homeTimeline).toReversed(), rows.map(({ text }) => text).toReversed()];
}

test('Home has the replies in a channel only on request, except those of muted and blocked users and hidden channels', async () => {
  const { manager, ann, ben, outsider, act, setRole, post } = await openClub('INVITATION');
  const [muted, blocked] = [await join(), await join()];
  for (const user of [muted, blocked, outsider])
    expect([await setRole(user, 'INVITED'), await act(user, 'joinChannel')]).toEqual(['ok', 'ok']);
  await act(outsider, 'setChannelOptions', 'hideFromHome: true');
  for (const [mutation, { handle }] of [
    ['mute', muted],
    ['block', blocked],
    ['follow', manager],
  ] as const)
    await ann.act(mutation, `handle: "${handle}"`);
  const outside = await ben.post('Outside');
  const since = (await ann.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo.position;
  const [all, usual] = [listen(ann, since, true), listen(ann, since, false)];
  const first = await post(manager, 'Agenda');
  await expect.poll(() => [...all(), ...usual()]).toEqual(Array(4).fill(['Agenda']));

  const question = await ben.post('When?', { inReplyTo: first.id });
  await manager.post('Tonight at 8', { inReplyTo: question.id });
  await manager.post('A reply to a stranger', { inReplyTo: outside.id });
  for (const user of [muted, blocked])
    await manager.post('To someone hidden', { inReplyTo: (await user.post('Hidden', { inReplyTo: first.id })).id });
  await post(manager, 'End');

  const [withReplies, without] = [
    ['Agenda', 'When?', 'Tonight at 8', 'End'],
    ['Agenda', 'When?', 'End'],
  ];
  const resumed = listen(ann, since, true);
  await expect.poll(() => [...all(), ...resumed(), ...usual()]).toEqual([...Array(4).fill(withReplies), without, without]);
  expect([...(await pagesOf(ann, true)), ...(await pagesOf(ann, false))]).toEqual([withReplies, withReplies, without, without]);
  expect(await pagesOf(outsider, true)).toEqual([[], []]);

  const { database, logId } = site.system.services;
  const viewer = directWrites(site.system.node).idOf(ann.handle);
  for (const read of [readHomeCatchUp, readHomeChangesCatchUp]) {
    const { entries } = await read(database, logId, viewer, { logId, commit: 1, index: 0 }, 20, { channelReplies: true });
    expect(entries.map(({ row }) => row.text)).toEqual(withReplies);
  }
});
