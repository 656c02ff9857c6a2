import { expect, test } from 'vitest';
import { directWrites } from '../../../support/direct-writes.ts';
import { upload } from '../../../support/images.ts';
import { useModeratedSite, type Member } from '../../../support/moderated-site.ts';

const { site, join } = useModeratedSite();

async function find(user: Member, text: string, type = 'POSTS', broad = true): Promise<string[]> {
  await site.system.caughtUp();
  const { search } = await user.ask(
    `query ($text: String!) { search(text: $text, type: ${type}, broad: ${broad}, wordForms: false) { edges { node { ... on Post { text } ... on User { handle } } } } }`,
    { text },
  );
  return search.edges.map(({ node }: { node: { text?: string; handle?: string } }) => node.text ?? node.handle);
}

test('a broad search finds the beginning of a word, from four characters', async () => {
  const ann = await join();
  for (const text of ['Pruning the pears', 'Prunes for breakfast', 'A prudent gardener']) await ann.post(text);
  await ann.post('Pruning in secret', { visibility: 'FOLLOWERS' });
  expect(await find(ann, 'prun')).toEqual(['Prunes for breakfast', 'Pruning the pears']);
  for (const text of ['PRUNI', 'pruning', 'the pear prun', `prun from:${ann.handle} after:2020-01-01 pears`, 'prun pear in:library'])
    expect(await find(ann, text), text).toEqual(['Pruning the pears']);
  for (const text of ['pru', 'runing', 'prunings', 'prun has:poll']) expect(await find(ann, text), text).toEqual([]);
  expect(await find(ann, 'prun', 'POSTS', false)).toEqual([]);
});

test('alt text and the title of a link preview are found until they are removed', async () => {
  const ann = await join();
  const media = [{ id: (await upload(site.system.urls[0], ann.token)).id, description: 'Frost on kale' }];
  const [photo, link, closed] = [
    await ann.post('Look', { media }),
    await ann.post('Useful'),
    await ann.post('Ours', { visibility: 'FOLLOWERS' }),
  ];
  const preview = { url: 'https://trees.example/', title: 'How to graft apple trees', description: '', siteName: '' };
  for (const { id } of [link, closed])
    await directWrites(site.system.node).send(ann.handle, {
      type: 'AttachLinkPreview',
      postId: id,
      version: 0,
      followersOnly: id === closed.id,
      preview,
    });
  expect([await find(ann, 'Frost on kale', 'POSTS', false), await find(ann, 'apple', 'POSTS', false), await find(ann, 'graf')]).toEqual([
    ['Look'],
    ['Useful'],
    ['Useful'],
  ]);

  expect([
    await ann.act('editPost', `id: "${photo.id}" text: "Look" media: []`),
    await ann.act('editPost', `id: "${link.id}" text: "Never mind"`),
  ]).toEqual(['ok', 'ok']);
  expect([await find(ann, 'kale'), await find(ann, 'apple')]).toEqual([[], []]);

  await directWrites(site.system.node).send(ann.handle, {
    type: 'AttachLinkPreview',
    postId: link.id,
    version: 1,
    followersOnly: false,
    preview,
  });
  expect(await find(ann, 'apple')).toEqual(['Never mind']);
  await ann.act('removeLinkPreview', `id: "${link.id}"`);
  expect(await find(ann, 'apple')).toEqual([]);
});

test('members are found by their bios and profile fields, after those with a matching name, unless they are hidden', async () => {
  const [reader, keeper, named, blocker, unlisted] = [await join(), await join(), await join(), await join(), await join()];
  for (const user of [keeper, blocker, unlisted]) await user.act('updateProfile', 'bio: "Bees and too many courgettes"');
  await keeper.act('updateProfile', 'fields: [{ name: "Plot", value: "Riverside" }]');
  await named.act('updateProfile', 'name: "Beesley"');
  await blocker.act('block', `handle: "${reader.handle}"`);
  expect(await unlisted.act('changePrivacy', 'notSuggested: true')).toBe('ok');
  expect(await find(reader, 'bees', 'USERS')).toEqual([named.handle, keeper.handle]);
  expect(await find(reader, 'river courg', 'USERS')).toEqual([keeper.handle]);
  expect([await find(reader, 'bees', 'USERS', false), await find(reader, '@bees', 'USERS')]).toEqual([[named.handle], [named.handle]]);
  await keeper.act('updateProfile', 'bio: ""');
  expect(await find(reader, 'courgettes', 'USERS')).toEqual([]);
});

test('a stranger finds a hidden member only by a whole word of their name', async () => {
  const [reader, hidden] = [await join(), await join()];
  await hidden.act('updateProfile', 'name: "Quenby Q. Zéphyr 山田花子 فاطمة 김민수 สมชาย"');
  await hidden.act('changePrivacy', 'notSuggested: true');
  for (const text of ['q', '@q', 'quen zeph', '山', '김', 'ส']) expect(await find(reader, text, 'USERS')).toEqual([]);
  for (const text of ['zephyr', '山田花子', '山田', '山 花', '민수', 'สมชาย', 'فاطمة', 'Quenby z', `@${hidden.handle}`])
    expect(await find(reader, text, 'USERS')).toEqual([hidden.handle]);
  await reader.act('follow', `handle: "${hidden.handle}"`);
  expect(await find(reader, 'q', 'USERS')).toEqual([hidden.handle]);
});

test('announcements can be searched', async () => {
  const reader = await join();
  for (const text of ['Water is off until March', 'The gate has a new code']) await site.mod.act('publishAnnouncement', `text: "${text}"`);
  const matching = async (text: string) => (await reader.ask(`{ announcements(matching: "${text}") { text } }`)).announcements;
  expect([await matching('WATER marc'), await matching('water gate'), await matching('!')]).toEqual([
    [{ text: 'Water is off until March' }],
    [],
    [],
  ]);
});

test('a generated handle is found only as a whole, even if it is also the name', async () => {
  const { handle } = await join('user_e0123456789abcde');
  for (const text of ['u', 'user', 'user_e', 'e', 'e012']) expect(await find(site.root, text, 'USERS'), text).not.toContain(handle);
  for (const text of [handle, `@${handle.toUpperCase()}`]) expect(await find(site.root, text, 'USERS'), text).toEqual([handle]);
  const { moderation } = await site.root.ask(`{ moderation { members(text: "${handle}") { edges { node { handle } } } } }`);
  expect(moderation.members.edges).toEqual([{ node: { handle } }]);
});
