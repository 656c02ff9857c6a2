import { readdir, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { receiveFile, removeAbandoned } from '../../../../src/network/integration/import/files.ts';
import type { ImportReport } from '../../../../src/network/integration/import/importer.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import {
  type Files,
  minute,
  outbox,
  postsOn,
  quiet,
  runImport,
  statusUrl,
  tweet,
  twitterFile,
  writeFolder,
  zipped,
} from '../../../support/archives.ts';
import { ffmpeg, ffmpegMissing, generateClip, pattern } from '../../../support/clips.ts';
import { download, sample } from '../../../support/images.ts';
import { importClient } from '../../../support/import-client.ts';
import { gql } from '../../../support/graphql-client.ts';
import { createTempDir } from '../../../support/temp-dir.ts';
import { signUp } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { writeMembersOnly } from '../../../../src/network/instance/members-only/setting.ts';

let system: WholeSystem;
let folder: Awaited<ReturnType<typeof createTempDir>>;

// The rule can hold an import at the post "wait".
const rule = `export default { apiVersion: 1, version: 1, name: 'rules', async beforePost({ text }) {
  if (text === 'wait') await globalThis.onWait?.();
  return text.includes('forbidden') ? 'Not here.' : undefined;
} };`;

beforeAll(async () => {
  folder = await createTempDir('own-import');
  const extension = join(folder.path, 'rules.mjs');
  await writeFile(extension, rule);
  system = await startWholeSystem({
    secondGateway: true,
    extension,
    ffmpeg,
    storageQuota: '10',
    rates: 'follows=3,posts=10,uploads=10',
    publicUrl: 'https://here.example',
  });
});
afterEach(async () => {
  vi.unstubAllGlobals();
  await untilFilesAreRemoved();
});
afterAll(async () => {
  await system?.stop();
  await folder.remove();
});

async function untilFilesAreRemoved(): Promise<void> {
  const incoming = join((system.node.media as { folder: string }).folder, 'incoming');
  await eventually(async () => (await readdir(incoming)).length === 0, 'the temporary files are removed');
}

async function member(handle: string) {
  const [user] = await signUp(system.urls[0], handle);
  return { ...user, ...importClient(system.urls[0], user.token), elsewhere: importClient(system.urls[1], user.token) };
}

const sql = (text: string, ...values: unknown[]) => system.services.database.query({ text, values });
const mastodon = (notes: object[], more: Files = {}) => zipped({ 'outbox.json': outbox('old', ...notes), ...more });
const followList = (...handles: string[]) =>
  `Account address,Show boosts\n${handles.map((handle) => `${handle}@social.example,true\n`).join('')}`;
const image = (url: string) => ({ attachment: [{ mediaType: 'image/jpeg', url, name: 'A view' }] });

describe('formats', () => {
  test('imports a Mastodon archive as history, reports what it skipped, and is safe to repeat', { tags: 'journey' }, async () => {
    const [ada, fan] = [await member('ada'), await member('fan')];
    await fan.act('follow', 'handle: "ada"');
    const notes = [
      { content: 'One', ...image('/media_attachments/a.jpg') },
      { content: 'Two', inReplyTo: statusUrl('old', 1), ...image('/media_attachments/broken.jpg') },
      { content: 'Direct', to: ['https://social.example/users/fan'] },
      { content: 'For a circle', limitedScope: 'circle' },
    ];
    const file = await mastodon(notes, { 'media_attachments/a.jpg': sample('location.jpg'), 'media_attachments/broken.jpg': 'x' });
    const first = await ada.run(file);
    expect(first).toMatchObject({ state: 'done', imported: { posts: 2, images: 1 }, skipped: { private: 2, media: 1 } });
    expect([await ada.elsewhere.latest(), await fan.latest()]).toEqual([first, null]);
    const posts = await postsOn(fan, 'ada', 'id text createdAt media { description } inReplyTo { text }');
    expect(posts).toMatchObject([{ createdAt: minute(1), media: [{ description: 'A view' }] }, { inReplyTo: { text: 'One' } }]);
    expect(await fan.ask('{ homeTimeline { edges { cursor } } publicTimeline { edges { cursor } } }')).toEqual({
      homeTimeline: { edges: [] },
      publicTimeline: { edges: [] },
    });

    await ada.act('deletePost', `id: "${posts[1].id}"`);
    const again = await ada.elsewhere.run(file);
    expect([again.imported, again.skipped.existing]).toEqual([{}, 2]);
    expect(await ada.run(await mastodon([{ content: 'Swapped', updated: minute(9) }]))).toMatchObject({ state: 'done' });
    expect(await postsOn(fan, 'ada')).toEqual([{ text: 'One' }]);
  });

  test('imports a Starling export as the uploader, notifies nobody, and does not duplicate the posts of its own account', async () => {
    const [ben, cyd, named] = [await member('ben'), await member('cyd'), await member('named')];
    await ben.run(await mastodon([{ content: 'Older' }]));
    await ben.post('Hello @named');
    await ben.act('followTag', 'tag: "birds"');
    const { bytes } = await download(`${system.urls[0]}/export`, { headers: { authorization: `Bearer ${ben.token}` } });
    expect(await ben.run(bytes)).toMatchObject({ state: 'done', skipped: { existing: 2 } });
    expect((await cyd.run(bytes)).imported).toEqual({ posts: 2, settings: 1 });
    for (const handle of ['ben', 'cyd']) expect(await postsOn(named, handle)).toEqual([{ text: 'Older' }, { text: 'Hello @named' }]);
    expect(await named.ask('{ unreadNotifications user(handle: "old") { id } }')).toEqual({ unreadNotifications: 1, user: null });
  });

  test('an export of this very site brings back nothing that was undone since, whoever imports it', async () => {
    const [owner, friend, foe] = [await member('regretful'), await member('confidant'), await member('foe')];
    await owner.run(await mastodon([{ content: 'Imported' }]));
    await owner.post('Written here');
    await owner.post('Pinned');
    const [imported, written, pinned] = await postsOn(owner, 'regretful', 'id');
    const undone = [
      ['follow', 'unfollow', 'handle: "confidant"'],
      ['block', 'unblock', 'handle: "foe"'],
      ['mute', 'unmute', 'handle: "confidant"'],
      ['followTag', 'unfollowTag', 'tag: "birds"'],
      ['muteWord', 'unmuteWord', 'word: "spoiler"'],
      ['pin', 'unpin', `id: "${pinned.id}"`],
    ] as const;
    for (const [mutation, , input] of undone) expect(await owner.act(mutation, input), mutation).toBeUndefined();
    await owner.act('updateProfile', 'bio: "Rude"');
    const { list } = (await owner.ask('mutation { createList(input: { title: "Old" }) { list { id } } }')).createList;
    const { message } = (await owner.ask('mutation { sendMessage(input: { to: ["confidant"], text: "Oops" }) { message { id } } }'))
      .sendMessage;
    await owner.act('sendMessage', 'to: ["confidant"], text: "Stays"');
    const { bytes } = await download(`${system.urls[0]}/export`, { headers: { authorization: `Bearer ${owner.token}` } });

    for (const [, mutation, input] of undone) await owner.act(mutation, input);
    await owner.act('updateProfile', 'bio: ""');
    await owner.act('deleteList', `id: "${list.id}"`);
    await owner.act('deleteMessage', `id: "${message.id}"`);
    for (const { id } of [imported, written]) await owner.act('deletePost', `id: "${id}"`);
    expect((await owner.run(bytes)).imported).toEqual({});
    const path = join(folder.path, 'regretful.zip');
    await writeFile(path, bytes);
    expect(await runImport(system, { posts: path, follows: path, messages: path, sameUsers: 'all' })).not.toHaveProperty('added');
    expect(await postsOn(foe, 'regretful')).toEqual([{ text: 'Pinned' }]);
    expect(await friend.ask('{ viewer { followerCount } }')).toEqual({ viewer: { followerCount: 0 } });
  });

  test('imports the posts of a members-only site as followers-only, unless this site is members-only too', async () => {
    const [kim, lee, stranger] = [await member('kim'), await member('lee'), await member('stranger')];
    await kim.post('For the club');
    const setMembersOnly = (isOn: boolean) => writeMembersOnly(system.services.systemStreams, isOn);
    await setMembersOnly(true);
    onTestFinished(async () => void (await setMembersOnly(false)));
    const { bytes } = await download(`${system.urls[0]}/export`, { headers: { authorization: `Bearer ${kim.token}` } });
    const posts = join(folder.path, 'kim.zip');
    await writeFile(posts, bytes);
    expect(await runImport(system, { posts, author: 'inside' })).not.toHaveProperty('locked');

    await setMembersOnly(false);
    expect(await runImport(system, { posts, author: 'outside' })).toMatchObject({ narrowed: 1, locked: 1 });
    expect(await lee.run(bytes)).toMatchObject({ imported: { posts: 1 }, narrowed: 1, madePrivate: true });
    const visible = await Promise.all(['inside', 'outside', 'lee'].map((handle) => postsOn(stranger, handle)));
    expect(visible).toEqual([[{ text: 'For the club' }], [], []]);
  });

  test('imports a video', async ({ skip }) => {
    if (ffmpegMissing) skip(ffmpegMissing);
    const file = await mastodon([{ attachment: [{ mediaType: 'video/mp4', url: 'a.mp4' }] }], {
      'a.mp4': await generateClip('mp4', pattern()),
    });
    expect((await (await member('filmer')).run(file)).imported).toEqual({ posts: 1, images: 1 });
  });

  test('a follow list respects blocks, private accounts and the rate limit, and creates no account', async () => {
    const dan = await member('dan');
    const [blocker, shy] = await signUp(system.urls[0], 'blocker', 'shy', 'one', 'two', 'three');
    await blocker.act('block', 'handle: "dan"');
    await shy.act('lockAccount');
    const list = `\uFEFF${followList('blocker', 'shy', 'nobody', 'one', 'two', 'three')}ada@other.example,true\n`;
    const mistyped = await dan.run(list, 'visibility=followers&server=socail.example');
    expect(mistyped).toMatchObject({ unmatchedServer: 'socail.example', skipped: { accounts: 7 } });
    const { imported, skipped, skippedAccounts, unmatchedServer } = await dan.run(list, 'visibility=followers&server=@dan@social.example');
    expect([skippedAccounts, unmatchedServer]).toEqual([['ada@other.example', 'blocker', 'nobody'], undefined]);
    expect([imported, skipped]).toEqual([{ follows: 3 }, { accounts: 3, rateLimited: 1 }]);
    expect(await dan.ask('{ viewer { followingCount locked } user(handle: "nobody") { id } }')).toEqual({
      viewer: { followingCount: 2, locked: false },
      user: null,
    });
  });

  test('follows the accounts in a plain list if the request or a header says so, and counts only the follows', async () => {
    const [pat] = [await member('pat'), await member('plain1'), await member('plain2'), await member('plain3')];
    const uploads = [
      ['plain1@here.example\n', '&kind=follows'],
      ['Account address\nplain2@here.example\n', ''],
      ['Account address,Show boosts,Notify on new posts\nplain3@here.example,false,true\n', ''],
    ];
    for (const [file, more] of uploads) expect((await pat.run(file!, `visibility=original${more}`)).imported).toEqual({ follows: 1 });
  });

  test.for([
    ['chosen', 'followers', {}],
    ['protected', 'original', { 'data/protected-history.js': twitterFile({ protectedHistory: { action: 'Protect' } }) }],
  ] as const)('keeps tweets from strangers if that is %s', async ([handle, visibility, more]) => {
    const user = await member(handle);
    const file = await zipped({ 'data/tweets.js': twitterFile(tweet(1, 'Hi @ada'), tweet(2, 'RT @x: y')), ...more });
    expect(await user.run(file, `visibility=${visibility}`)).toMatchObject({ madePrivate: true, skipped: { reactions: 1 } });
    expect(await postsOn(user, handle, 'text visibility')).toEqual([{ text: 'Hi @ada@twitter.com', visibility: 'FOLLOWERS' }]);
  });

  test('explains unusable files, and imports nothing from them', async () => {
    const eve = await member('eve');
    const files = [
      ['unrecognized', 'author,text\nada,Hello\n'],
      ['unrecognized', 'Account address,Hide notifications\nada@here.example,true\n'],
      ['unrecognized', 'eve@here.example,ada@here.example\n'],
      ['ambiguous-list', 'ada@here.example\n'],
      ['unrecognized', gzipSync(followList('ada'))],
      ['unrecognized', await zipped({ 'ada/outbox.json': outbox('ada'), 'ben/outbox.json': outbox('ben') })],
      ['damaged', (await mastodon([{ content: 'Cut' }])).subarray(0, 80)],
      ['encoding', Buffer.from('Account address,Show boosts\nada@café.example,true\n', 'latin1')],
      ['too-complex', await zipped({ 'outbox.json': Buffer.alloc(limits.importZipRatioFromBytes + 1, ' ') })],
    ] as const;
    for (const [code, file] of files) {
      const { failure, imported } = await eve.run(file);
      expect([failure.code, imported]).toEqual([code, {}]);
    }
  });
});

describe('rules', () => {
  test("applies the extension's rule, and accepts no future date, link to another's post or file outside the archive", async () => {
    const [fay, gus] = [await member('fay'), await member('gus')];
    const closed = await gus.post('Closed', { whoMayAnswer: 'NOBODY' });
    const outside = join(await writeFolder({ 'a.jpg': sample('location.jpg') }), 'a.jpg');
    const future = '2999-01-01T00:00:00Z';
    const file = await mastodon([
      { content: 'forbidden' },
      { content: 'Orphan', inReplyTo: statusUrl('old', 1), ...image(`/${outside}`) },
      { content: 'Reply', inReplyTo: closed.id, quote: closed.url },
      { content: 'Poll', updated: future, endTime: future, oneOf: [{ name: 'a' }, { name: 'b' }] },
      { content: 'Later', published: future },
    ]);
    expect(await fay.run(file)).toMatchObject({ imported: { posts: 3 }, skipped: { rejected: 1, invalid: 1, media: 1 } });
    const { viewer } = await fay.ask(
      '{ viewer { posts(replies: true) { edges { node { isReply editedAt inReplyTo { id } quote { post { id } } poll { ended } } } } } }',
    );
    const unlinked = { node: { isReply: true, inReplyTo: null, quote: null } };
    expect(viewer.posts.edges).toMatchObject([{ node: { poll: { ended: true } } }, unlinked, unlinked]);
    expect(Date.parse(viewer.posts.edges[0].node.editedAt)).toBeLessThanOrEqual(Date.now());
  });

  test.for([
    ['posts', 10 * limits.ownImportPostsFactor],
    ['images', 10 * limits.ownImportImagesFactor],
  ] as const)('limits the %s of a day across imports and gateways', async ([kind, max]) => {
    const user = await member(`many_${kind}`);
    const file = (count: number) =>
      mastodon(
        Array.from({ length: count }, () => ({ content: 'Look', ...image('a.jpg') })),
        { 'a.jpg': sample('location.jpg') },
      );
    const { id } = await user.run(await file(1));
    await sql(`update starling.imports set ${kind} = ${kind} + $2 where id = $1`, id, max - 1);
    expect(await user.elsewhere.run(await file(2))).toMatchObject({ failure: { code: 'daily-limit' } });
    await sql(`update starling.imports set started_at = started_at - interval '1 day' where id = $1`, id);
    expect(await user.run(await file(2))).toMatchObject({ state: 'done', imported: { posts: 1, images: 1 } });
  });

  test('stops at the storage quota, and continues once there is room', async () => {
    const user = await member('hoarder');
    const file = await mastodon([{ content: 'Look', ...image('a.jpg') }], { 'a.jpg': sample('location.jpg') });
    const { id } = (await gql(system.urls[0], '{ viewer { id } }', {}, user.token)).viewer;
    await sql('insert into starling.storage_use values ($1, 9999999)', id);
    expect(await user.run(file)).toMatchObject({ failure: { code: 'storage-quota' } });
    await sql('delete from starling.storage_use where owner = $1', id);
    expect(await user.run(file)).toMatchObject({ state: 'done', imported: { posts: 1, images: 1 } });
  });

  test.for([
    ['suspend', 'account-inactive'],
    ['cancel', 'canceled'],
  ] as const)('stops midway: %s', async ([action, outcome]) => {
    const user = await member(`to_${action}`);
    vi.stubGlobal('onWait', () =>
      action === 'cancel'
        ? user.elsewhere.cancel()
        : system.runOperation({ job: 'suspend-user', arguments: { handle: user.handle } }, quiet),
    );
    const file = await mastodon(Array.from({ length: 40 }, (_, at) => ({ content: at === 16 ? 'wait' : 'Post' })));
    const { id } = (await user.upload(file)).import;
    const read = () => sql(`select outcome, report->'imported' as imported from starling.imports where id = $1`, id);
    await expect.poll(read, { timeout: 30_000 }).toEqual([{ outcome, imported: { posts: 16 } }]);
  });

  // The retention job may delete the row of a deleted account at any moment, so this test watches the rule instead.
  test('stops midway when the account is deleted', async () => {
    const user = await member('to_delete');
    const onWait = vi.fn<() => Promise<unknown>>(() =>
      system.runOperation({ job: 'delete-user', arguments: { handle: user.handle } }, quiet),
    );
    vi.stubGlobal('onWait', onWait);
    await user.upload(await mastodon(Array.from({ length: 40 }, (_, at) => ({ content: at === 16 || at === 39 ? 'wait' : 'Post' }))));
    await untilFilesAreRemoved();
    expect(onWait).toHaveResolvedTimes(1);
    expect(onWait).toHaveBeenCalledOnce();
  });
});

describe('uploads', () => {
  test('rejects invalid requests before it reads the file', async () => {
    const hal = await member('hal');
    expect(await importClient(system.urls[0], undefined).upload('x')).toMatchObject({ status: 401 });
    expect((await hal.upload('x', '')).error.message).toContain('"visibility"');
    expect((await hal.upload('x', 'visibility=original&server=a b')).error.messageId).toBe('error.importServerInvalid');
    expect((await hal.send(`/check?visibility=original&bytes=${limits.ownImportBytesMax + 1}`)).error.message).toContain('32 GB');
    expect(await hal.latest()).toBeNull();
  });

  test('shows an upload on every gateway, allows one per member and a few per site, and notices a lost connection', async () => {
    const [ivy, jon] = [await member('ivy'), await member('jon')];
    const sending = ivy.beginUpload();
    await eventually(async () => (await ivy.elsewhere.latest()).progress.done === 400, 'the progress is saved');
    expect(await ivy.elsewhere.upload('x')).toMatchObject({ status: 429, error: { messageId: 'error.importInProgress' } });
    const insert = `insert into starling.imports (user_id, report, lease_ends) select gen_random_uuid(), '{}', 'infinity' from generate_series(2, $1)`;
    await sql(insert, limits.ownImportsAtOnceMax);
    // A slow upload does not take the last place.
    expect((await jon.elsewhere.send('/check?visibility=original&bytes=1')).status).toBe(200);
    await sql(insert, 2);
    expect((await jon.elsewhere.upload('x')).error.messageId).toBe('error.importsBusy');
    await sql(`delete from starling.imports where lease_ends = 'infinity'`);
    sending.destroy();
    expect((await ivy.ended()).failure.code).toBe('interrupted');

    jon.beginUpload();
    await eventually(jon.latest, 'the upload begins');
    expect((await jon.elsewhere.cancel()).import.failure.code).toBe('canceled');
  });

  test('refuses a file that does not fit on the disk', async () => {
    const report = { progress: { phase: 'uploading', done: 0, total: 2 ** 60 } } as ImportReport;
    const task = { path: join(folder.path, 'upload'), report, signal: quiet.signal };
    await expect(receiveFile(Readable.from(['x']), task, systemClock)).rejects.toMatchObject({ code: 'no-space' });
  });

  test('removes only abandoned archives', async () => {
    const parent = await writeFolder({ 'starling-import-old/upload': '', 'starling-import-new/upload': '', 'other/upload': '' });
    for (const name of ['starling-import-old', 'other']) await utimes(join(parent, name), 0, 0);
    await removeAbandoned(parent, systemClock);
    expect(await readdir(parent)).toEqual(['other', 'starling-import-new']);
  });
});
