import { expect, test } from 'vitest';
import { searchSchema } from '../../../../src/network/feeds/search/projection.ts';
import { searchPosts } from '../../../../src/network/feeds/search/queries.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { gqlResponse } from '../../../support/graphql-client.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { textsOf, useClubSite } from '../../content/channels/club-site.ts';
import { newApp, requestAsApp } from '../../../support/oauth-app.ts';

const { site, join, openClub } = useClubSite();

type Reader = Pick<Member, 'ask'>;

const visitor = () => userClient(site.system.urls[0], 'visitor');
const found = '{ edges { cursor node { ... on Post { text } } } pageInfo { hasNextPage hasPreviousPage endCursor } }';

const searchPage = async (user: Reader, text: string, more: string) =>
  (await user.ask(`{ search(type: POSTS, text: "${text}", ${more}) ${found} }`)).search;
const search = async (user: Reader, text: string, more = '') => textsOf(await searchPage(user, text, more));
const tagPage = async (user: Reader, tag: string, more: string) =>
  (await user.ask(`{ hashtagTimeline(tag: "${tag}", ${more}) ${found} }`)).hashtagTimeline;
const tagged = async (user: Reader, tag: string, more = '') => textsOf(await tagPage(user, tag, more));

/** What a search of the site, a search of the channel and the hashtag's timeline find. They must agree. */
async function findEverywhere(user: Reader, word: string, channelId: string): Promise<string[]> {
  const texts = await search(user, word);
  expect([await search(user, word, `channel: "${channelId}"`), await tagged(user, word)]).toEqual([texts, texts]);
  return texts;
}

test('search and hashtag timelines include the channels that the viewer can read', async () => {
  const [open, closed] = [await openClub('OPEN'), await openClub('INVITATION')];
  const { ann, ben, outsider } = closed;
  const first = await closed.post(ann, '1 #logbook');
  await outsider.post('2 #logbook');
  await open.post(open.ann, '3 #logbook');
  await ben.post('4 #logbook', { inReplyTo: first.id });
  const numbered = (...numbers: number[]) => numbers.map((number) => `${number} #logbook`);

  for (const find of [search, tagged]) {
    expect(await find(ben, 'logbook')).toEqual(numbered(4, 3, 2, 1));
    for (const reader of [outsider, site.root, visitor()]) expect(await find(reader, 'logbook')).toEqual(numbered(3, 2));
    expect(await find(ben, 'logbook', 'includeChannels: false')).toEqual(numbered(2));
  }
  expect(await search(ben, 'logbook', `channel: "${closed.id}"`)).toEqual(numbered(4, 1));
  expect(await search(ben, 'logbook', `channel: "${open.id}"`)).toEqual(numbered(3));
  for (const id of [closed.id, 'nonsense']) expect(await search(outsider, 'logbook', `channel: "${id}"`)).toEqual([]);
  for (const [{ app }, count] of [
    [ben, 4],
    [outsider, 2],
  ] as const) {
    expect((await app.get('/api/v2/search?q=logbook')).statuses).toHaveLength(count);
    expect(await app.get('timelines/tag/logbook')).toHaveLength(count);
  }
  const searchOnly = await (await newApp(site.system.urls[0], 'read:search')).logIn(ben.token);
  expect((await requestAsApp(site.system.urls[0], 'GET /api/v2/search?q=logbook', searchOnly)).body.statuses).toHaveLength(1);
  for (const filter of ['only_media=true', 'all[]=other']) expect(await ben.app.get(`timelines/tag/logbook?${filter}`)).toEqual([]);
  expect(await (await fetch(new URL('/api/v1/timelines/tag/logbook', site.system.urls[0]))).json()).toHaveLength(1);
});

test('pages merge public posts and several channels in order, past hidden posts', async () => {
  const clubs = [await openClub('APPROVAL'), await openClub('APPROVAL'), await openClub('OPEN')] as const;
  const reader = clubs[0].ben;
  await clubs[1].setRole(reader, 'INVITED');
  await clubs[1].act(reader, 'joinChannel');
  await reader.act('mute', `handle: "${clubs[1].ben.handle}"`);
  const expected: string[] = [];
  for (const [index, place] of [0, 0, 1, 3, 2, 1, 1, 3, 0, 2, 1].entries()) {
    const [club, text] = [clubs[place], `${index} #oar`];
    await (club ? club.post(club.ann, text) : reader.post(text));
    await clubs[1].post(clubs[1].ben, 'Muted #oar');
    expected.unshift(text);
  }
  for (const read of [searchPage, tagPage]) {
    const texts: string[] = [];
    for (let after = '', hasMore = true; hasMore;) {
      const page = await read(reader, 'oar', `first: 2 ${after}`);
      expect(page.pageInfo.hasPreviousPage).toBe(after !== '');
      texts.push(...textsOf(page));
      [after, hasMore] = [`after: "${page.pageInfo.endCursor}"`, page.pageInfo.hasNextPage];
    }
    expect(texts).toEqual(expected);
  }
  expect(await tagged(reader, 'oar', 'last: 4')).toEqual(expected.slice(-4));
});

test('the operators work in channels', async () => {
  const { id, ann, ben, post } = await openClub('APPROVAL');
  const own = await post(ann, 'My rudder');
  const reply = await ben.post('Which rudder?', { inReplyTo: own.id });
  await post(ben, 'A new rudder', { poll: { options: ['Oak', 'Ash'], seconds: 3600 } });
  expect(await ann.act('like', `id: "${reply.id}"`)).toBe('ok');
  for (const where of ['', `channel: "${id}"`]) {
    const find = (text: string) => search(ann, text, `${where} broad: true`);
    expect(await find('from:me rudder')).toEqual(['My rudder']);
    expect(await find('rudder is:reply')).toEqual(['Which rudder?']);
    expect(await find('rudd -is:reply -from:me after:2020-01-01')).toEqual(['A new rudder']);
    expect(await find('has:poll oak')).toEqual(['A new rudder']);
    expect(await find('in:library rudder')).toEqual(['Which rudder?', 'My rudder']);
    expect(await find('rudder before:2020-01-01')).toEqual([]);
  }
});

test('edits, deletions, blocks and suspensions apply, and a replay gives the same results', async () => {
  const { id, manager, ann, ben, post, act } = await openClub('APPROVAL');
  const [edited, deleted] = [await post(ann, 'Old #keel'), await post(ann, 'Deleted #hull')];
  await post(manager, 'Kept #hull');
  await ann.act('editPost', `id: "${edited.id}" text: "New #hull"`);
  await ann.act('deletePost', `id: "${deleted.id}"`);
  const find = () => findEverywhere(ben, 'hull', id);
  expect([await find(), await findEverywhere(ben, 'keel', id)]).toEqual([['Kept #hull', 'New #hull'], []]);
  await site.system.runOperation({ job: 'replay', arguments: { force: true } }, quietOperation);
  expect(await find()).toEqual(['Kept #hull', 'New #hull']);

  await ann.act('block', `handle: "${ben.handle}"`);
  expect(await find()).toEqual(['Kept #hull']);
  await ann.act('unblock', `handle: "${ben.handle}"`);
  await site.system.runOperation({ job: 'suspend-user', arguments: { handle: ann.handle } }, quietOperation);
  await site.system.caughtUp();
  expect(await find()).toEqual(['Kept #hull']);
  expect(await act(site.mod, 'suspendChannel', 'suspended: true')).toBe('ok');
  expect([await find(), await findEverywhere(manager, 'hull', id)]).toEqual([[], []]);
});

test('a manager’s search finds the posts that a block hides from their timelines', async () => {
  const { id, manager, ann, post } = await openClub('APPROVAL');
  await post(ann, 'Hidden #rigger');
  await ann.act('block', `handle: "${manager.handle}"`);
  for (const where of ['', `channel: "${id}"`]) expect(await search(manager, 'rigger', where)).toEqual(['Hidden #rigger']);
  expect(await tagged(manager, 'rigger')).toEqual([]);
});

test('a deleted account’s words and hashtags leave the indexes', async () => {
  const { ann, post } = await openClub('APPROVAL');
  const { id } = await post(ann, 'Farewell #stern');
  const { database } = site.system.services;
  const text = `select from ${searchSchema}.channel_words where post_id = $1 union all select from ${live}.channel_hashtags where post_id = $1`;
  await site.system.caughtUp();
  expect(await database.query({ text, values: [id] })).toHaveLength(2);
  expect(await ann.act('deleteAccount', `password: "${password}"`)).toBe('ok');
  await expect.poll(() => database.query({ text, values: [id] })).toEqual([]);
});

test.each([
  ['APPROVAL', 'NONE'],
  ['OPEN', 'BANNED'],
] as const)('whoever loses access to a channel (%s, %s) finds nothing in it, even while the index lags', async (access, role) => {
  const { id, manager, ann, ben, post } = await openClub(access);
  const word = `mast${role.toLowerCase()}`;
  await post(ben, `Own #${word}`);
  await ben.act('bookmark', `id: "${(await post(ann, `Other #${word}`)).id}"`);
  expect(await findEverywhere(ben, word, id)).toHaveLength(2);
  const { database, logId } = site.system.services;
  const { viewer } = await ben.ask('{ viewer { id } }');

  await database.transaction({}, async (db) => {
    // Readers pass this lock, but the index cannot apply the next post or anything after it.
    await db.query({ text: `set local idle_in_transaction_session_timeout = 0; lock table ${searchSchema}.channel_words in share mode` });
    await post(ann, 'Stalls the index');
    await manager.ask(`mutation { setChannelRole(input: { id: "${id}" user: "${ben.handle}" role: ${role} }) { channel { id } } }`);
    for (const inLibrary of [false, true]) {
      const query = { words: [word], authors: [], includesChannels: true, inLibrary };
      expect((await searchPosts(database, logId, viewer.id, query, { take: 'first', count: 5 })).rows).toEqual([]);
    }
  });
  expect(await findEverywhere(ben, word, id)).toEqual([]);
});

test('an outsider cannot tell a word in a private channel from one that occurs nowhere', async () => {
  const { id, ann, ben, outsider, post, setRole } = await openClub('APPROVAL');
  await outsider.act('follow', `handle: "${ann.handle}"`);
  const anchor = await outsider.post('#secretword #absentword');
  // More than a page, by enough authors to trend.
  for (const author of [ann, ben, ann, ben, ann])
    await ann.act('like', `id: "${(await post(author, `secretword #secretword @${outsider.handle}`)).id}"`);
  await setRole(ben, 'NONE');
  const page = '{ edges { cursor node { __typename } } pageInfo { hasNextPage hasPreviousPage startCursor endCursor position } }';
  const cursorsOf = async (word: string) => ({
    search: (await searchPage(outsider, word, 'first: 1')).pageInfo.endCursor,
    tag: (await tagPage(outsider, word, 'first: 1')).pageInfo.endCursor,
  });
  const cursors = { secretword: await cursorsOf('secretword'), absentword: await cursorsOf('absentword') };
  await outsider.act('deletePost', `id: "${anchor.id}"`);

  async function responsesTo(word: keyof typeof cursors, token: string | undefined) {
    const texts = [word, `#${word}`, word.slice(0, 6), `${word} from:${ann.handle}`, `${word} -is:reply`, `${word} in:library`];
    const fields = [
      ...['', `channel: "${id}"`].flatMap((where) => [
        ...texts.map((text) => `search(type: POSTS, text: "${text}", ${where}, broad: true, first: 2) ${page}`),
        `search(type: POSTS, text: "${word}", ${where}, after: "${cursors[word].search}") ${page}`,
      ]),
      ...['HASHTAGS', 'USERS', 'CHANNELS'].map((type) => `search(type: ${type}, text: "${word}") ${page}`),
      ...['first: 2', 'last: 2', `after: "${cursors[word].tag}"`, `last: 2, before: "${cursors[word].tag}"`].map(
        (range) => `hashtagTimeline(tag: "${word}", ${range}) ${page}`,
      ),
    ];
    const responses = [];
    for (const field of fields) responses.push(await gqlResponse(site.system.urls[0], `{ ${field} }`, {}, token));
    return responses;
  }

  for (const token of [outsider.token, ben.token, site.root.token, undefined])
    expect(await responsesTo('secretword', token)).toEqual(await responsesTo('absentword', token));
  expect(await responsesTo('secretword', ann.token)).not.toEqual(await responsesTo('absentword', ann.token));
  const shared = await ann.ask('{ trendingHashtags { tag } search(type: HASHTAGS, text: "secret") { edges { cursor } } }');
  expect([JSON.stringify(shared.trendingHashtags).includes('secretword'), shared.search.edges]).toEqual([false, []]);
});

test('a channel is found by its name if the viewer may see it', async () => {
  const [open, listed, unlisted] = [await openClub('OPEN'), await openClub('APPROVAL'), await openClub('INVITATION')];
  await open.act(open.manager, 'updateChannel', 'name: "Boathouse news"');
  await listed.act(listed.manager, 'updateChannel', 'name: "Boat repairs"');
  await unlisted.act(unlisted.manager, 'updateChannel', 'name: "Böats for sale"');
  const find = async (user: Reader, text = 'boat') => {
    const data = await user.ask(`{ search(type: CHANNELS, text: "${text}") { edges { node { ... on Channel { text: name } } } } }`);
    return textsOf(data.search);
  };
  const invited = await join();
  await unlisted.setRole(invited, 'INVITED');
  await open.setRole(open.ben, 'BANNED');

  for (const reader of [unlisted.outsider, visitor()]) expect(await find(reader)).toEqual(['Boat repairs', 'Boathouse news']);
  for (const reader of [unlisted.ann, invited]) expect(await find(reader)).toEqual(['Böats for sale', 'Boat repairs', 'Boathouse news']);
  expect([await find(site.mod, 'sale'), await find(open.ben), await find(open.ben, '!')]).toEqual([
    ['Böats for sale'],
    ['Boat repairs'],
    [],
  ]);
  await open.act(site.mod, 'suspendChannel', 'suspended: true');
  await listed.act(listed.manager, 'deleteChannel');
  for (const reader of [open.ann, listed.ann]) expect(await find(reader)).toEqual([]);
});

test("only followers and the channel's members can collect a private account's posts in an open channel", async () => {
  const [{ id, ann, ben, outsider, post }, follower] = [await openClub('OPEN'), await join()];
  await follower.act('follow', `handle: "${ann.handle}"`);
  await post(ann, 'Sculling');
  expect(await search(visitor(), `from:${ann.handle}`)).toEqual(['Sculling']);
  await ann.app.patch('accounts/update_credentials', { locked: true });
  for (const where of ['', `channel: "${id}"`]) {
    for (const reader of [visitor(), outsider]) expect(await search(reader, `from:${ann.handle}`, where)).toEqual([]);
    for (const reader of [ann, ben, follower]) expect(await search(reader, `from:${ann.handle}`, where)).toEqual(['Sculling']);
  }
});
