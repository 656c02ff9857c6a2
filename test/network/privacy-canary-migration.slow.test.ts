import { afterAll, beforeAll, expect, test } from 'vitest';
import { createClient } from '../../client/src/node.ts';
import { quiet } from '../support/archives.ts';
import { download, upload } from '../support/images.ts';
import { channel, deleted, member, migrationOf, post, user } from '../support/migration.ts';
import { serverKey } from '../support/server-api.ts';
import { signUp, userClient, type UserClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { feedValues, fieldsOf, forgetRoutes, pathsOf, walk, type Values } from './canary-walk.ts';

// The canary test for what a migration takes back. Everyone can read the posts at first, and the crawl fills every cache with them. Rows then
// make them private or delete them, after which outsiders must find none. The tests share state and must run in order.

const words = ['canaryclub', 'canarydeleted', 'canarydiary', 'canarygone', 'canaryold', 'canarypicture', 'canaryreply', 'canarysingle'];

let system: WholeSystem, migration: ReturnType<typeof migrationOf>;
let outsider: UserClient, nobody: UserClient;
let posts: { id: string; url: string }[];
let channelId: string, since: string, imageUrl: string;

const secret = (word: string, author: string, more: object = {}) =>
  post(word, author, 1, { text: `${word} moth #moth`, createdAt: new Date().toISOString(), ...more });
const rows = {
  club: secret('canaryclub', 'bo', { channel: 'club' }),
  diary: secret('canarydiary', 'ada'),
  reply: secret('canaryreply', 'bo', { inReplyTo: 'canarydiary' }),
  single: secret('canarysingle', 'bo'),
  deleted: secret('canarydeleted', 'bo'),
  gone: secret('canarygone', 'cy'),
};

beforeAll(async () => {
  forgetRoutes();
  system = await startWholeSystem({ serverKeys: serverKey, rates: 'off' });
  const [url] = system.urls;
  const server = createClient({ url, serverKey });
  migration = migrationOf({ system, url, server });
  [outsider] = await signUp(url, 'outsider');
  nobody = userClient(url, 'nobody');
  await migration.send([...['ada', 'bo', 'cy'].map((id) => user(id, { handle: id })), channel('club', 'OPEN'), member('bo', 'club')]);
  await outsider.act('followTag', 'tag: "moth"');
  since = (await outsider.ask('{ publicTimeline { pageInfo { position } } }')).publicTimeline.pageInfo.position;
  await migration.send(Object.values(rows));
  await migration.send([secret('canaryold', 'ada'), { ...secret('canaryold', 'bo', { channel: 'club' }), id: 'old in club' }], 'history');
  const { token } = (await server.request('mutation { createUserToken(input: { externalId: "ada" }) { token } }')).createUserToken;
  const picture = await userClient(url, 'ada', token).post('canarypicture moth #moth', { media: [{ id: (await upload(url, token)).id }] });
  imageUrl = (await nobody.ask(`{ post(id: "${picture.id}") { media { url } } }`)).post.media[0].url;
  const ids = [...Object.values(rows).map(({ id }) => id), 'canaryold', 'old in club'];
  posts = [picture, ...(await Promise.all(ids.map((id) => migration.find(id, 'id url'))))];
  channelId = (await migration.findChannel('club', 'id')).id;
  for (const { id } of posts) for (const reaction of ['like', 'repost', 'bookmark']) await outsider.act(reaction, `id: "${id}"`);
  await outsider.post('Look at this', { quote: posts[2]!.id });
  await system.caughtUp();
});
afterAll(() => system?.stop());

function values(): Values {
  const [ids, numbers] = [posts.map(({ id }) => id), posts.map(({ url }) => url.split('/').at(-1)!)];
  const each = (names: string, given: Values[string]) => Object.fromEntries(names.split(' ').map((name) => [name, given]));
  return {
    ...each('id ids postId :tweet_id', ids),
    ...each(':id :number', numbers),
    ...each('handle :user_id :handle', ['ada', 'bo', 'outsider']),
    ...each('channel.id channelTimeline.id search.channel channels/:id', [channelId]),
    ...each('text tag :tag :name :hashtag topic', ['moth']),
    ...each('* :part message.id conversation.id case.handle case.postId', ['none']),
    'publicTimeline.includeChannels': [true],
    others: ['moth'],
    ...feedValues(['user: "bo"', `channel: "${channelId}"`]),
    url: posts.map(({ url }) => url),
  };
}

const secretsIn = (text: string): string[] => [...new Set(text.match(/canary[a-z]+/g))].toSorted();

async function crawl({ token }: UserClient): Promise<string[]> {
  const responses = await walk(system.urls[0], token, [...fieldsOf('Query', values()), ...pathsOf(values(), 'q=moth')]);
  return [...responses].flatMap(([request, text]) => secretsIn(text).map((word) => `${word} by ${request}`));
}

test('the crawl finds every post while it is public', async () => {
  expect(secretsIn((await crawl(outsider)).join())).toEqual(words);
  expect((await download(imageUrl)).status).toBe(200);
});

test('an open screen learns of the change, and no resumed subscription delivers a secret', async () => {
  const changes = outsider.listen('homeTimelineChanges { __typename }');
  const states = outsider.listen(`postStates(ids: ["${posts[2]!.id}"]) { post { text } }`);
  await Promise.all([changes.connected, eventually(() => states.entries.length === 1, 'the first state')]);
  const narrower = [user('ada', { locked: true }), channel('club', 'INVITATION'), { ...rows.single, visibility: 'FOLLOWERS' }];
  expect(await migration.codes(narrower, 'update')).toEqual([]);
  await expect.poll(() => states.entries.at(-1)).toEqual([{ post: null }]);
  await expect.poll(() => changes.entries).toContainEqual({ __typename: 'TimelineReset' });
  expect(await migration.codes([deleted(rows.deleted), deleted(user('cy'))], 'update')).toEqual([]);

  const streams = [outsider, nobody].flatMap((reader) =>
    fieldsOf('Subscription', { ...values(), since: [since] })
      .filter((field) => /since|ids/.test(field))
      .map((field) => ({ field, subscription: reader.listen(field) })),
  );
  await Promise.all(streams.map(({ subscription }) => subscription.connected));
  await outsider.post('ending moth #moth');
  for (const { field, subscription } of streams)
    if (/^(public|hashtag)Timeline.* text/.test(field) && !field.includes('REMOTE'))
      await eventually(() => JSON.stringify(subscription.entries).includes('ending'), field);
  expect(
    streams.flatMap(({ field, subscription }) => secretsIn(JSON.stringify(subscription.entries)).map((word) => `${word} by ${field}`)),
  ).toEqual([]);
});

test('queries, routes, exports and media leak nothing afterwards', async () => {
  expect([await crawl(outsider), await crawl(nobody)]).toEqual([[], []]);
  expect((await download(imageUrl)).status).toBe(404);
});

test('a member still finds the posts of the channel, and a replay gives the same tables', async () => {
  const found = await migration.as(
    'bo',
    `{ search(text: "moth", type: POSTS) { edges { node { ... on Post { text } } } }
      hashtagTimeline(tag: "moth") { edges { node { text } } } }`,
  );
  for (const list of Object.values(found)) expect(secretsIn(JSON.stringify(list))).toEqual(['canaryclub', 'canaryold']);
  const { projections } = (await system.runOperation({ job: 'replay', arguments: {} }, quiet)) as { projections: { outcome: string }[] };
  expect(new Set(projections.map(({ outcome }) => outcome))).toEqual(new Set(['equal']));
});
