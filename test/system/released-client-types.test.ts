import { execFileSync, spawnSync } from 'node:child_process';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { extract } from 'tar';
import { describe, expect, test } from 'vitest';
import { releases } from '../support/released-version.ts';
import { tempDir } from '../support/temp-dir.ts';

const root = join(import.meta.dirname, '../..');
const current = join(root, 'client/src/index.ts');
const withClient = Object.entries(releases).slice(Object.keys(releases).indexOf('0.4.0'));

/** Where a later release contradicts an earlier one, so that one of them has to give way. */
const contradictions: Readonly<Record<string, readonly string[]>> = {
  // 0.5.0 added types of rows, kinds of notifications, and the method `watchPosts`.
  '0.4.0': ['write MigrateOptions', 'read MigrationRow', 'read FeedNotification', 'write Client', 'write ServerClient'],
  // No union has exactly the kinds of both releases, so only the items of a call can be exhausted.
  '0.5.0': ['read FeedNotification'],
  // This union is documented to have every type, and there is now `post.narrowed`.
  '0.6.0': ['read FeedEventType'],
};

describe.for(withClient)('strict TypeScript for the client of %s', ([release, commit]) => {
  const hasHistory = spawnSync('git', ['cat-file', '-e', `${commit}^{tree}`], { cwd: root }).status === 0;

  async function checkOut(): Promise<{ folder: string; released: string }> {
    const folder = await tempDir('client');
    const file = join(folder, 'client.tar');
    execFileSync('git', ['archive', '--output', file, commit, 'client'], { cwd: root });
    await extract({ file, cwd: folder });
    await cp(join(root, 'test/released/client-types'), folder, { recursive: true });
    return { folder, released: join(folder, 'client/src/index.ts') };
  }

  test.skipIf(!hasHistory)('compiles against that release and against this version', async () => {
    const { folder, released } = await checkOut();
    for (const client of [released, current]) expect(await compile(folder, `${release}.ts`, client), client).toBe('');
  });

  test.skipIf(!hasHistory)('can still read, write and name every field of every export', async () => {
    const { folder, released } = await checkOut();
    const checks = listChecks(await readFile(released, 'utf8'));
    const lines = [
      ...checks.map(([, check], index) => `export type Check${index} = ${check};`),
      `import type * as Old from './client/src/index.ts';`,
      `import type * as New from 'starling-client';`,
      `import type { Fits, Paths } from './compare.ts';`,
    ];
    await writeFile(join(folder, 'checks.ts'), lines.join('\n'));
    expect(await compile(folder, 'checks.ts', released)).toBe('');
    const output = await compile(folder, 'checks.ts', current);
    const failed = (output.match(/^\S.*/gm) ?? []).map((error) => checks[Number(/^checks\.ts\((\d+)/.exec(error)?.[1]) - 1]?.[0] ?? error);
    expect(failed, output).toEqual(contradictions[release] ?? []);
  });
});

const typeArguments: Readonly<Record<string, string>> = {
  EventsOptions: `<'post.created'>`,
  PostWatch: '<{ data: 1 }>',
  Subscription: '<{ data: 1 }>',
  TypedDocument: '<{ data: 1 }, { variable: 1 }>',
};

/** Returns the name and the code of each check. */
function listChecks(index: string): (readonly [string, string])[] {
  const names = [...index.matchAll(/^export (?:type )?\{([^}]+)\}/gm)].flatMap(([, list]) => list!.match(/\w+/g)!);
  const ofTypes = names.flatMap((name) => {
    const [before, after] = ['Old', 'New'].map((side) => `${side}.${name}${typeArguments[name] ?? ''}`);
    return [
      [`read ${name}`, `Fits<${after}, ${before}>`],
      [`write ${name}`, `Fits<${before}, ${after}>`],
      [`name the fields of ${name}`, `Fits<Paths<${before}>, Paths<${after}>>`],
    ] as const;
  });
  return [['use the functions and classes', 'Fits<typeof New, typeof Old>'], ...ofTypes];
}

/** Returns the compiler's errors. `client` is the file that stands for `starling-client`. */
async function compile(folder: string, file: string, client: string): Promise<string> {
  const compilerOptions = {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    allowImportingTsExtensions: true,
    module: 'preserve',
    target: 'es2022',
    types: [],
    paths: { 'starling-client': [client] },
  };
  await writeFile(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: [file] }));
  const { status, stdout, stderr } = spawnSync(join(root, 'node_modules/.bin/tsc'), ['--pretty', 'false'], {
    cwd: folder,
    encoding: 'utf8',
  });
  return status === 0 ? '' : stdout || `tsc failed: ${stderr}`;
}
