import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { graphiqlScriptOf } from './graphiql-script.ts';
import { gql } from './graphql-client.ts';
import { runStarling, startStarling } from './starling-process.ts';

/** Imports the sample files of an installed package with that package's program, as the README does, and checks that it serves them. */
export async function expectToServeSamples(installed: string, dataDirectory: string): Promise<void> {
  const program = join(installed, 'bin/starling.js');
  const [follows, posts] = [join(installed, 'examples/follows.csv'), join(installed, 'examples/posts.csv')];
  const args = ['import', '--data', dataDirectory, '--follows', follows, '--posts', posts, '--password', 'correct horse'];
  const imported = await runStarling(args, { program, timeoutMs: 120_000 });
  expect(imported.exitCode, imported.output).toBe(0);

  const node = await startStarling({ dataDirectory, program });
  onTestFinished(async () => void (await node.stop()));
  const followed = (await readFile(follows, 'utf8')).match(/^amara_sings,/gm)!;
  expect(await gql(node.url, '{ user(handle: "amara_sings") { followingCount } }')).toEqual({ user: { followingCount: followed.length } });
  expect(await (await fetch(`${node.url}/@marlow_bakery`)).text()).toContain('First loaves are out.');

  const page = await (await fetch(`${node.url}/everyone`)).text();
  const script = /assets\/[\w-]+\.js/.exec(page)![0];
  for (const path of [script, await graphiqlScriptOf(node.url)])
    expect([path, (await fetch(`${node.url}/${path}`)).status]).toEqual([path, 200]);
  expect(await node.stop()).toBe(0);
}
