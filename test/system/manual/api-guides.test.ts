import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { buildSchema, parse, validate } from 'graphql';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createClient } from '../../../client/src/node.ts';
import { readSchemaText } from '../../../src/api/graphql/schema-text.ts';
import { codeBlocksOf, findExample, runShell } from '../../support/code-blocks.ts';
import { gql, register, gqlResponse } from '../../support/graphql-client.ts';
import { findPages, readPage } from '../../support/page-links.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { ensureUser, gqlAs, serverKey } from '../../support/server-api.ts';

const schema = buildSchema(readSchemaText());
const operations = findPages('docs/building').flatMap((page) =>
  codeBlocksOf(readPage(page)).flatMap(({ language, code }, index, blocks) => {
    const next = blocks[index + 1];
    return language === 'graphql' ? { page, code, response: next?.language === 'json' ? next.code : undefined } : [];
  }),
);

let system: WholeSystem;
let token: string;
beforeAll(async () => {
  system = await startWholeSystem({ serverKeys: serverKey });
  const signUp = 'mutation { register(input: { handle: "ada", password: "correct horse" }) { token } }';
  ({ token } = (await gql(system.urls[0], signUp)).register);
  await register(system.urls[0], 'ben');
  await ensureUser(system.urls[0], '42');
});
afterAll(() => system.stop());

test.each(operations)('operation %# in $page is valid', ({ code }) => {
  expect(validate(schema, parse(code))).toEqual([]);
});

const runnable = operations.filter(({ code }) => !/^subscription|\$\w+: \[?\w+!/.test(code));

test.each(runnable)('operation %# in $page succeeds, or returns the documented response', async ({ code, response }) => {
  const [url] = system.urls;
  const { data, errors } = await (code.startsWith('# With the server key') ? gqlAs(url, '42', code) : gqlResponse(url, code, {}, token));
  expect(errors).toEqual([]);
  expect(JSON.stringify({ data })).toEqual(response?.trim() ?? expect.not.stringContaining('"userErrors":[{'));
});

test.each(['graphql', 'authentication', 'media', 'rest'])('the curl example in %s.md returns the documented fields', async (name) => {
  const cwd = await tempDir('guides');
  await copyFile('test/pictures/location.jpg', join(cwd, 'dusk.jpg'));
  const { command, output } = findExample(readPage(`docs/building/${name}.md`), 'curl');
  const response = await runShell(command.replaceAll('localhost:8080', system.urls[0]), { cwd, env: { TOKEN: token } });
  const keysOf = (json: string) => json.match(/"\w+":/g)!;
  expect(keysOf(response)).toEqual(expect.arrayContaining(keysOf(output)));
});

test('the function in reactions.md adds, changes and removes a reaction', async () => {
  await gql(system.urls[0], 'mutation { setReactionEmojis(emojis: ["👍", "🎉"]) { __typename } }', {}, serverKey);
  const client = createClient({ url: system.urls[0], token });
  const { code } = codeBlocksOf(readPage('docs/building/reactions.md')).find(({ language }) => language === 'js')!;
  const toggleReaction = runInNewContext(`${code}; toggleReaction`, { client });
  let { post } = (await client.request('mutation { createPost(input: { text: "Soup" }) { post { id viewerReaction } } }')).createPost;
  for (const emoji of ['👍', '🎉']) {
    post = await toggleReaction(post, emoji);
    expect(post).toMatchObject({ likeCount: 1, viewerReaction: emoji, reactions: [{ emoji, count: 1 }] });
  }
  expect(await toggleReaction(post, '🎉')).toMatchObject({ likeCount: 0, viewerReaction: null, reactions: [] });
  client.close();
});
