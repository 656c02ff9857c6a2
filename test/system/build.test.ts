import { execFile } from 'node:child_process';
import { cp, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { createTempDir } from '../support/temp-dir.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const sources = ['src', 'web', 'client', 'scripts', 'package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'];

test('the site is built whatever the path of the checkout contains, and a broken site fails the build', { timeout: 300_000 }, async () => {
  const folder = await createTempDir('build');
  onTestFinished(() => folder.remove());
  const checkout = join(folder.path, 'node_modules', 'my projects', 'étourneau');
  for (const name of sources) await cp(join(root, name), join(checkout, name), { recursive: true });
  await symlink(join(root, 'node_modules'), join(checkout, 'node_modules'));
  const build = () => promisify(execFile)(process.execPath, ['scripts/build.mjs'], { cwd: checkout });

  await build();
  expect(await readFile(join(checkout, 'dist/web/index.html'), 'utf8')).toContain('./assets/');

  await writeFile(join(checkout, 'web/site/main.tsx'), "import './missing.ts';");
  await expect(build()).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining('missing.ts') });
});
