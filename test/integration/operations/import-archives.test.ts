import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createFingerprinter, importedPostId } from '../../../src/import/authors.ts';
import { type CommandId, userIdOf } from '../../../src/events/ids.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import {
  type Files,
  minute,
  outbox,
  postsOn,
  runImport,
  statusUrl,
  tweet,
  twitterFile,
  writeFiles,
  writeFolder,
  zipped,
} from '../../support/archives.ts';
import { type UserClient, signUp } from '../../support/user-client.ts';
import { sample } from '../../support/images.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

let system: WholeSystem;
let ben: UserClient;
beforeAll(async () => {
  system = await startWholeSystem();
  [ben] = await signUp(system.urls[0], 'ben');
});
afterAll(() => system?.stop());

const importAs = async (author: string | undefined, files: Files, more = {}) =>
  runImport(system, { posts: await writeFiles(files), author, wasPublic: true, ...more });
const reason = (what: string, count = 1) => ({ what: expect.stringContaining(what), count });
const textsOf = async (handle: string) => (await postsOn(ben, handle)).map(({ text }: { text: string }) => text);
const userOf = async (handle: string, fields: string) => (await ben.ask(`{ user(handle: "${handle}") { ${fields} } }`)).user;
const replyTo = (id: number) => ({ in_reply_to_status_id_str: String(id) });
const protection = (action: string, at: number) => ({ protectedHistory: { action, protectedAt: minute(at) } });
const noteTweet = (at: number, text: string, urls: object[] = []) => ({
  noteTweet: { noteTweetId: `7${at}`, createdAt: minute(at), core: { text, urls } },
});
const long = `${'The tide came in early. '.repeat(1_000)}The end.`;
const truncated = `${long.slice(0, 275)}…`;
const misskeyNote = (id: string, text: string | null, more = {}) => ({
  id,
  text,
  createdAt: minute(1),
  renoteId: null,
  visibility: 'public',
  ...more,
});

describe('audiences', () => {
  test.each([
    ['protected', [protection('Protect', 2), protection('Unprotect', 1)], {}],
    ['by_option', [], { followersOnly: true }],
  ])('the tweets of a protected account are followers-only: %s', async (author, history, options) => {
    await importAs(author, { 'tweets.js': twitterFile(tweet(1, 'psst')), 'protected-history.js': twitterFile(...history) }, options);
    expect(await userOf(author, 'locked postCount')).toEqual({ locked: true, postCount: 1 });
    expect(await textsOf(author)).toEqual([]);
  });

  test('Circle tweets and replies to them are skipped', async () => {
    const summary = await importAs('circle', {
      'tweets.js': twitterFile(tweet(3, 'more', replyTo(2)), tweet(2, 'psst'), tweet(1, 'hello')),
      'twitter-circle-tweet.js': twitterFile(tweet(2, 'psst')),
      'protected-history.js': twitterFile(protection('Protect', 1), protection('Unprotect', 2)),
    });
    expect(await textsOf('circle')).toEqual(['hello']);
    expect(summary).toMatchObject({ leftOut: [reason('Circle', 2)] });
  });

  test.each([
    ['text,visibility\nhi,mutuals_only\n', 2],
    [`${'{"text":"hi"}\n'.repeat(30)}{"text":"hi","visibility":"mutuals_only"}\n`, 31],
  ])('a table with an unknown visibility is rejected: %#', async (posts, line) => {
    await expect(importAs('refused', { posts })).rejects.toThrow(`posts:${line}: the visibility "mutuals_only"`);
  });

  test('a table keeps unlisted posts and content warnings', async () => {
    await importAs('table', { posts: 'text,visibility,content_warning\nhi,Unlisted,Spoiler\n' });
    expect(await postsOn(ben, 'table', 'visibility contentWarning')).toEqual([{ visibility: 'UNLISTED', contentWarning: 'Spoiler' }]);
  });
});

describe('Twitter/X', () => {
  test('long tweets are complete, with their links and the mentions of a reply', async () => {
    const { leftOut } = await importAs('long', {
      'tweets.js': twitterFile(tweet(1, truncated), tweet(2, `@cy ${truncated} https://t.co/self`), tweet(3, 'The tide')),
      'note-tweet.js': twitterFile(
        noteTweet(1, long),
        noteTweet(2, `${long} https://t.co/a`, [{ shortUrl: 'https://t.co/a', expandedUrl: 'https://example.org/' }]),
        noteTweet(3, long),
      ),
    });
    expect(await textsOf('long')).toEqual([long, `@cy@twitter.com ${long} https://example.org/`, 'The tide']);
    expect(leftOut).toEqual([reason('match no tweet')]);
  });

  test('only the last version of a tweet is imported, and it gets the replies', async () => {
    const versions = { editTweetIds: ['1', '3'] };
    await importAs('edited', {
      'tweets.js': twitterFile(
        tweet(1, 'at 7', { edit_info: { initial: versions } }),
        tweet(2, 'bring tea', replyTo(1)),
        tweet(3, 'at 8', { edit_info: { edit: { editControlInitial: versions } } }),
      ),
    });
    expect(new Set(await postsOn(ben, 'edited', 'text inReplyTo { text }'))).toEqual(
      new Set([
        { text: 'at 8', inReplyTo: null },
        { text: 'bring tea', inReplyTo: { text: 'at 8' } },
      ]),
    );
  });

  test('a reply to an external user stays a reply, and does not mention a local user with the same handle', async () => {
    await importAs('replier', { 'tweets.js': twitterFile(tweet(1, '@ben yes, ＠ben', replyTo(99))) });
    expect(await postsOn(ben, 'replier', 'text isReply')).toEqual([{ text: '@ben@twitter.com yes, @ben@twitter.com', isReply: true }]);
  });

  test('old tweets do not appear in home timelines', async () => {
    const [writer, reader] = await signUp(system.urls[0], 'writer', 'reader');
    await reader.act('follow', 'handle: "writer"');
    await writer.post('today');
    await importAs('writer', { 'tweets.js': twitterFile(tweet(1, 'long ago')) });
    expect((await reader.ask('{ homeTimeline { edges { node { text } } } }')).homeTimeline.edges).toEqual([{ node: { text: 'today' } }]);
    expect(await textsOf('writer')).toEqual(['long ago', 'today']);
  });

  test('archives of 2019 are read, and damaged records and missing parts are listed', async () => {
    const { leftOut } = await importAs('older', {
      'tweet.js': twitterFile(tweet(1, 'old').tweet, tweet(2, 'when?', { created_at: '1960' }).tweet),
      'manifest.js':
        'window.__THAR_CONFIG = {"dataTypes":{"tweet":{"files":[{"fileName":"data/tweet.js"},{"fileName":"data/tweet-part1.js"}]}}}',
    });
    expect(await textsOf('older')).toEqual(['old']);
    expect(leftOut).toEqual([reason('damaged'), reason('lacks')]);
  });
});

describe('Mastodon and Misskey', () => {
  test('long posts, formatting and large polls keep their text', async () => {
    const markup =
      '<p>Bring</p><ul><li>tea</li><li>rope</li></ul><blockquote><p>quoted</p></blockquote><p>See <a href="https://example.org/plan">the plan</a></p>';
    const oneOf = [...'abcde'].map((name) => ({ name, replies: { totalItems: 1 } }));
    await importAs(undefined, { 'outbox.json': outbox('markup', { content: long }, { content: markup }, { content: 'Which?', oneOf }) });
    expect(await textsOf('markup')).toEqual([
      long,
      'Bring\n\n- tea\n- rope\n\n> quoted\n\nSee the plan (https://example.org/plan)',
      'Which?\n\n- a (1)\n- b (1)\n- c (1)\n- d (1)\n- e (1)',
    ]);
  });

  test('a thread continues across skipped posts, and the report lists them', async () => {
    const report = join(await tempDir('report'), 'report.csv');
    const notes = [
      { content: 'first' },
      { content: long.repeat(6) },
      { attachment: [{ mediaType: 'image/png', url: 'lost.png' }] },
      { content: 'last' },
    ];
    const files = { 'outbox.json': outbox('gaps', ...notes.map((note, at) => ({ ...note, inReplyTo: statusUrl('gaps', at) }))) };
    await importAs(undefined, files, { report });
    expect((await postsOn(ben, 'gaps', 'text inReplyTo { text }'))[1]).toEqual({ text: 'last', inReplyTo: { text: 'first' } });
    await expect(importAs(undefined, files, { report })).rejects.toThrow('already exists');
    expect(await readFile(report, 'utf8')).toContain(`"posts that are too long","1","${statusUrl('gaps', 2)}"`);
  });

  test('statuses from the API keep their date, audience, warning and the servers of mentions', async () => {
    const content = '<p><a href="https://other.example/@ben" class="u-url mention">@<span>ben</span></a> hi</p>';
    const status = {
      id: '1',
      created_at: minute(1),
      sensitive: true,
      spoiler_text: 'Spoiler',
      visibility: 'unlisted',
      content,
      account: { username: 'ida' },
    };
    await importAs(undefined, { posts: JSON.stringify([status, status, { ...status, id: '2', visibility: 'mutuals_only' }]) });
    expect(await postsOn(ben, 'ida', 'text createdAt visibility contentWarning sensitive')).toEqual([
      { text: '@ben@other.example hi', createdAt: minute(1), visibility: 'UNLISTED', contentWarning: 'Spoiler', sensitive: true },
    ]);
  });

  test('Misskey notes keep their threads, and renotes are counted', async () => {
    const notes = [
      misskeyNote('a', 'hi @ben', { cw: 'Spoiler' }),
      misskeyNote('b', 'and', { replyId: 'a', visibility: 'home' }),
      misskeyNote('c', null, { renoteId: 'z' }),
    ];
    expect((await importAs('misskey', { posts: JSON.stringify(notes) })).leftOut).toEqual([reason('reposts')]);
    expect(await postsOn(ben, 'misskey', 'createdAt visibility inReplyTo { text contentWarning }')).toContainEqual({
      createdAt: minute(1),
      visibility: 'UNLISTED',
      inReplyTo: { text: 'hi @ben@unknown.invalid', contentWarning: 'Spoiler' },
    });
  });

  test('following_accounts.csv follows the people from the same server who have an account here', async () => {
    const follows = await writeFiles({
      follows: 'Account address,Show boosts\nben@social.example,true\nben@other.example,true\nnew@social.example,true\n',
    });
    expect(await runImport(system, { follows, author: 'fan' })).toMatchObject({ follows: 0, leftOut: [reason('--server', 3)] });
    const expected = { follows: 1, leftOut: [reason('other servers'), reason('no active account')] };
    expect(await runImport(system, { follows, author: 'fan', server: 'social.example' })).toMatchObject(expected);
    const files = { 'outbox.json': outbox('lister', { content: 'hi' }), 'lists.csv': 'Friends,ben@social.example\n' };
    expect(await importAs(undefined, files, { follows })).toMatchObject({ ...expected, added: { 'list member': 1 } });
  });
});

describe('ZIP files and folders', () => {
  const photo = { extended_entities: { media: [{ type: 'photo', media_url_https: 'https://example.org/a.jpg' }] } };
  const twitter = (username: string, prefix = ''): Files => ({
    [`${prefix}Your archive.html`]: '<!DOCTYPE html>',
    [`${prefix}data/account.js`]: twitterFile({ account: { username, accountDisplayName: 'Zoë' } }),
    [`${prefix}data/tweets.js`]: twitterFile(tweet(2, 'two', photo)),
    [`${prefix}data/tweets-part1.js`]: twitterFile(tweet(1, 'one')),
    [`${prefix}data/tweets_media/2-a.jpg`]: sample('location.jpg'),
    [`__MACOSX/${prefix}data/._tweets.js`]: '\0',
  });

  test.each([
    ['plain', '', {}],
    ['zip64', '', { forceZip64Format: true, compress: false }],
    ['wrapped', 'twitter-2023 für mich/', {}],
  ])('a ZIP and its unpacked folder give the same posts: %s', async (handle, prefix, options) => {
    const files = twitter(handle, prefix);
    expect(await importAs(undefined, { download: await zipped(files, options) })).toMatchObject({ posts: 2, pictures: 1, leftOut: [] });
    expect(await runImport(system, { posts: await writeFolder(files) })).toMatchObject({ repeated: 2, pictures: 0 });
    expect(await userOf(handle, 'name postCount')).toEqual({ name: 'Zoë', postCount: 2 });
  });

  const valid = { 'outbox.json': outbox('refused', { content: 'hello' }), 'xx/yy': '' };
  const replaced = async (from: string, to: string) =>
    Buffer.from((await zipped(valid, { compress: false })).toString('latin1').replaceAll(from, to), 'latin1');
  /** Overwrites a field of the first entry in the ZIP's directory. */
  async function patched(offset: number, value: number): Promise<Buffer> {
    const zip = await zipped(valid);
    zip.writeUInt16LE(value, zip.indexOf('PK\u0001\u0002') + offset);
    return zip;
  }

  test.each<[string, () => Promise<Buffer>, string]>([
    ['is truncated', async () => (await zipped(valid)).subarray(0, -30), 'truncated or damaged'],
    ['is only an error message', async () => Buffer.from('Access denied'), 'truncated or damaged'],
    ['has no bytes', async () => Buffer.alloc(0), 'truncated or damaged'],
    ['has a changed byte', () => replaced('hello', 'jello'), 'outbox.json: the ZIP file is truncated or damaged'],
    ['overexpands', () => zipped({ ...valid, padding: Buffer.alloc(17 * 2 ** 20) }), '"padding" expands to more than 200 times'],
    ['understates a size', () => patched(24, 10), 'more than the size that the archive states'],
    ['is encrypted', () => patched(8, 1), 'encrypted'],
    ['has a parent path', () => replaced('xx/yy', '..\\yy'), 'leads outside'],
    ['has an absolute path', () => replaced('xx/yy', '/x/yy'), 'leads outside'],
    ['is a workbook', () => zipped({ '[Content_Types].xml': '' }), 'is a workbook'],
    ['is empty', () => zipped({}), 'has no posts'],
  ])('a ZIP that %s is rejected before anything is written', async (_, make, message) => {
    const tail = await system.node.log.tail();
    await expect(importAs(undefined, { 'archive.zip': await make() })).rejects.toThrow(message);
    expect(await system.node.log.tail()).toEqual(tail);
  });

  test('archives in a folder must be named after their owners', async () => {
    const posts = await writeFolder({ 'una.zip': await zipped(twitter('una')), 'vic.zip': await zipped(twitter('ben')) });
    await expect(runImport(system, { posts })).rejects.toThrow('vic.zip: claims to be the export of ben');
  });

  test('an archive cannot claim the parent of a followers-only reply', async () => {
    const [thief] = await signUp(system.urls[0], 'thief');
    const parent = statusUrl('friend', 1);
    const posts = await writeFolder({
      'shy/outbox.json': outbox('shy', { content: 'psst', inReplyTo: parent, to: 'https://social.example/users/shy/followers' }),
      'thief/outbox.json': outbox('thief', { content: 'mine', id: parent }),
    });
    expect(await runImport(system, { posts, sameUsers: 'thief' })).toMatchObject({ posts: 2 });
    expect(await postsOn(thief, 'shy')).toEqual([]);
  });
});

describe('repeating an import made by an earlier release', () => {
  /** Simulates release b93d5a16, which created a regular post with this id. */
  async function importAsBefore(handle: string, key: string, text: string, at?: number): Promise<string> {
    const postId = importedPostId(handle, createFingerprinter()(`${handle}\n${key}`), at && Date.parse(minute(at)));
    await system.node.commands.sendAll(userIdOf(handle as AccountKey, system.node.log.namespace), [
      { commandId: key as CommandId, clientChose: false, command: { type: 'CreatePost', postId, text } },
    ]);
    return postId;
  }

  test('truncated tweets are completed, and published Circle tweets are reported', async () => {
    await signUp(system.urls[0], 'again');
    await importAsBefore('again', '1', truncated, 1);
    const published = await importAsBefore('again', '2', 'psst', 2);
    const { warnings, examples } = await importAs('again', {
      'tweets.js': twitterFile(tweet(1, truncated), tweet(2, 'psst')),
      'note-tweet.js': twitterFile(noteTweet(1, long)),
      'twitter-circle-tweet.js': twitterFile(tweet(2, 'psst')),
    });
    expect(await textsOf('again')).toEqual([long, 'psst']);
    expect(warnings).toEqual([reason('wider audience')]);
    expect(examples![warnings![0]!.what]).toEqual([published]);
  });

  test('notes that were read as a table are not duplicated, even if they were deleted', async () => {
    const [owner] = await signUp(system.urls[0], 'noted');
    await importAsBefore('noted', 'one', 'one');
    await owner.act('deletePost', `id: "${await importAsBefore('noted', 'two', 'two')}"`);
    const posts = JSON.stringify([misskeyNote('a', 'one'), misskeyNote('b', 'two'), misskeyNote('c', 'three', { replyId: 'a' })]);
    expect(await importAs('noted', { posts })).toMatchObject({ posts: 3, repeated: 2 });
    expect(await postsOn(ben, 'noted', 'text inReplyTo { text }')).toEqual([
      { text: 'three', inReplyTo: { text: 'one' } },
      { text: 'one', inReplyTo: null },
    ]);
  });
});
