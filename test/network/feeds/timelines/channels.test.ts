import { expect, test } from 'vitest';
import { password } from '../../../support/lived-in/people.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { textsOf, useClubSite } from '../../content/channels/club-site.ts';

const { site, openClub } = useClubSite();

const texts = '{ edges { node { text } } }';
const now = async (): Promise<string> => (await site.root.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo.position;

function listen(user: Member, field: string): () => string[] {
  const stream = user.listen<{ node: { text: string } }>(`${field} { node { text } }`);
  return () => stream.entries.map(({ node }) => node.text);
}

test('a channel lists its posts and replies with media', async () => {
  const { ann, ben, outsider, post, read } = await openClub('APPROVAL');
  const media = async (user: Member) => ({ media: [{ id: (await user.upload()).id }] });
  const first = await post(ann, 'Photo', await media(ann));
  await post(ann, 'Words');
  await ben.post('Another', { inReplyTo: first.id, ...(await media(ben)) });
  const list = async (user: Member) => textsOf((await read(user, `posts(onlyMedia: true) ${texts}`)).posts);
  expect([await list(ben), await list(outsider)]).toEqual([['Another', 'Photo'], []]);
});

test('a hashtag subscription that asks for channels follows the viewer’s access, live and when it resumes', async () => {
  const { ann, ben, outsider, post, setRole } = await openClub('APPROVAL');
  const since = await now();
  await post(ann, 'Missed #cox');
  const watch = (user: Member, asks: boolean) => listen(user, `hashtagTimeline(tag: "cox", since: "${since}", includeChannels: ${asks})`);
  const [member, unasked, stranger] = [watch(ben, true), watch(ben, false), watch(outsider, true)];
  await outsider.post('Start #cox');
  for (const received of [member, unasked, stranger]) await expect.poll(received).toContain('Start #cox');
  await post(ann, 'Live #cox');
  await post(ann, 'Untagged');
  await expect.poll(member).toContain('Live #cox');
  await setRole(ben, 'NONE');
  await post(ann, 'Later #cox');
  await outsider.post('End #cox');

  await expect.poll(member).toEqual(['Missed #cox', 'Start #cox', 'Live #cox', 'End #cox']);
  for (const received of [unasked, stranger]) await expect.poll(received).toEqual(['Start #cox', 'End #cox']);
});

test('the public timeline includes the threads of open channels if the client asks', async () => {
  const [open, closed] = [await openClub('OPEN'), await openClub('APPROVAL')];
  await open.setRole(open.ben, 'BANNED');
  const since = await now();
  const readers = [
    { user: closed.ann, asks: true, expected: ['Start', 'Notice', 'End'] },
    { user: closed.ann, asks: false, expected: ['Start', 'End'] },
    { user: open.ben, asks: true, expected: ['Start', 'End'] },
  ];
  const watch = ({ user, asks }: (typeof readers)[number]) => listen(user, `publicTimeline(since: "${since}", includeChannels: ${asks})`);
  const live = readers.map(watch);
  await open.outsider.post('Start');
  for (const received of live) await expect.poll(received).toEqual(['Start']);
  await open.ann.post('Reply', { inReplyTo: (await open.post(open.ann, 'Notice')).id });
  await closed.post(closed.ann, 'Private');
  await open.outsider.post('End');

  for (const [index, reader] of readers.entries()) {
    const { user, asks, expected } = reader;
    const { publicTimeline } = await user.ask(`{ publicTimeline(includeChannels: ${asks}, first: ${expected.length}) ${texts} }`);
    expect(textsOf(publicTimeline).toReversed()).toEqual(expected);
    for (const received of [live[index]!, watch(reader)]) await expect.poll(received).toEqual(expected);
  }
});

test('a channel’s readers learn about deletions, live and when they resume, and a removed member does not', async () => {
  const { id, manager, ann, ben, post, read, setRole, act } = await openClub('APPROVAL');
  const [first, second] = [await post(ann, 'First'), await post(ann, 'Second')];
  const { edges, pageInfo } = (await read(ben, 'posts { edges { cursor } pageInfo { position } }')).posts;
  const watch = (user: Member, since = pageInfo.position) =>
    user.listen<object>(`channelTimelineChanges(id: "${id}", since: "${since}") {
      ... on PostAdded { edge { node { text } } } ... on PostRemoved { id cursor } ... on TimelineReset { reset: __typename } }`);
  // A manager receives posts despite a block.
  await ann.act('block', `handle: "${manager.handle}"`);
  const [staying, leaving] = [watch(manager), watch(ben)];
  const added = (text: string) => ({ edge: { node: { text } } });
  await post(ann, 'Third');
  for (const { entries } of [staying, leaving]) await expect.poll(() => entries).toEqual([added('Third')]);
  await ann.act('deletePost', `id: "${first.id}"`);
  const changes = [added('Third'), { id: first.id, cursor: edges[1].cursor }];
  await expect.poll(() => leaving.entries).toEqual(changes);
  await setRole(ben, 'NONE');
  await manager.act('removeChannelPost', `id: "${second.id}"`);
  await setRole(ben, 'INVITED');
  await act(ben, 'joinChannel');
  await post(ann, 'Last');

  await expect.poll(() => leaving.entries).toEqual([...changes, added('Last')]);
  const all = [...changes, { id: second.id, cursor: edges[0].cursor }, added('Last')];
  for (const { entries } of [staying, watch(manager)]) await expect.poll(() => entries).toEqual(all);

  await ann.act('deleteAccount', `password: "${password}"`);
  for (const { entries } of [staying, watch(manager)]) await expect.poll(() => entries.at(-1)).toEqual({ reset: 'TimelineReset' });
});
