import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gql, gqlResponse } from './graphql-client.ts';
import { tempDir } from './temp-dir.ts';
import { eventually } from './wait-for.ts';

/** Writes an extension that sums the distances of posts like "ran 5". Version N multiplies each distance by N. */
export async function writeRunsExtension(version = 1): Promise<string> {
  const path = join(await tempDir('extension'), 'running.mjs');
  const source = `export default {
    apiVersion: 1, name: 'running', version: ${version},
    tables: {
      runs: {
        from: 'posts', columns: { meters: 'integer' },
        map: ({ text }) => (text.startsWith('ran ') ? { meters: ${version} * text.slice(4) } : null),
      },
    },
    typeDefs: 'extend type Query { extTotal(atLeast: Position): Int }',
    resolvers: { Query: { extTotal: async (_, __, { sql }) => (await sql('select sum(meters)::int from runs'))[0].sum } },
  };`;
  await writeFile(path, source);
  return path;
}

/** Returns the position of the post. */
export async function postRun(url: string, token: string, meters: number): Promise<string> {
  return (await gql(url, `mutation { createPost(input: { text: "ran ${meters}" }) { position } }`, {}, token)).createPost.position;
}

export const totalQuery = 'query ($atLeast: Position) { extTotal(atLeast: $atLeast) }';

/** Retries while the tables are being built, and returns the first total. */
export async function readTotal(url: string, atLeast: string): Promise<number | null> {
  const attempt = async () => {
    const { data, errors } = await gqlResponse(url, totalQuery, { atLeast });
    return errors[0]?.extensions?.code !== 'NOT_CAUGHT_UP' && data;
  };
  return (await eventually(attempt, "the extension's tables have been built", 30_000, 100)).extTotal;
}
