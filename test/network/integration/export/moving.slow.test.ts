import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { ImportSummary } from '../../../../src/import/import-network.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { type UserClient, signUp } from '../../../support/user-client.ts';
import { download, upload } from '../../../support/images.ts';
import { type PushService, startPushService } from '../../../support/push-service.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { extractZip } from '../../../support/zip.ts';

let source: WholeSystem;
let target: WholeSystem;
let pushService: PushService;

beforeAll(async () => {
  pushService = await startPushService();
  [source, target] = await Promise.all([startWholeSystem(), startWholeSystem({ pushServices: pushService.url })]);
});
afterAll(() => Promise.all([source?.stop(), target?.stop(), pushService?.close()]));

const quiet = { signal: new AbortController().signal, report: () => undefined };
const run = (files: Record<string, string>) =>
  target.runOperation({ job: 'import', arguments: { sameUsers: 'all', ...files } }, quiet) as Promise<ImportSummary>;
const filesIn = (folder: string) => ({ posts: join(folder, 'outbox.json'), follows: join(folder, 'follows.csv') });
const leftOut = (what: string, count: number) => ({ what: expect.stringContaining(what), count });
const mutate = async (user: UserClient, mutation: string, input = '') => expect(await user.act(mutation, input)).toBeUndefined();
const nodes = (fields: string) => `{ edges { node { ${fields} } } }`;
const listsOf = (user: UserClient) => user.ask(`{ followedTags lists { title members ${nodes('handle')} } }`);

async function messagesWith(user: UserClient, other: string, fields = 'text sender { handle } media { description }') {
  const { conversation } = await user.ask(`{ conversation(with: ["${other}"]) { messages ${nodes(fields)} } }`);
  return conversation.messages.edges.map(({ node }: { node: object }) => node);
}

async function exportOf(handle: string, into?: string, system = source): Promise<string> {
  const folder = join(into ?? (await tempDir('moving')), handle);
  await system.caughtUp();
  await system.runOperation({ job: 'export-user', arguments: { handle, file: `${folder}.zip` } }, quiet);
  extractZip(`${folder}.zip`, folder);
  return folder;
}

async function archiveOf(handle: string, files: Record<string, string>) {
  const folder = join(await tempDir('moving'), 'unpacked');
  await mkdir(folder);
  const actor = JSON.stringify({ id: `https://social.old.example/users/${handle}`, preferredUsername: handle });
  for (const [name, content] of Object.entries({ 'actor.json': actor, 'outbox.json': '{"orderedItems":[]}', ...files }))
    await writeFile(join(folder, name), content);
  return { posts: join(folder, 'outbox.json'), messages: folder };
}

const longAgo = '2021-03-04T05:06:07.000Z';
const line = (from: string, to: string[], text: string, more = {}) =>
  `${JSON.stringify({ conversation: to.join(), at: longAgo, from, to, text, ...more })}\n`;

test('imports two users’ lists, hashtags, private account and conversation, and changes nothing in a second run', async () => {
  const [ada, ben] = await signUp(source.urls[0], 'ada', 'ben');
  await mutate(ada, 'follow', 'handle: "ben"');
  await mutate(ada, 'like', `id: "${(await ada.post('for all')).id}"`);
  await mutate(ada, 'lockAccount');
  await mutate(ada, 'followTag', 'tag: "Vögel"');
  for (const title of ['Near, "dear"; few', 'Empty']) await mutate(ada, 'createList', `title: ${JSON.stringify(title)}`);
  await source.caughtUp();
  await mutate(ada, 'addToList', `id: "${(await ada.ask('{ lists { id } }')).lists[0].id}", handle: "ben"`);
  await mutate(ada, 'sendMessage', 'to: ["ben"], text: "tea?"');
  await mutate(ben, 'sendMessage', 'to: ["ada"], text: "where?"');
  const image = await upload(source.urls[0], ada.token!);
  await mutate(ada, 'sendMessage', `to: ["ben"], text: "", media: [{ id: "${image.id}", description: "the pier" }]`);
  const messages = await tempDir('moving');
  const files = filesIn(await exportOf('ada', messages));
  await exportOf('ben', messages);

  const [adaHere, benHere] = await signUp(target.urls[0], 'ada', 'ben');
  expect(await run(files)).toMatchObject({
    added: { list: 2, 'list member': 1, 'followed hashtag': 1 },
    leftOut: [leftOut('likes', 1), leftOut('--messages', 3)],
  });
  expect(await run({ messages })).toMatchObject({ added: { message: 3 }, leftOut: [] });
  expect(await listsOf(adaHere)).toEqual(await listsOf(ada));
  expect(await messagesWith(benHere, 'ada')).toEqual(await messagesWith(ben, 'ada'));
  const profile = `{ user(handle: "ada") { locked postCount posts ${nodes('text visibility')} } }`;
  expect(await benHere.ask(profile)).toEqual(await ben.ask(profile));

  await mutate(adaHere, 'deleteMessage', `id: "${(await messagesWith(adaHere, 'ben', 'id')).at(-1).id}"`);
  const tail = await target.node.log.tail();
  expect(await run({ ...files, messages })).not.toHaveProperty('added');
  expect(await target.node.log.tail()).toEqual(tail);
});

test('a newer archive edits a post and keeps it followers-only, and an older archive does not revert the edit', async () => {
  const [[eva], [evaHere]] = await Promise.all([signUp(source.urls[0], 'eva'), signUp(target.urls[0], 'eva')]);
  const { id } = await eva.post('one', { visibility: 'FOLLOWERS' });
  await mutate(eva, 'editPost', `id: "${id}", text: "two"`);
  const older = filesIn(await exportOf('eva'));
  expect((await run(older)).leftOut).toEqual([leftOut('histories', 1)]);
  await mutate(eva, 'editPost', `id: "${id}", text: "three"`);
  expect((await run(filesIn(await exportOf('eva')))).added).toEqual({ edit: 1 });
  expect((await run(older)).leftOut).toContainEqual(leftOut('edits from before', 1));
  const { user } = await evaHere.ask(`{ user(handle: "eva") { posts ${nodes('text visibility')} } }`);
  expect(user.posts.edges).toEqual([{ node: { text: 'three', visibility: 'FOLLOWERS' } }]);
});

test('last_status_at counts public posts, but not followers-only posts', async () => {
  const [ida] = await signUp(target.urls[0], 'ida');
  for (const [visibility, day] of Object.entries({ FOLLOWERS: null, PUBLIC: expect.any(String) })) {
    await ida.post('hello', { visibility });
    await target.caughtUp();
    const { bytes } = await download(`${target.urls[0]}/api/v1/accounts/lookup?acct=ida`);
    expect(JSON.parse(bytes.toString())).toMatchObject({ last_status_at: day });
  }
});

test('an import takes only the owner’s own messages, keeps their dates, and sends no Web Push notifications', async () => {
  const [cem, dee, foe] = await signUp(target.urls[0], 'cem', 'dee', 'foe');
  await mutate(dee, 'follow', 'handle: "cem"');
  await mutate(foe, 'block', 'handle: "cem"');
  const device = pushService.newDevice((await dee.ask('{ webPushKey }')).webPushKey);
  await dee.ask('mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { userErrors { code } } }', {
    input: { ...device.subscription, mentions: true, answers: true, messages: true },
  });
  const object = { id: '1', content: 'old @dee', published: longAgo, to: 'Public' };
  const files = await archiveOf('cem_before', {
    'outbox.json': JSON.stringify({ orderedItems: [{ type: 'Create', object }] }),
    'messages.ndjson':
      line('dee', ['cem_before'], 'I owe you') +
      line('cem_before', ['dee'], 'hello', { pictures: [{ mediaType: 'image/jpeg', url: 'lost.jpg' }] }) +
      line('cem_before', ['dee', 'nobody'], 'you two') +
      line('cem_before', ['foe'], 'you'),
  });
  const reasons = ['others wrote', 'a block', 'no account here', 'export lacks'];
  expect((await run({ ...files, author: 'cem' })).leftOut).toEqual(reasons.map((reason) => leftOut(reason, 1)));
  expect(await messagesWith(dee, 'cem', 'text createdAt')).toEqual([{ text: 'hello', createdAt: longAgo }]);
  expect(await readFile(join(await exportOf('cem', undefined, target), 'messages.ndjson'), 'utf8')).toContain(longAgo);
  await cem.post('new @dee');
  await eventually(async () => device.received.some(({ body }) => body === 'new @dee'), 'the notification about the new post arrives');
  expect(device.received).toHaveLength(1);
});

test('imports Mastodon lists saved by a spreadsheet into existing lists, adding only followed users', async () => {
  const [gus] = await signUp(target.urls[0], 'gus');
  await mutate(gus, 'createList', 'title: "#1"');
  const { posts, messages: folder } = await archiveOf('gus', {
    'lists.csv': '\uFEFFList name;Account address\r\n#1; @Hal@old.example\r\n\r\n#1;ivy@third.example\r\n',
    'private.json': JSON.stringify({ followedTags: Array.from({ length: limits.followedTagsMax + 1 }, (_, at) => `tag${at}`) }),
    'follows.csv': 'follower,followee\ngus,hal\ngus,ivy\n',
  });
  expect((await run({ posts })).leftOut).toEqual([leftOut('other servers', 1), leftOut('hashtags beyond', 1), leftOut('--follows', 1)]);
  await run(filesIn(folder));
  expect((await listsOf(gus)).lists).toEqual([{ title: '#1', members: { edges: [{ node: { handle: 'hal' } }] } }]);
});

test.each([
  ['lists.csv', 'A,b@old.example\nA,b\n', ':2: expected a list title and an account address'],
  ['lists.csv', ',b@old.example\n', ':1: "" is not a valid list title'],
  ['private.json', '{"followedTags":"birds"}', ': "followedTags" must be a list'],
  ['private.json', '{"followedTags":["two words"]}', ': "two words" is not a valid hashtag'],
  ['messages.ndjson', line('joe', ['ada'], 'hi', { at: '01/02/2024' }), ':1: "at" must be a timestamp'],
  ['messages.ndjson', line('joe', ['a b'], 'hi'), ':1: "to" must be a list'],
  ['messages.ndjson', `${line('joe', ['ada'], 'hi')}{"at":`, ':2: the JSON is damaged'],
])('reports an invalid %s and imports nothing: %j', async (name, content, error) => {
  const tail = await target.node.log.tail();
  await expect(run(await archiveOf('joe', { [name]: content }))).rejects.toThrow(name + error);
  expect(await target.node.log.tail()).toEqual(tail);
});

test('rejects messages that are passed as posts, or are in a folder that is not named after their owner', async () => {
  const { messages } = await archiveOf('joe', { 'messages.ndjson': line('joe', ['ada'], 'secret') });
  const asPosts = { posts: join(messages, 'messages.ndjson'), author: 'joe' };
  await expect(run(asPosts)).rejects.toThrow('never imported as posts');
  await expect(run({ ...asPosts, postsFormat: 'lines' })).rejects.toThrow('never imported as posts');
  await expect(run({ messages: dirname(messages) })).rejects.toThrow('name the folder "joe"');
  await expect(run({ ...(await archiveOf('kim', {})), messages, author: 'kim' })).rejects.toThrow('--author is ambiguous');
  await expect(run({ messages: `${messages}.zip` })).rejects.toThrow('neither a Starling export');
});

test('verify finds no errors after these imports', async () => {
  const { log, readSide, media } = target.node;
  await target.caughtUp();
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 20, seed: 1 }, media }, quiet);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
