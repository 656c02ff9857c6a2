import { afterAll, beforeAll, expect, test } from 'vitest';
import { startSystem, type System } from '../../../integration/gateway/system.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

/** JSON of any shape. */
type Data = Awaited<ReturnType<System['gql']>>;

async function signUp(handle: string, name?: string) {
  const { token } = await system.register(handle);
  const read = (document: string, variables: object = {}) => system.gql(document, variables, token);
  const reach = (position: string) => read('query ($position: Position!) { viewer(atLeast: $position) { id } }', { position });
  const act = async (mutation: string, fields = '') => {
    const data = await read(`mutation { ${mutation} { position userErrors { code } ${fields} } }`);
    const { position, userErrors, ...rest } = Object.values(data)[0] as Data;
    expect(userErrors).toEqual([]);
    await reach(position);
    return rest;
  };
  if (name !== undefined) await act(`updateProfile(input: { name: ${JSON.stringify(name)} })`);
  return {
    token,
    act,
    post: async (text: string, more = ''): Promise<string> =>
      (await act(`createPost(input: { text: ${JSON.stringify(text)} ${more} })`, 'post { id }'))['post'].id,
    find: (type: string, text: string, page = '') => find(type, text, page, token),
  };
}

const fields = `edges { cursor node { __typename ... on User { handle } ... on Post { text } ... on Hashtag { tag postCount } } } pageInfo { hasNextPage hasPreviousPage endCursor }`;

async function search(type: string, text: string, page = '', token?: string) {
  const { search: found } = await system.gql(
    `query ($text: String!) { search(type: ${type}, text: $text ${page}) { ${fields} } }`,
    { text },
    token,
  );
  return found;
}

/** Summarizes each result as its handle, its text, or its hashtag and count. */
async function find(type: string, text: string, page = '', token?: string): Promise<string[]> {
  const { edges } = await search(type, text, page, token);
  return edges.map(({ node }: Data) => node.handle ?? node.text ?? `${node.tag} ${node.postCount}`);
}

test(
  'finds users by a prefix of their name or handle, ranked by exact handle, then followees, then follower count',
  { tags: 'journey' },
  async () => {
    const ada = await signUp('ada', 'Ada Lovelace');
    const [lov, lover, june] = [await signUp('lov'), await signUp('lover'), await signUp('june_moves', 'Zoë 東京太郎 Lovejoy')];
    await lov.act('follow(input: { handle: "lover" })');
    await ada.act('follow(input: { handle: "june_moves" })');
    for (const one of [lov, lover]) await one.act('follow(input: { handle: "ada" })');
    expect(await find('USERS', 'Love')).toEqual(['ada', 'june_moves', 'lover']);
    expect(await ada.find('USERS', '@Lov')).toEqual(['lov', 'june_moves', 'ada', 'lover']);
    for (const text of ['june_m', 'moves', 'zoe', 'love JUNE', '京太', '東'])
      expect(await find('USERS', text), text).toEqual(['june_moves']);
    expect(await find('USERS', 'ove')).toEqual([]);

    await june.act('updateProfile(input: { name: "June" })');
    expect(await find('USERS', 'Lovejoy')).toEqual([]);
    expect(await find('USERS', 'june')).toEqual(['june_moves']);
    await june.act('block(input: { handle: "ada" })');
    await lover.act('mute(input: { handle: "ada" })');
    expect(await ada.find('USERS', 'june')).toEqual([]);
    expect(await lover.find('USERS', 'ada')).toEqual([]);
    expect(await ada.find('USERS', 'lover')).toEqual(['lover']);
  },
);

test('paginates ranked results', async () => {
  for (let user = 1; user <= 5; user += 1) await signUp(`page_${user}`);
  const first = await search('USERS', 'page', 'first: 2');
  expect(first).toMatchObject({ edges: [{ node: { handle: 'page_1' } }, {}], pageInfo: { hasNextPage: true, hasPreviousPage: false } });
  const last = await search('USERS', 'page', `first: 5, after: "${first.pageInfo.endCursor}"`);
  expect(last.edges.map(({ node }: Data) => node.handle)).toEqual(['page_3', 'page_4', 'page_5']);
  expect(last.pageInfo).toMatchObject({ hasNextPage: false, hasPreviousPage: true });
  expect(await errorOf('USERS', 'another', `after: "${first.pageInfo.endCursor}"`)).toMatchObject({
    extensions: { code: 'CURSOR_INVALID' },
  });
});

test('finds posts that contain all the words, in any script, newest first', { tags: 'journey' }, async () => {
  const [eve, fay] = [await signUp('eve'), await signUp('fay')];
  const texts = ['Café in Venice', '東京は夜の七時', 'ร้านกาแฟในกรุงเทพ', 'Venice: another cafe, https://example.org/hidden'];
  const ids: string[] = [];
  for (const text of texts) ids.push(await eve.post(text));
  await fay.post('Behind a warning', 'contentWarning: "Venice at night"');
  await fay.post('An unlisted café in Venice', 'visibility: UNLISTED');
  expect(await find('POSTS', 'CAFÉ venice')).toEqual([texts[3], texts[0]]);
  expect(await find('POSTS', 'venice night')).toEqual(['Behind a warning']);
  expect(await find('POSTS', '夜の')).toEqual([texts[1]]);
  expect(await find('POSTS', 'กาแฟ')).toEqual([texts[2]]);
  for (const text of ['venice paris', 'ven', 'hidden', 'unlisted']) expect(await find('POSTS', text), text).toEqual([]);

  const first = await search('POSTS', 'venice', 'first: 1');
  expect(first.pageInfo).toMatchObject({ hasNextPage: true, hasPreviousPage: false });
  const second = await search('POSTS', 'venice', `first: 2, after: "${first.pageInfo.endCursor}"`);
  expect(second.edges.map(({ node }: Data) => node.text)).toEqual([texts[3], texts[0]]);
  expect(second.pageInfo).toMatchObject({ hasNextPage: false, hasPreviousPage: true });

  expect(await find('POSTS', 'from:@Fay')).toEqual(['Behind a warning']);
  expect(await find('POSTS', 'venice from:eve cafe')).toEqual([texts[3], texts[0]]);
  expect(await fay.find('POSTS', 'from:me venice')).toEqual(['Behind a warning']);
  expect(await errorOf('POSTS', 'from:me')).toMatchObject({ extensions: { code: 'UNAUTHENTICATED' } });

  await eve.act(`deletePost(input: { id: "${ids[0]}" })`);
  await fay.act('mute(input: { handle: "eve" })');
  expect(await find('POSTS', 'cafe')).toEqual([texts[3]]);
  expect(await fay.find('POSTS', 'cafe')).toEqual([]);
});

test('finds hashtags by prefix, most used first', { tags: 'journey' }, async () => {
  const gil = await signUp('gil');
  for (const text of ['#SanFrancisco', '#sanfrancisco and #sandiego', '#santa', '#2026wahl', '#東京']) await gil.post(text);
  await gil.post('#sandiego', 'visibility: UNLISTED');
  expect(await find('HASHTAGS', '#San')).toEqual(['sanfrancisco 2', 'sandiego 1', 'santa 1']);
  expect(await find('HASHTAGS', 'san francisco')).toEqual(['sanfrancisco 2']);
  expect(await find('HASHTAGS', '2026')).toEqual(['2026wahl 1']);
  expect(await find('HASHTAGS', '東')).toEqual(['東京 1']);
});

test.each(['%', "'", '\\', '"', '*', '{}', '', '   ', '\0', '\ud800', 'from:nobody', 'from:%', 'from:', '👍', "a' & !b:*", 'q'])(
  'a search for %j finds nothing',
  async (text) => {
    for (const type of ['USERS', 'POSTS', 'HASHTAGS']) expect(await find(type, text), type).toEqual([]);
  },
);

test('ignores diacritics and special letters, and treats all spellings of a hashtag as one', async () => {
  const lukasz = await signUp('lk', 'Łukasz Øster');
  const texts = ['Đà Nẵng, ışık: #STRASSE', 'Eine #Straße: https://example.com/を見て'];
  for (const text of texts) await lukasz.post(text);
  for (const text of ['lukasz', 'OSTER']) expect(await find('USERS', text), text).toEqual(['lk']);
  expect(await find('POSTS', 'da nang IŞIK')).toEqual([texts[0]]);
  expect(await find('POSTS', 'strasse')).toEqual([texts[1], texts[0]]);
  expect(await find('POSTS', '見て')).toEqual([texts[1]]);
  expect(await find('HASHTAGS', 'STRASS')).toEqual(['straße 2']);
  const { hashtagTimeline } = await system.gql('{ hashtagTimeline(tag: "strasse") { edges { node { text hashtags } } } }');
  expect(hashtagTimeline.edges.map(({ node }: Data) => [node.text, ...node.hashtags])).toEqual([
    [texts[1], 'straße'],
    [texts[0], 'strasse'],
  ]);
});

test('accepts a search of sentence length, and rejects one over 200 characters', async () => {
  for (const type of ['USERS', 'POSTS', 'HASHTAGS']) {
    expect(await find(type, 'a b c d e f g h i j k l m n o p r s t u v w x y z 1 2 3 4 '.repeat(3))).toEqual([]);
    for (const text of ['a'.repeat(10_000), 'word '.repeat(1_000)])
      expect(await errorOf(type, text)).toMatchObject({
        message: `A search can have at most 200 characters. This one has ${text.length}.`,
        extensions: { code: 'BAD_USER_INPUT' },
      });
  }
});

async function errorOf(type: string, text: string, page = '') {
  const { errors } = await system.request(`query ($text: String!) { search(type: ${type}, text: $text ${page}) { ${fields} } }`, { text });
  return errors?.[0];
}
