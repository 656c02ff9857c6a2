import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { writeMembersOnly } from '../../../src/network/instance/members-only/setting.ts';
import { systemStreamsOf } from '../../../src/operations/runtime/system-streams.ts';
import {
  outbox,
  postsOn,
  quiet,
  runImport,
  tweet,
  twitterFile,
  writeFiles,
  writeFolder,
  zipped,
  type Files,
} from '../../support/archives.ts';
import { userIdOf } from '../../../src/events/ids.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import { directWrites } from '../../support/direct-writes.ts';
import { readAll } from '../../support/whole-log.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

let system: WholeSystem;
/** A member who has nothing to do with the `ben` of the files. */
let ben: UserClient;
beforeAll(async () => {
  system = await startWholeSystem();
  [ben] = await signUp(system.urls[0], 'ben');
});
afterAll(() => system?.stop());

async function importFile(name: string, content: string | Buffer, options: object = {}) {
  const summary = await runImport(system, { posts: await writeFiles({ [name]: content }), ...options });
  await system.caughtUp();
  return summary;
}

const commitCount = async () => (await readAll(system.node.log)).length;

/** A Starling export with one message to each recipient. */
function exportOf(handle: string, server: string, ...recipients: string[]): Files {
  const id = `https://${server}/users/${handle}`;
  const messages = recipients.map((to) => ({
    conversation: to,
    at: '2024-01-01T10:00:00Z',
    from: handle,
    to: [to],
    text: `For ${to} alone`,
  }));
  return {
    'actor.json': JSON.stringify({ id, preferredUsername: handle }),
    'private.json': '{}',
    'outbox.json': outbox(handle, { content: `From ${server}`, id: `${id}/1` }),
    'messages.ndjson': messages.map((message) => JSON.stringify(message)).join('\n'),
  };
}

async function importExport(files: Files, options: object = {}) {
  const folder = await writeFolder(files);
  return runImport(system, { posts: folder, messages: folder, ...options });
}

describe('an existing account with the same username', () => {
  test('gets no direct message, unless it came from the same site or the operator names it', async () => {
    await importExport(exportOf('cleo', 'old.example'));
    await importExport(exportOf('dora', 'other.example'));
    const ada = exportOf('ada', 'old.example', 'ben', 'cleo', 'dora');
    const { added, examples = {} } = await importExport(ada);
    expect([added?.message, Object.values(examples).flat().toSorted()]).toEqual([1, ['ben', 'dora']]);
    expect(JSON.stringify(await readAll(system.node.log)).match(/For \w+ alone/g)).toEqual(['For cleo alone']);
    expect((await importExport(ada, { sameUsers: 'ben' })).added).toEqual({ message: 1 });
  });

  test('is remembered as the owner of an archive once the operator has named it', async () => {
    await signUp(system.urls[0], 'emil');
    await importExport(exportOf('emil', 'old.example'), { author: 'emil' });
    expect((await importExport(exportOf('fay', 'old.example', 'emil'))).added).toMatchObject({ message: 1 });
  });

  test('is not opened by other files that claim its address, unless the operator names it or the file', async () => {
    const real = exportOf('joy', 'old.example');
    await importExport(real);
    const before = await commitCount();
    const forged = { ...real, 'outbox.json': outbox('joy', { content: 'I resign', published: '2025-01-01T00:00:00Z' }) };
    await expect(importExport(forged)).rejects.toThrow('add --same-users joy.');
    await expect(importExport(exportOf('joy', 'old.example', 'cleo'), { posts: undefined })).rejects.toThrow('add --same-users joy.');
    expect(await importExport(real)).toMatchObject({ repeated: 1 });
    expect(await commitCount()).toBe(before);

    const inFolder = (name: string, files: Files) => Object.entries(files).map(([file, content]) => [`${name}/${file}`, content]);
    const both = Object.fromEntries([...inFolder('joy', forged), ...inFolder('kai', exportOf('kai', 'old.example'))]);
    expect(await importExport(both)).toMatchObject({ posts: 2, repeated: 0 });
  });

  test('is told apart by the id of its site, because sites without a public URL all have the same host', async () => {
    const from = (siteId: string, host: string, handle: string, ...to: string[]) => ({
      ...exportOf(handle, host, ...to),
      'private.json': JSON.stringify({ siteId }),
    });
    await importExport(from('one', 'localhost:8080', 'lou'));
    expect((await importExport(from('two', 'localhost:8080', 'mia', 'lou'))).added?.message).toBeUndefined();
    expect((await importExport(from('one', 'one.example', 'noa', 'lou'))).added).toEqual({ message: 1 });

    const follower = (siteId: string, host: string, name: string) =>
      Object.entries({ ...from(siteId, host, name), 'following_accounts.csv': `Account address\noda@${host}\n` });
    const exports = {
      oda: Object.entries(from('one', 'localhost:8080', 'oda')),
      per: follower('one', 'one.example', 'per'),
      quy: follower('two', 'localhost:8080', 'quy'),
    };
    const files = Object.entries(exports).flatMap(([name, entries]) => entries.map(([file, content]) => [`${name}/${file}`, content]));
    const { follows, examples = {} } = await importExport(Object.fromEntries(files), { messages: undefined });
    expect([follows, Object.values(examples).flat()]).toEqual([1, ['quy follows oda']]);
  });

  test('keeps its origin through a new name and an erasure', async () => {
    await importExport(exportOf('ida', 'old.example'));
    await directWrites(system.node).send('ida', { type: 'UpdateProfile', name: 'Ida N.' });
    await system.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, quiet);
    expect(await importExport(exportOf('ida', 'old.example'))).toMatchObject({ repeated: 1 });
  });

  test('stops an archive, messages, a table and follows before anything is written', async () => {
    await importExport(exportOf('gus', 'old.example'));
    const before = await commitCount();
    const refused = [
      () => importExport(exportOf('ben', 'old.example')),
      () => importExport(exportOf('ben', 'old.example', 'gus'), { posts: undefined }),
      () => importFile('posts.csv', 'author,text\nnewcomer,Hello\nben,Hello\n'),
      async () => runImport(system, { follows: await writeFiles({ 'follows.csv': 'newcomer,ben\n' }) }),
    ];
    for (const attempt of refused) await expect(attempt()).rejects.toThrow('add --same-users ben.');
    await expect(importExport(exportOf('gus', 'other.example'))).rejects.toThrow('add --same-users gus.');
    await expect(importFile('posts.csv', 'author,text\ngus,Hello\n')).rejects.toThrow('add --same-users gus.');
    expect(await commitCount()).toBe(before);
  });

  test('does not keep a person who was imported under another name from getting their messages', async () => {
    await importExport(exportOf('ben', 'moved.example'), { author: 'ben2' });
    expect((await importExport(exportOf('ava', 'moved.example', 'ben'), { sameUsers: 'ben2' })).added).toEqual({ message: 1 });
    const sent = (await readAll(system.node.log)).flatMap(({ events }) => events).findLast(({ type }) => type === 'MessageSent');
    expect(sent).toMatchObject({ to: [userIdOf('ben2' as AccountKey, system.node.log.namespace)] });
  });

  test('that came from a table matches a table of other people only until somebody uses it', async () => {
    await importFile('posts.csv', 'author,text\nwil,One\nxia,Two\n');
    await importFile('posts.csv', 'author,text\nwil,Three\n');
    await directWrites(system.node).send('wil', { type: 'UpdateProfile', bio: 'This is me' });
    await expect(importFile('posts.csv', 'author,text\nwil,I resign\n')).rejects.toThrow('add --same-users wil.');
    expect(await importFile('posts.csv', 'author,text\nxia,Two\nwil,Four\n')).toMatchObject({ posts: 2, repeated: 1 });
  });

  test('is not matched by the later owner of a Twitter username', async () => {
    const importAs = async (accountId: string) =>
      runImport(system, {
        posts: await writeFolder({
          'tweets.js': twitterFile(tweet(1, 'Hi')),
          'account.js': twitterFile({ account: { username: 'tara', accountId } }),
        }),
      });
    await importAs('111');
    await expect(importAs('999')).rejects.toThrow('add --same-users tara.');
  });

  test('is never drawn as an author, and naming it for one table does not open it to the next', async () => {
    const follows = await writeFiles({ 'follows.csv': 'hal,ben\nivy,ben\nben,hal\n' });
    const lines = Array.from({ length: 30 }, (_, at) => `Anonymous ${at}`).join('\n');
    await importFile('posts.txt', lines, { follows, sameUsers: 'all' });
    expect([await postsOn(ben, 'ben'), (await postsOn(ben, 'hal')).length]).toEqual([[], 30]);
    await expect(runImport(system, { follows })).rejects.toThrow('add --same-users ben.');
  });

  test("cannot read a table's followers-only post that mentions the name", async () => {
    await importFile('posts.csv', 'author,text,visibility\njon,Psst @ben and @kim,followers\nkim,Hello,public\n');
    expect(await postsOn(ben, 'jon')).toEqual([]);
    expect(JSON.stringify(await readAll(system.node.log))).toContain('"mentions":["kim"]');
  });
});

test("a members-only site's export waits until a new site has chosen who can read", async () => {
  const fresh = await startWholeSystem({ firstStart: true });
  onTestFinished(() => fresh.stop());
  const note = { content: 'For members', to: ['https://social.example/users/ada/followers'], membersOnly: { to: ['as:Public'] } };
  const posts = await writeFolder({ ...exportOf('ada', 'old.example'), 'outbox.json': outbox('ada', note) });
  await expect(runImport(fresh, { posts })).rejects.toThrow('run "starling members-only on"');
  await writeMembersOnly(systemStreamsOf(fresh.node), true);
  const { posts: count, narrowed } = await runImport(fresh, { posts });
  expect([count, narrowed]).toEqual([1, undefined]);
});

describe('tweets', () => {
  const history = (action: string) => twitterFile({ protectedHistory: { action, protectedAt: '2024-01-01T00:00:00Z' } });
  const old = { created_at: 'Thu Apr 02 10:00:00 +0000 2009' };
  const tweets = twitterFile(tweet(1, 'Early', old), tweet(2, 'Perhaps for a Circle'));

  test.for<[string, string, Files, boolean, string[]]>([
    ['without a history of protection are followers-only', 'lea', {}, false, []],
    ['are public if the operator says so', 'max', {}, true, ['Early', 'Perhaps for a Circle']],
    [
      'of a public account are public, unless they may have been for a Circle',
      'ned',
      { 'protected-history.js': history('Unprotect') },
      false,
      ['Early'],
    ],
    ['of a protected account stay followers-only', 'ola', { 'protected-history.js': history('Protect') }, true, []],
  ])('%s', async ([, author, more, wasPublic, readable]) => {
    await runImport(system, { posts: await writeFolder({ 'tweets.js': tweets, ...more }), author, wasPublic });
    await system.caughtUp();
    expect((await postsOn(ben, author)).map(({ text }: { text: string }) => text)).toEqual(readable);
  });

  test('that were imported as public leave the account public if a later run omits the option', async () => {
    await importFile('tweets.js', tweets, { author: 'pia', wasPublic: true });
    const summary = await importFile('tweets.js', tweets, { author: 'pia' });
    expect([summary.locked, summary.presumedPrivate, summary.repeated]).toEqual([undefined, undefined, 2]);
  });

  const table = `tweet_id,in_reply_to_status_id,in_reply_to_user_id,timestamp,source,text,retweeted_status_id,expanded_urls
12,,,2015-03-05 10:00:00 +0000,web,RT @cy: Lighthouse photos,7,
11,,,2015-03-04 10:00:00 +0000,web,@ben my new address is in the letter http://t.co/abc123,,http://example.org/map
`;
  const imported = [
    { text: '@ben@twitter.com my new address is in the letter http://example.org/map', createdAt: '2015-03-04T10:00:00.000Z' },
  ];

  test.for<[string, string, string, object]>([
    ['as Twitter wrote it', 'pam', table, {}],
    ['with --followers-only', 'quin', table, { followersOnly: true }],
    ['with a title, semicolons and capitals', 'rex', `My tweets\n\n${table.replaceAll(',', ';').replace('tweet_id', 'Tweet ID')}`, {}],
    [
      'with an added visibility',
      'sue',
      table.replace('\n', ',visibility\n').replaceAll(/(7,|map)\n/g, '$1,followers\n'),
      { dateColumn: 'timestamp', wasPublic: true },
    ],
  ])('in tweets.csv %s are read like those in tweets.js', async ([, author, content, options]) => {
    const [owner] = await signUp(system.urls[0], author);
    expect(await importFile('tweets.csv', content, { author, ...options })).toMatchObject({ leftOut: [{ what: 'reposts', count: 1 }] });
    expect([await postsOn(owner, author, 'text createdAt'), await postsOn(ben, author)]).toEqual([imported, []]);
  });

  test('in the ZIP of an older archive are found, and not doubled after an import as a table', async () => {
    await importFile('tweets.csv', table, { author: 'tom', postsFormat: 'table' });
    const posts = join(await writeFolder({ 'old.zip': await zipped({ 'tweets.csv': table, 'index.html': '' }) }), 'old.zip');
    expect(await runImport(system, { posts, author: 'tom' })).toMatchObject({
      posts: 1,
      repeated: 1,
      warnings: [{ what: expect.stringContaining('retweets') }],
    });
  });

  test('that an import as a table has shown to a namesake become unreadable with --followers-only', async () => {
    await importFile('tweets.csv', table, { author: 'uli', postsFormat: 'table', dateColumn: 'none', skipValues: 'tweet_id=12' });
    expect(await postsOn(ben, 'uli')).toHaveLength(1);
    await importFile('tweets.csv', table, { author: 'uli', followersOnly: true });
    expect(await postsOn(ben, 'uli')).toEqual([]);
    expect(await importFile('tweets.csv', table, { author: 'uli', wasPublic: true })).toMatchObject({ stayPrivate: 1 });
  });
});

test("a table's row narrows the post of an earlier import", async () => {
  await importFile('posts.csv', 'author,text\nyan,Oops\nyan,Fine\n');
  await importFile('posts.csv', 'author,text,visibility\nyan,Oops,followers\nyan,Fine,public\n');
  expect(await postsOn(ben, 'yan')).toEqual([{ text: 'Fine' }]);
});

describe('a row that is now marked as private', () => {
  const textsOf = async (handle: string) => {
    await system.caughtUp();
    return (await postsOn(ben, handle)).map(({ text }: { text: string }) => text).toSorted();
  };

  test('narrows the earlier post and its replies, and makes their authors private', async () => {
    const rows = (mark: string) => `id,author,text,in_reply_to,is_private\n1,abe,Oops,,${mark}\n2,abe,Fine,,\n3,bea,Indeed,1,\n`;
    await importFile('posts.csv', rows(''));
    const summary = await importFile('posts.csv', rows('true'));
    expect(summary).toMatchObject({ locked: 2, added: { 'audience restriction': 2 }, warnings: [{ count: 2 }], skippedMayExist: true });
    expect([await textsOf('abe'), await textsOf('bea')]).toEqual([['Fine'], []]);

    const again = await importFile('posts.csv', `${rows('true')}4,abe,New,,\n`);
    expect([again.locked, again.added]).toEqual([undefined, undefined]);
    expect(await textsOf('abe')).toEqual(['Fine', 'New']);
  });

  test.for([
    ['cal', undefined, undefined],
    ['dee', 'none', undefined],
    ['eli', undefined, 'none'],
  ] as const)('is found if it is the only row of %s, with the date columns %s and %s', async ([author, first, second]) => {
    await importFile('posts.csv', `author,text,created_at\n${author},Oops,2019-03-04\n`, { dateColumn: first });
    expect(await textsOf(author)).toEqual(['Oops']);
    await importFile('posts.csv', `author,text,created_at,is_private\n${author},Oops,2019-03-04,true\n`, { dateColumn: second });
    expect(await textsOf(author)).toEqual([]);
  });

  test('leaves the post of a public row with the same text', async () => {
    const table = 'author,text,is_private\nfox,Hello,true\nfox,Hello,false\n';
    expect((await importFile('posts.csv', table)).skippedMayExist).toBeUndefined();
    const { locked, warnings } = await importFile('posts.csv', table);
    expect([locked, warnings, await textsOf('fox')]).toEqual([undefined, undefined, ['Hello']]);
  });

  test('narrows one of two posts with the same text', async () => {
    await importFile('posts.csv', 'author,text\ngil,Hello\ngil,Hello\n');
    await importFile('posts.csv', 'author,text,is_private\ngil,Hello,true\ngil,Hello,false\n');
    expect(await textsOf('gil')).toEqual(['Hello']);
  });

  test('differs from a deleted row, whose post stays', async () => {
    await importFile('posts.csv', 'author,text\nhux,Gone\nhux,Fine\n');
    const { locked, skippedMayExist } = await importFile('posts.csv', 'author,text,deleted\nhux,Gone,true\nhux,Fine,false\n');
    expect([locked, skippedMayExist, await textsOf('hux')]).toEqual([undefined, true, ['Fine', 'Gone']]);
  });
});

test('a post keeps the date that also marks undated posts', async () => {
  await importFile('posts.csv', 'author,text,created_at\nzoe,New year,2020-01-01\n');
  expect(await postsOn(ben, 'zoe', 'createdAt')).toEqual([{ createdAt: expect.stringMatching(/^2020-01-01T00:00:00/) }]);
});

test.for([
  ['uma', undefined, 'none', 2019],
  ['vic', 'none', undefined, new Date().getUTCFullYear()],
] as const)('a table of %s with the date column %s is not doubled by a run with %s', async ([author, first, second, year]) => {
  const table = `author,text,created_at\n${author},Hello,2019-03-04\n`;
  await importFile('posts.csv', table, { dateColumn: first });
  expect(await importFile('posts.csv', table, { dateColumn: second })).toMatchObject({ repeated: 1 });
  expect(await postsOn(ben, author, 'createdAt')).toEqual([{ createdAt: expect.stringMatching(`^${year}-`) }]);
});
