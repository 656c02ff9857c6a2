import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { password } from '../../../support/lived-in/people.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { openClient } from '../../../api/client/fixture.ts';
import { useClubSite } from '../../content/channels/club-site.ts';

const { site, join, decide, openClub } = useClubSite({ secondGateway: true, rates: 'off' });
type Club = Awaited<ReturnType<typeof openClub>>;

const { postStatesIntervalMs } = limits;
beforeAll(() => void Object.assign(limits, { postStatesIntervalMs: 1 }));
afterAll(() => void Object.assign(limits, { postStatesIntervalMs }));

/** Subscribes on the gateway that does not receive the writes. */
async function watch(user: Member | null, ids: readonly string[], fields = 'text') {
  const { entries } = userClient(site.system.urls[1], '', user?.token).listen<{ id: string; post: object | null }[]>(
    `postStates(ids: ${JSON.stringify(ids)}) { id post { ${fields} } }`,
  );
  await expect.poll(() => entries.length).toBeGreaterThan(0);
  async function until(post: object | null, id = ids[0]): Promise<void> {
    await expect.poll(() => entries.flat().findLast((state) => state.id === id)?.post).toEqual(post);
  }
  return { entries, until };
}

test('each viewer gets the current state, and then edits, likes and the deletion', { tags: 'journey' }, async () => {
  const [ann, ben] = [await join(), await join()];
  const { id } = await ann.post('Soup');
  const [own, visitor] = [await watch(ben, [id], 'text likeCount viewerLikes'), await watch(null, [id], 'text likeCount viewerLikes')];
  const released = ben.listen(`postChanges(ids: ["${id}"]) { text }`);
  await own.until({ text: 'Soup', likeCount: 0, viewerLikes: false });
  await ben.act('like', `id: "${id}"`);
  await own.until({ text: 'Soup', likeCount: 1, viewerLikes: true });
  await ann.act('editPost', `id: "${id}" text: "Stew"`);
  await visitor.until({ text: 'Stew', likeCount: 1, viewerLikes: false });
  await expect.poll(() => released.entries).toEqual([{ text: 'Stew' }]);
  await ann.act('deletePost', `id: "${id}"`);
  for (const each of [own, visitor, await watch(ben, [id])]) await each.until(null);
});

test('reactions change', async () => {
  const [ann, ben] = [await join(), await join()];
  const { id } = await ann.post('Soup');
  const fields = 'reactions { emoji count } viewerReaction';
  const [own, other] = [await watch(ben, [id], fields), await watch(ann, [id], fields)];
  for (const emoji of ['👍', '🎉']) {
    await ben.act('like', `id: "${id}" emoji: "${emoji}"`);
    await own.until({ reactions: [{ emoji, count: 1 }], viewerReaction: emoji });
    await other.until({ reactions: [{ emoji, count: 1 }], viewerReaction: null });
  }
});

test('counts rise and fall', async () => {
  const [ann, ben] = [await join(), await join()];
  const { id } = await ann.post('Soup');
  const remove = (post: { id: string }) => () => ben.act('deletePost', `id: "${post.id}"`);
  const react = (on: string, off: string) => ben.act(on, `id: "${id}"`).then(() => () => ben.act(off, `id: "${id}"`));
  const changes = {
    likeCount: () => react('like', 'unlike'),
    repostCount: () => react('repost', 'undoRepost'),
    replyCount: () => ben.post('Yes', { inReplyTo: id }).then(remove),
    quoteCount: () => ben.post('Look', { quote: id }).then(remove),
  };
  for (const [count, change] of Object.entries(changes)) {
    const { until } = await watch(ann, [id], count);
    const undo = await change();
    await until({ [count]: 1 });
    await undo();
    await until({ [count]: 0 });
  }
});

test('votes are reported', async () => {
  const [ann, ben] = [await join(), await join()];
  const { id } = await ann.post('Which?', { poll: { options: ['Soup', 'Stew'], seconds: 3_600 } });
  const { until } = await watch(ann, [id], 'poll { voterCount }');
  expect(await ben.act('vote', `id: "${id}" choices: [0]`)).toBe('ok');
  await until({ poll: { voterCount: 1 } });
});

const losses: Record<string, (club: Club, id: string) => Promise<string>> = {
  'the reader is removed': ({ ben, setRole }) => setRole(ben, 'NONE'),
  'the reader is banned': ({ ben, setRole }) => setRole(ben, 'BANNED'),
  'the reader leaves': ({ ben, act }) => act(ben, 'leaveChannel'),
  'the channel is deleted': ({ manager, act }) => act(manager, 'deleteChannel'),
  'the channel is suspended': ({ act }) => act(site.mod, 'suspendChannel'),
  'a manager removes it': ({ manager }, id) => manager.act('removeChannelPost', `id: "${id}"`),
  'the author blocks the reader': ({ ann, ben }) => ann.act('block', `handle: "${ben.handle}"`),
  'the reader blocks the author': ({ ann, ben }) => ben.act('block', `handle: "${ann.handle}"`),
  'the author is suspended': ({ ann }) => decide(site.root, ann, 'SUSPEND'),
  'the author is limited': ({ ann }) => decide(site.root, ann, 'LIMIT'),
  'the author is deleted': ({ ann }) => ann.act('deleteAccount', `password: "${password}"`),
};

test.for(Object.entries(losses))('a channel’s post is gone when %s', async ([, lose]) => {
  const club = await openClub('APPROVAL');
  const { id } = await club.post(club.ann, 'Soup');
  const { until } = await watch(club.ben, [id]);
  await until({ text: 'Soup' });
  expect(await lose(club, id)).toBe('ok');
  await until(null);
});

test('a post returns with the access to it', async () => {
  const { ann, ben, post, act } = await openClub('OPEN');
  const [inside, closed] = [await post(ann, 'Soup'), await ann.post('Stew', { visibility: 'FOLLOWERS' })];
  await act(site.mod, 'suspendChannel');
  const { until } = await watch(ben, [inside.id, closed.id]);
  await until(null);
  await act(site.mod, 'suspendChannel', 'suspended: false');
  await until({ text: 'Soup' });
  await ben.act('follow', `handle: "${ann.handle}"`);
  await until({ text: 'Stew' }, closed.id);
  await ben.act('unfollow', `handle: "${ann.handle}"`);
  await until(null, closed.id);
});

test('a hidden post looks like one that never existed, whatever happens to it', async () => {
  const { ann, ben, outsider, post } = await openClub('APPROVAL');
  const [{ id }, quoted, last] = [await post(ann, 'Secret'), await ann.post('Quoted'), await ann.post('Last')];
  const { entries, until } = await watch(outsider, [id, 'nonsense', id, quoted.id, last.id]);
  expect(entries[0]!.map((state) => state.post)).toEqual([null, null, { text: 'Quoted' }, { text: 'Last' }]);
  const quote = await post(ben, 'Look', { quote: quoted.id });
  await ben.act('deletePost', `id: "${quote.id}"`);
  await ben.act('like', `id: "${id}"`);
  await ann.act('editPost', `id: "${id}" text: "Still secret"`);
  for (const each of [id, last.id]) await ann.act('deletePost', `id: "${each}"`);
  await until(null, last.id);
  expect(entries.slice(1)).toEqual([[{ id: last.id, post: null }]]);
});

test('the number of ids is limited, and multiplies the complexity', async () => {
  const client = openClient({ url: site.system.urls[0] });
  const start = (length: number, fields: string) =>
    client.subscribe(`subscription ($ids: [ID!]!) { postStates(ids: $ids) { post { ${fields} } } }`, {
      ids: Array.from({ length }, (_, index) => String(index)),
    }).ready;
  const costly = 'replies(first: 100) { edges { node { id text } } }';
  await start(1, costly);
  await expect(start(100, costly)).rejects.toMatchObject({ code: 'QUERY_TOO_COMPLEX' });
  await expect(start(101, 'id')).rejects.toMatchObject({ code: 'BAD_USER_INPUT' });
});
