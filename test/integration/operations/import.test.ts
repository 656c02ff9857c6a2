import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Progress } from '../../../src/operations/runtime/context.ts';
import type { ImportSummary } from '../../../src/import/import-network.ts';
import { gql, register } from '../../support/graphql-client.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

let system: WholeSystem;
beforeAll(async () => {
  system = await startWholeSystem();
});
afterAll(() => system?.stop());

/** Writes files with these contents and imports them into the running system. */
async function importFiles(
  files: Readonly<Record<string, string>>,
  {
    report = () => undefined,
    ...others
  }: { report?: (progress: Progress) => void; author?: string; sameUsers?: string; wasPublic?: boolean } = {},
) {
  const folder = await tempDir('import');
  const paths: Record<string, string> = {};
  for (const [name, content] of Object.entries(files)) await writeFile((paths[name] = join(folder, name)), content);
  const context = { signal: new AbortController().signal, report };
  return (await system.runOperation({ job: 'import', arguments: { ...paths, ...others } }, context)) as ImportSummary;
}

test('a repeated import, whose commands need no I/O, does not block requests', async () => {
  const users = Array.from({ length: 150 }, (_, user) => user);
  const follows = users.flatMap((user) => users.slice(1, 101).map((step) => `${user},${(user + step) % users.length}\n`)).join('');
  await importFiles({ follows });
  let done = 0;
  let isFinished = false;
  const secondImport = importFiles(
    { follows },
    {
      report(progress) {
        if (progress.phase === 'follows') ({ done } = progress);
      },
    },
  ).finally(() => (isFinished = true));
  // Count commands instead of measuring time, so that the result does not depend on the machine's load.
  const commandsPerRequest: number[] = [];
  for (let before = 0; !isFinished; before = done) {
    await fetch(new URL('/healthz', system.urls[0])).then((response) => response.text());
    commandsPerRequest.push(done - before);
  }
  expect(await secondImport).toMatchObject({ follows: 15_000, repeated: 15_000 });
  expect(Math.max(...commandsPerRequest), 'import commands executed during one request').toBeLessThan(3_000);
});

test('skips and lists inactive accounts, and imports everyone else', async () => {
  const [url] = system.urls;
  const context = { signal: new AbortController().signal, report: () => undefined };
  for (const handle of ['away', 'gone', 'here']) await register(url, handle);
  await system.runOperation({ job: 'suspend-user', arguments: { handle: 'away' } }, context);
  await system.runOperation({ job: 'delete-user', arguments: { handle: 'gone' } }, context);
  const files = {
    follows: 'here,away\naway,here\nhere,new\nnew,gone\ngone,new\nnew,here\n',
    posts: [
      'id,author,text,in_reply_to,repost_of',
      '1,here,one,,',
      '2,away,two,1,',
      '3,gone,three,,',
      '4,new,an answer to who is away,2,',
      '5,new,RT @gone: three,,3',
      '6,new,an answer,1,',
      '',
    ].join('\n'),
    reactions: 'user,post\nnew,1\naway,1\nhere,3\nhere,6\n',
  };
  const summary = { users: 2, follows: 2, posts: 3, reactions: 2 };
  const absent = [
    { handle: 'away', absence: 'suspended' },
    { handle: 'gone', absence: 'deleted' },
  ];
  expect(await importFiles(files, { sameUsers: 'here,away' })).toMatchObject({ ...summary, absent, knownUsers: 1, repeated: 0 });
  await system.caughtUp();
  const posts = '{ user(handle: "new") { followerCount posts(first: 9) { edges { node { text likeCount inReplyTo { text } } } } } }';
  expect((await gql(url, posts)).user).toEqual({
    followerCount: 1,
    posts: {
      edges: [
        { node: { text: 'an answer', likeCount: 1, inReplyTo: { text: 'one' } } },
        { node: { text: 'an answer to who is away', likeCount: 0, inReplyTo: null } },
      ],
    },
  });
  expect(await importFiles(files, { sameUsers: 'here,away' })).toMatchObject({ ...summary, absent, knownUsers: 2, repeated: 7 });

  await system.runOperation({ job: 'restore-user', arguments: { handle: 'away' } }, context);
  expect(await importFiles(files, { sameUsers: 'here,away' })).toMatchObject({
    users: 3,
    follows: 4,
    posts: 4,
    reactions: 3,
    absent: absent.slice(1),
    repeated: 7,
  });
});

test('archived posts keep their dates and threads, and a newer archive adds only new posts', async () => {
  const tweet = (id: number, text: string, parentId?: number) => ({
    tweet: {
      id_str: `${id}`,
      created_at: `Thu Apr 0${id} 10:00:00 +0000 2009`,
      full_text: text,
      ...(parentId && { in_reply_to_status_id_str: `${parentId}` }),
    },
  });
  const importTweets = (tweets: object[]) =>
    importFiles({ posts: `window.YTD.tweets.part0 = ${JSON.stringify(tweets)}` }, { author: 'Archivist', wasPublic: true });
  expect(await importTweets([tweet(2, 'and on', 1), tweet(1, 'setting up')])).toMatchObject({ users: 1, posts: 2, repeated: 0 });
  expect(await importTweets([tweet(3, 'now'), tweet(2, 'and on (edited)', 1), tweet(1, 'setting up')])).toMatchObject({
    posts: 3,
    repeated: 2,
  });
  await system.caughtUp();
  const posts = '{ user(handle: "archivist") { posts(first: 9) { edges { node { text createdAt inReplyTo { text } } } } } }';
  expect((await gql(system.urls[0], posts)).user.posts.edges.map(({ node }: { node: object }) => node)).toEqual([
    { text: 'now', createdAt: '2009-04-03T10:00:00.000Z', inReplyTo: null },
    { text: 'and on', createdAt: '2009-04-02T10:00:00.000Z', inReplyTo: { text: 'setting up' } },
    { text: 'setting up', createdAt: '2009-04-01T10:00:00.000Z', inReplyTo: null },
  ]);
});
