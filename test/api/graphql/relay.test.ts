import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished, test, expect } from 'vitest';
import { readSchemaText } from '../../../src/api/graphql/schema-text.ts';
import { createTempDir } from '../../support/temp-dir.ts';

const fragments = `
export const profile = graphql\`
  fragment Profile_user on User @refetchable(queryName: "ProfileRefetchQuery") {
    id handle viewerFollows
  }
\`;
export const posts = graphql\`
  fragment Posts_user on User
  @argumentDefinitions(count: { type: "Int", defaultValue: 20 }, cursor: { type: "String" })
  @refetchable(queryName: "PostsPaginationQuery") {
    posts(first: $count, after: $cursor) @connection(key: "Posts_posts") { edges { node { id text } } }
  }
\`;
`;

test('relay-compiler accepts the public schema, including refetching and pagination', async () => {
  const folder = await createTempDir('relay');
  onTestFinished(() => folder.remove());
  await writeFile(join(folder.path, 'schema.graphql'), readSchemaText());
  await writeFile(join(folder.path, 'user.ts'), fragments);
  await writeFile(join(folder.path, 'relay.config.json'), JSON.stringify({ src: '.', schema: 'schema.graphql', language: 'typescript' }));
  const compiler = createRequire(import.meta.url).resolve('relay-compiler/cli.js');
  await promisify(execFile)(process.execPath, [compiler, 'relay.config.json'], { cwd: folder.path });
  expect(await readFile(join(folder.path, '__generated__/ProfileRefetchQuery.graphql.ts'), 'utf8')).toContain('node(id: $id)');
});
