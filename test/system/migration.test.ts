import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { gql } from '../support/graphql-client.ts';
import { channel, day, deleted, member, post as postRow, user, valuesOf } from '../support/migration.ts';
import { createClient } from '../../client/src/node.ts';
import { toJsonLines } from '../support/product.ts';
import { serverKey } from '../support/server-api.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const [userCount, postCount] = [20, 1_500];

function* rows() {
  for (let id = 0; id < userCount; id++) {
    yield { type: 'user', id, locked: id === 1 };
    if (id !== 1) yield { type: 'follow', follower: id, followee: 1 };
  }
  for (let id = 0; id < postCount; id++) {
    yield {
      type: 'post',
      id,
      author: id % userCount,
      text: `Post ${id}`,
      createdAt: new Date(Date.UTC(2019, 0, 1 + id)),
      ...(id % 5 === 2 && { inReplyTo: id - 2 }),
    };
    yield { type: 'like', user: (id + 1) % userCount, post: id };
  }
}

test('a migration continues after kill -9, and writes each row once', async () => {
  const [data, path] = [await freshData('empty'), join(await tempDir('rows'), 'rows.jsonl')];
  await writeFile(path, toJsonLines([...rows()]));
  const start = () => startStarling({ dataDirectory: data, env: { STARLING_SERVER_KEYS: serverKey } });
  const migrate = (...more: string[]) => runStarling(['import', '--rows', path, '--data', data, ...more], { timeoutMs: 120_000 });
  expect((await migrate('--dry-run')).output).toContain('Would import 20 users, 19 follows, 1,500 posts and 1,500 likes.\nNothing');

  let starling = await start();
  onTestFinished(async () => void (await starling.stop(), await endOrphans(data)));
  const report = ['--report', `${path}.csv`];
  const interrupted = migrate(...report);
  const hasBegun = async () => (await gql(starling.url, '{ postByExternalId(externalId: 100) { id } }', {}, serverKey)).postByExternalId;
  await eventually(hasBegun, 'the migration has written some posts', 60_000);
  await starling.kill();
  expect((await interrupted).exitCode).toBe(1);

  starling = await start();
  expect(await migrate(...report)).toEqual({
    exitCode: 0,
    output: expect.stringMatching(/Imported [1-9][\d,]* rows .*\nSkipped [1-9][\d,]* rows/),
  });
  const events = await fetch(`${starling.url}/events?limit=5000`, { headers: { authorization: `Bearer ${serverKey}` } });
  const { events: all, next } = (await events.json()) as { events: { type: string }[]; next: string };
  const rest = await fetch(`${starling.url}/events?limit=5000&after=${next}`, { headers: { authorization: `Bearer ${serverKey}` } });
  all.push(...((await rest.json()) as { events: { type: string }[] }).events);
  const count = (wanted: string) => all.filter(({ type }) => type === wanted).length;
  expect(['user.created', 'follower.accepted', 'post.created', 'like.created'].map(count)).toEqual([
    userCount,
    userCount - 1,
    postCount,
    postCount,
  ]);

  const changed = [...rows()].map((row) => ({ ...row, ...(row.type === 'post' ? { text: 'New' } : { deleted: row.type === 'like' }) }));
  await writeFile(path, toJsonLines(changed));
  const update = migrate('--update');
  const textOf = async () => (await gql(starling.url, '{ it: postByExternalId(externalId: 0) { text } }', {}, serverKey)).it.text;
  await eventually(async () => (await textOf()) === 'New', 'the update has changed a post', 60_000);
  await starling.kill();
  expect((await update).exitCode).toBe(1);
  starling = await start();
  for (const [option, exitCode] of [
    ['--compare', 1],
    ['--update', 0],
    ['--compare', 0],
  ] as const)
    expect(await migrate(option)).toMatchObject({ exitCode });
  expect((await runStarling(['verify', '--data', data])).exitCode).toBe(0);
});

test.for(['1', '4'])('posts and followers keep their order with --cores %s, also if only some actors are in memory', async (cores) => {
  const dataDirectory = await freshData('empty');
  const start = () => startStarling({ dataDirectory, env: { STARLING_SERVER_KEYS: serverKey, STARLING_CORES: cores } });
  let starling = await start();
  onTestFinished(async () => void (await starling.stop()));
  const ids = Array.from({ length: 100 }, (_, index) => String(index));
  await createClient({ url: starling.url, serverKey }).migrate([...ids, 'star'].map((id) => user(id, { name: id })));
  await starling.stop();
  starling = await start();
  const client = createClient({ url: starling.url, serverKey });
  const posts = ids.map((id, index) => postRow(id, String(Math.floor((index * index) / 7) % 23), index + 1));
  await client.migrate(posts.toReversed());
  await client.migrate(
    ids.flatMap((follower, index) =>
      [String((index + 1) % 100), 'star']
        .slice(index % 2)
        .map((followee) => ({ type: 'follow', follower, followee, createdAt: day(100 - index) }) as const),
    ),
  );
  const seen = await client
    .asUser('star')
    .request('{ publicTimeline(first: 100) { edges { node { text } } } viewer { followers(first: 100) { edges { node { name } } } } }');
  expect(valuesOf(seen.publicTimeline)).toEqual(ids.toReversed());
  expect(valuesOf(seen.viewer.followers)).toEqual(ids);
});

test('a dry run finds an id with two contents, and a missing parent', async () => {
  const path = join(await tempDir('rows'), 'rows.jsonl');
  const post = { type: 'post', id: 1, author: 1, text: 'One', createdAt: '2019-01-01' };
  await writeFile(path, toJsonLines([{ type: 'user', id: 1 }, post, post, { ...post, text: 'Two' }, { ...post, id: 2, inReplyTo: 3 }]));
  const { output } = await runStarling(['import', '--rows', path, '--dry-run']);
  expect(output).toContain(
    '2 possible problems:\n  line 4: The post "1" has other content in line 2, which takes precedence.\n  line 5: The post "3" is not in the file',
  );
});

test('contradictory rows are named with both lines, by a dry run and before a pass writes', async () => {
  const [data, path] = [await freshData('empty'), join(await tempDir('rows'), 'rows.jsonl')];
  const record = { type: 'record', user: 'a', collection: 'notes', key: 'one' };
  await writeFile(
    path,
    toJsonLines([
      member('a', 'club', { role: 'MANAGER', createdAt: day(1) }),
      member('a', 'club', { createdAt: day(2) }),
      { type: 'block', blocker: 'a', blocked: 'b' },
      { type: 'follow', follower: 'b', followee: 'a' },
      record,
      deleted(record),
      deleted(member('b', 'club', { createdAt: day(1), updatedAt: day(2) })),
      member('b', 'club', { createdAt: day(3) }),
      channel('club', 'OPEN'),
      user('a'),
      user('b'),
      postRow('p', 'a', 1, { channel: 'club' }),
      postRow('p', 'a', 1),
    ]),
  );
  const named = `:
  line 2: The same membership has other content in line 1, which takes precedence.
  line 4: The block in line 3 ends this follow.
  line 5: The same record is deleted in line 6, which takes precedence.
  line 13: Lines 12 and 13 give the post "p" different authors, parents, mentions or audiences, so neither is written. Send one row for each id.
`;
  const run = (...more: string[]) => runStarling(['import', '--rows', path, '--data', data, '--update', ...more]);
  expect((await run('--dry-run')).output).toContain(`4 possible problems${named}`);
  expect(await run()).toEqual({
    exitCode: 1,
    output: expect.stringMatching(`^checking the file[^]*The file has 4 contradictions${named}[^]*importing`),
  });
});
