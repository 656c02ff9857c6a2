import { spawnSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createClient } from '../../client/src/node.ts';
import { codeBlocksOf, outputPattern, runShell } from '../support/code-blocks.ts';
import { freshData } from '../support/fresh-data.ts';
import { post, valuesOf } from '../support/migration.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { toJsonLines } from '../support/product.ts';
import { serverKey } from '../support/server-api.ts';
import { startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';

const firstRows = `
  insert into users values (1, 'Ann', E'Says "hi"\\n\\\\o/', false, '2019-01-01'), (2, 'Ben', null, null, '2019-01-02'), (3, 'Cy', null, true, '2019-01-03');
  insert into users (id, deleted_at) values (4, '2020-01-01');
  insert into clubs values (1, 'Bakers', true);
  insert into members values (1, 1, true, '2019-02-01'), (1, 2, false, '2019-02-02');
  insert into posts values (1, 1, 1, null, 9, 'Rye', '2019-03-01'), (3, 3, null, 2, null, 'Below', '2019-03-03'),
    (4, 1, null, null, 9, 'Soup', '2019-03-04'), (5, 4, null, null, null, 'Gone', '2019-03-05');
  insert into posts values (2, 2, null, 1, null, 'Removed', '2019-03-02', '2019-04-01', '2019-04-01');
  insert into likes values (2, 4, '2019-03-05');`;

const changes = `
  insert into posts values (6, 1, null, null, null, 'Stew', now(), now());
  update posts set body = 'Better soup', updated_at = now() where id = 4;
  update likes set deleted_at = now(), updated_at = now();
  update members set deleted_at = now(), updated_at = now() where user_id = 2;`;

const hasPsql = spawnSync('psql', ['--version']).status === 0;

test.skipIf(!hasPsql)("the guide's steps take a product from its own tables to Starling", async () => {
  const blocks = codeBlocksOf(await readFile(new URL('../../docs/building/migration.md', import.meta.url), 'utf8'));
  const inLanguage = (wanted: string) => blocks.filter(({ language }) => language === wanted);
  const [cwd, data] = [await tempDir('guide'), await freshData('empty')];
  const starling = await startStarling({ dataDirectory: data, env: { STARLING_SERVER_KEYS: serverKey } });
  onTestFinished(async () => void (await starling.stop()));
  const postgres = await startTestPostgres({ own: true });
  onTestFinished(() => postgres.stop());
  const { host, user, database } = (await postgres.createDatabase()).target;
  const env = {
    OLD_DATABASE: `host='${host}' user='${user}' dbname='${database}'`,
    SINCE: '2020-01-01',
    STARLING_DATA: data,
  };
  const program = `starling() { "${process.execPath}" "${join(import.meta.dirname, '../../bin/starling.js')}" "$@"; }`;
  const shell = (script: string, more = {}) => runShell(`${program}\n${script}`, { cwd, env: { ...env, ...more } });
  const sql = (text: string) => shell('psql "$OLD_DATABASE" -c "$SQL"', { SQL: text });
  async function runStep(index: number): Promise<void> {
    const step = inLanguage('sh')[index]!;
    expect(await shell(step.code)).toMatch(outputPattern(blocks[blocks.indexOf(step) + 1]?.code.trim() ?? 'Imported 1 row'));
  }

  await sql([...inLanguage('sql').map(({ code }) => code), firstRows].join(''));
  await runStep(0);
  await expect(shell('starling import --rows rows.jsonl --compare')).rejects.toThrow('Starling lacks the user "1"');
  await runStep(1);
  await sql(changes);
  await runStep(2);
  const client = createClient({ url: starling.url, serverKey });
  await sql(`insert into posts values (7, 1, null, null, null, 'Brown the butter first.', now(), now())`);
  await client.asUser('1').request(inLanguage('graphql')[0]!.code);
  await runStep(3);
  await sql(`insert into likes values (3, 4, now(), now())`);
  await shell(inLanguage('sh')[2]!.code);
  await sql('delete from likes where user_id = 3');
  await runStep(4);
  await runStep(5);
  await sql(`insert into likes values (3, 4, now(), now())`);
  for (const index of [4, 5]) expect(await shell(inLanguage('sh')[index]!.code), 'the steps can be repeated').toMatch(/no differences.$/);
  expect(await shell(inLanguage('sh')[2]!.code, { SINCE: '2999-01-01' })).toContain('Imported 0 rows');
  await expect(shell('starling import --rows changes.jsonl --compare')).rejects.toThrow('the file has no rows');

  const partial = await shell(`grep -v -e MANAGER -e '"like"' rows.jsonl > part.jsonl
    starling import --rows part.jsonl --compare --deletions wrong.jsonl || starling import --rows wrong.jsonl --update`);
  expect(partial).toMatch(/Did not check the likes that .*\nWrote the deletion of 1 membership /);
  expect(await shell(inLanguage('sh')[6]!.code)).toContain('Imported 1 row');
  await shell(inLanguage('sh')[3]!.code);
  await writeFile(join(cwd, 'old-posts.jsonl'), toJsonLines([post('Old', '1', 1)]));
  await runStep(7);

  const read = (id: string) =>
    client
      .asUser(id)
      .request('{ viewer { bio posts { edges { node { text } } } } postByExternalId(externalId: 1) { linesBelow { post { text } } } }');
  const { viewer, postByExternalId } = await read('1');
  expect(viewer.bio).toBe('Says "hi"\n\\o/');
  expect(valuesOf(viewer.posts)).toEqual(['Brown the butter first.', 'Stew', 'Better soup', 'Rye', 'Old']);
  expect(postByExternalId.linesBelow).toEqual([{ post: null }, { post: { text: 'Below' } }]);
  expect((await read('2')).postByExternalId, 'Ben has left the club').toBeNull();
  await shell('starling verify');
});
