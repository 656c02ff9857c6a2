import { execFileSync, spawnSync } from 'node:child_process';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { extract } from 'tar';
import { describe, expect, test } from 'vitest';
import { releases } from '../support/released-version.ts';
import { tempDir } from '../support/temp-dir.ts';

const root = join(import.meta.dirname, '../..');
const current = join(root, 'client/src/index.ts');
const [release, commit] = Object.entries(releases).at(-1)!;

/** The changelog has an upgrade step for each. */
const removedTypes = ['ChannelNotificationKind', 'ModerationNotificationKind'];
const deliberateChanges = [
  'read FeedEvent',
  'read FeedEventType',
  'read FeedPage',
  'name the fields of MigrationRow',
  'read FeedNotification',
  'write ServerClient',
];

describe(`strict TypeScript for the client of ${release}`, () => {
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
    expect(failed, output).toEqual(deliberateChanges);
  });
});

test('a switch over the types of events or the kinds of notifications needs a default case', async () => {
  const folder = await tempDir('client');
  const program = `import type { FeedEventType, FeedNotification } from 'starling-client';
    export const laterKind: FeedNotification['kind'] = 'A_LATER_KIND';
    export const laterType: Exclude<FeedEventType, \`\${string}.\${string}\`> = '%later';`;
  await writeFile(join(folder, 'program.ts'), program);
  expect(await compile(folder, 'program.ts', current)).toBe('');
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
  const ofTypes = names
    .filter((name) => !removedTypes.includes(name))
    .flatMap((name) => {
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
