import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { outbox, postsOn, quiet, runImport, writeFolder } from '../../../support/archives.ts';
import { type UserClient, signUp } from '../../../support/user-client.ts';
import { sample } from '../../../support/images.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { extractZip, readZip } from '../../../support/zip.ts';

let source: WholeSystem;
let target: WholeSystem;
beforeAll(async () => {
  [source, target] = await Promise.all([startWholeSystem(), startWholeSystem()]);
});
afterAll(() => Promise.all([source?.stop(), target?.stop()]));

type Users<Handles> = { [At in keyof Handles]: UserClient };

const mutate = async (caller: UserClient, mutation: string, input = '') => expect(await caller.act(mutation, input)).toBeUndefined();
const onBoth = <const Handles extends readonly string[]>(...handles: Handles): Promise<[Users<Handles>, Users<Handles>]> =>
  Promise.all([signUp(source.urls[0], ...handles), signUp(target.urls[0], ...handles)]);

/** The people have signed up on both sites. */
const importHere = (files: object) => runImport(target, { ...files, sameUsers: 'all' });

/** A folder of ZIP files. */
async function exportsOf(...handles: string[]): Promise<string> {
  const folder = await tempDir('exports');
  await source.caughtUp();
  for (const handle of handles)
    await source.runOperation({ job: 'export-user', arguments: { handle, file: join(folder, `${handle}.zip`) } }, quiet);
  return folder;
}

/** Unpacks the export and imports its outbox. Returns the path of the ZIP. */
async function moveAlone(handle: string): Promise<string> {
  const cwd = await exportsOf(handle);
  extractZip(join(cwd, `${handle}.zip`), cwd);
  await importHere({ posts: join(cwd, 'outbox.json'), follows: join(cwd, 'follows.csv') });
  return join(cwd, `${handle}.zip`);
}

test('exports that are imported together keep threads, quotes and hidden replies, and notify nobody', async () => {
  const [[ada, ben], [adaHere, benHere]] = await onBoth('ada', 'ben');
  const first = await ada.post('Tea, @Ben?\n\n  <3 & #tea www.example.org https://example.org/ä?a=1&b');
  const reply = await ben.post('Yes', { inReplyTo: first.id });
  await ada.post('Good', { inReplyTo: reply.id, visibility: 'FOLLOWERS' });
  await ada.post('He said', { quote: reply.id });
  await mutate(ada, 'hideAnswer', `id: "${(await ben.post('Rude', { inReplyTo: first.id })).id}"`);
  const posts = await exportsOf('ada', 'ben');
  expect(await importHere({ posts })).toMatchObject({ posts: 5, added: { 'hidden post': 1 }, leftOut: [] });
  const fields = 'text createdAt visibility inReplyTo { text inReplyTo { text } } quote { post { text } }';
  expect(await postsOn(benHere, 'ada', fields)).toEqual(await postsOn(ben, 'ada', fields));
  for (const user of [adaHere, benHere]) expect(await user.ask('{ unreadNotifications }')).toEqual({ unreadNotifications: 0 });
  const tail = await target.node.log.tail();
  await importHere({ posts });
  expect(await target.node.log.tail()).toEqual(tail);
});

test('follows and messages are kept, even if the account is already private on the target site', async () => {
  const [[cem, dee], [cemHere]] = await onBoth('cem', 'dee');
  await mutate(dee, 'follow', 'handle: "cem"');
  await mutate(cem, 'sendMessage', 'to: ["dee"], text: "hello"');
  for (const user of [cem, cemHere]) await mutate(user, 'lockAccount');
  const posts = await exportsOf('cem', 'dee');
  expect(await importHere({ posts, messages: posts })).toMatchObject({ follows: 1, added: { message: 1 } });
  const followers = async () => (await cemHere.ask('{ user(handle: "cem") { followerCount } }')).user.followerCount;
  expect(await followers()).toBe(1);
  await mutate(cemHere, 'removeFollower', 'handle: "dee"');
  await importHere({ posts });
  expect(await followers()).toBe(0);
});

test('a follow that the private account does not confirm is left out', async () => {
  const posts = await writeFolder({
    'kim/outbox.json': outbox('kim', { content: 'hi' }),
    'kim/actor.json': JSON.stringify({ manuallyApprovesFollowers: true, icon: { url: 'avatar.jpg' } }),
    'kim/avatar.jpg': sample('location.jpg'),
    'kim/followers.csv': 'Account address\n',
    'spy/outbox.json': outbox('spy', { content: 'hi' }),
    'spy/following_accounts.csv': 'Account address\nkim@social.example\n',
  });
  expect(await importHere({ posts })).toMatchObject({
    follows: 0,
    added: { profile: 1 },
    leftOut: [{ what: expect.stringContaining('does not list') }],
  });
});

test('a public account stays public, with its profile, pins, blocks and mutes', async () => {
  const [[eva], [evaHere, , namesake]] = await onBoth('eva', 'foe', 'loud');
  await eva.post('psst @loud', { visibility: 'FOLLOWERS' });
  await mutate(eva, 'pin', `id: "${(await eva.post('pinned')).id}"`);
  await mutate(
    eva,
    'updateProfile',
    'name: "Eva", bio: "Birds & tea", bot: true, fields: [{ name: "<Web>", value: "a & <b> https://example.org/a?b=1&c=2" }]',
  );
  await mutate(eva, 'block', 'handle: "foe"');
  await mutate(eva, 'mute', 'handle: "loud", seconds: 3600');
  await mutate(eva, 'muteWord', 'word: "rain", seconds: 3600');
  await mutate(eva, 'createFilter', 'title: "Sport", action: WARN, contexts: [HOME], keywords: [{ keyword: "golf" }]');
  const zip = await moveAlone('eva');
  const query = `{ user(handle: "eva") { locked name bio bot fields { name value } pinnedPosts { text } } mutedWords { word until }
    filters { title action keywords { keyword } }
    foe: user(handle: "foe") { viewerBlocks } loud: user(handle: "loud") { viewerMutes viewerMutesUntil } }`;
  expect(await evaHere.ask(query)).toEqual(await eva.ask(query));
  expect(await postsOn(namesake, 'eva')).toEqual([{ text: 'pinned' }]);
  expect(await importHere({ posts: zip })).not.toHaveProperty('added');
});

test('posts keep reply controls, edit times and hidden totals; an orphaned reply stays a reply, and a quote becomes a link', async () => {
  const [[gus, hal], [gusHere]] = await onBoth('gus', 'hal');
  const [other, deleted] = [await hal.post('stays behind'), await hal.post('gone')];
  await mutate(gus, 'editPost', `id: "${(await gus.post('one', { whoMayAnswer: 'FOLLOWED' })).id}", text: "two"`);
  await gus.post('Which?', { poll: { options: ['a', 'b'], seconds: 3600, hidesTotals: true } });
  await gus.post('Yes', { inReplyTo: deleted.id });
  await gus.post('Look', { quote: other.id });
  await mutate(hal, 'deletePost', `id: "${deleted.id}"`);
  await moveAlone('gus');
  const fields = 'whoMayAnswer editedAt isReply poll { options { voteCount } }';
  expect(await postsOn(gusHere, 'gus', fields)).toEqual(await postsOn(gus, 'gus', fields));
  expect((await postsOn(gusHere, 'gus')).at(-1)).toEqual({ text: `Look\n\n${other.url}` });
});

test('list titles are not formulas in the export, and are imported unchanged', async () => {
  const [[ida], [idaHere]] = await onBoth('ida', 'joe');
  await mutate(ida, 'follow', 'handle: "joe"');
  for (const title of ['=1+1', "'=1+1", 'a;@b']) await mutate(ida, 'createList', `title: "${title}", replyPolicy: NONE`);
  await source.caughtUp();
  for (const { id } of (await ida.ask('{ lists { id } }')).lists) await mutate(ida, 'addToList', `id: "${id}", handle: "joe"`);
  const csv = readZip(await moveAlone('ida'), 'lists.csv');
  expect(csv.match(/".*"/g)!.toSorted()).toEqual([`"''=1+1"`, `"'=1+1"`, `"a;'@b"`]);
  const query = '{ lists { title replyPolicy members { edges { node { handle } } } } }';
  expect(await idaHere.ask(query)).toEqual(await ida.ask(query));
});

test('verify finds no errors after these imports', async () => {
  const { log, readSide, media } = target.node;
  await target.caughtUp();
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 20, seed: 1 }, media }, quiet);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});

// This test comes last, because it damages the read model.
test('an import does not approve a declined follow request, even if its notification is gone', async () => {
  const [[uma, vic], [umaHere, vicHere]] = await onBoth('uma', 'vic');
  await mutate(vic, 'follow', 'handle: "uma"');
  for (const user of [uma, umaHere]) await mutate(user, 'lockAccount');
  await mutate(vicHere, 'follow', 'handle: "uma"');
  await mutate(umaHere, 'removeFollower', 'handle: "vic"');
  await mutate(vicHere, 'unfollow', 'handle: "uma"');
  await target.caughtUp();
  await target.node.readSide!.database.query({ text: `delete from ${live}.notifications` });
  expect(await importHere({ posts: await exportsOf('uma', 'vic') })).toMatchObject({ follows: 0 });
  expect(await umaHere.ask('{ user(handle: "uma") { followerCount } }')).toEqual({ user: { followerCount: 0 } });
});

test('posts keep their quote policies', async () => {
  const [[quin], [quinHere]] = await onBoth('quin');
  for (const quotePolicy of ['EVERYBODY', 'FOLLOWERS', 'NOBODY']) await quin.post(quotePolicy, { quotePolicy });
  await importHere({ posts: await exportsOf('quin') });
  expect(await postsOn(quinHere, 'quin', 'text quotePolicy')).toEqual(await postsOn(quin, 'quin', 'text quotePolicy'));
});
