import { expect, test } from 'vitest';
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

test('a thread in a channel sends its readers each new line, and a removed member nothing', async () => {
  const { manager, ann, ben, post, setRole } = await openClub('APPROVAL');
  const { id } = await post(ann, 'Question');
  const [staying, leaving] = [manager, ben].map((user) => user.listen(`threadChanges(id: "${id}") { line { post { text } } }`).entries);
  const [reload, line] = [{ line: null }, (text: string) => ({ line: { post: { text } } })];
  await expect.poll(() => [staying, leaving]).toEqual([[reload], [reload]]);
  await setRole(ben, 'NONE');
  const reply = await ann.post('Secret', { inReplyTo: id });
  await expect.poll(() => staying).toEqual([reload, line('Secret')]);
  await ann.act('deletePost', `id: "${reply.id}"`);
  await ann.post('Last', { inReplyTo: id });
  await expect.poll(() => staying).toEqual([reload, line('Secret'), reload, line('Last')]);
  expect(leaving).toEqual([reload, reload]);
});
