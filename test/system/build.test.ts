import { execFile } from 'node:child_process';
import { cp, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { expectToServeSamples } from '../support/serve-samples.ts';
import { tempDir } from '../support/temp-dir.ts';

const run = promisify(execFile);
const root = fileURLToPath(new URL('../..', import.meta.url));

/** Commits the checkout's files, including uncommitted changes, to a new repository, and returns its URL. */
async function commitCheckout(repository: string): Promise<string> {
  await run('git', ['init', '--quiet', '--bare', repository]);
  const settings = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgsign=false'].flatMap((setting) => ['-c', setting]);
  const git = (...args: string[]) => run('git', [...settings, '--git-dir', repository, '--work-tree', root, ...args], { cwd: root });
  await git('add', '--all');
  await git('commit', '--quiet', '--no-verify', '--message', 'Copy the checkout');
  return `git+${pathToFileURL(repository).href}`;
}

/** Makes `folder` an npm cache that shares the downloads of the usual one. */
async function shareDownloads(folder: string): Promise<void> {
  const usual = (await run('npm', ['config', 'get', 'cache'])).stdout.trim();
  await mkdir(join(folder, '_cacache'), { recursive: true });
  for (const name of ['_cacache/content-v2', '_cacache/index-v5']) {
    await mkdir(join(usual, name), { recursive: true });
    await symlink(join(usual, name), join(folder, name));
  }
}

test(
  'a Git URL installs whatever the path of the build contains, and serves the sample files',
  { timeout: 900_000, tags: 'costly' },
  async ({ signal }) => {
    const folder = await tempDir('git');
    const url = await commitCheckout(join(folder, 'starling.git'));
    // npm clones and builds the repository inside its cache.
    const cache = join(folder, 'node_modules', 'my projects', 'étourneau');
    await shareDownloads(cache);
    const project = join(folder, 'project');
    await mkdir(project);
    await writeFile(join(project, 'package.json'), '{ "private": true }');
    const flags = ['--cache', cache, '--prefer-offline', '--no-audit', '--no-fund'];
    await run('npm', ['install', ...flags, url], { cwd: project, signal });

    const installed = join(project, 'node_modules/starling');
    expect(await readFile(join(installed, 'dist/web/index.html'), 'utf8')).toContain('./assets/');
    expect(await readFile(join(installed, 'dist/packages.json'), 'utf8')).toBe(await readFile(join(root, 'dist/packages.json'), 'utf8'));
    await expectToServeSamples(installed, join(folder, 'data'));
  },
);

test('a broken site fails the build', async () => {
  const checkout = await tempDir('build');
  for (const name of ['scripts', 'package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json', 'client/tsconfig.json'])
    await cp(join(root, name), join(checkout, name), { recursive: true });
  await symlink(join(root, 'node_modules'), join(checkout, 'node_modules'));
  // Empty programs take the place of the server, so that the real script finishes in a moment.
  const programs = [
    'main',
    'cli/embed',
    'cli/worker',
    'import/member/reader-process',
    'operations/runtime/background-process',
    'media/decoder-process',
  ];
  const files = {
    ...Object.fromEntries(programs.map((program) => [`src/${program}.ts`, ''])),
    'client/src/index.ts': '',
    'web/vite.config.js': "export default { root: import.meta.dirname, build: { outDir: '../dist/web' } };",
    'web/index.html': '<script type="module" src="./main.ts"></script>',
    'web/main.ts': '',
    'web/graphiql/vite.config.js': 'export default { root: import.meta.dirname };',
    'web/graphiql/index.html': '',
  };
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(checkout, path)), { recursive: true });
    await writeFile(join(checkout, path), text);
  }
  const build = () => run(process.execPath, ['scripts/build.mjs'], { cwd: checkout });
  await build();

  await writeFile(join(checkout, 'web/main.ts'), "import '../../src/text/cells.ts';");
  await expect(build()).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining('../../src/text/cells.ts') });
});
