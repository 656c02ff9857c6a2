import { cp, mkdir, readFile, readdir, symlink, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { codeBlocksOf, runShell } from '../../support/code-blocks.ts';
import { readPage } from '../../support/page-links.ts';
import { tempDir } from '../../support/temp-dir.ts';

test('the feature tutorials work when followed step by step in a copy of the checkout', async () => {
  const cwd = await copyCheckout();
  // The last steps of the second page check the types and the project-wide tests of both features.
  await follow('docs/contributing/background-work.md', cwd);
  expect(await follow('docs/contributing/adding-a-feature.md', cwd)).toContain('Test Files  5 passed (5)');
  // These tests enforce the conventions that every feature must follow.
  await runShell('npx vitest run network/features.test schema-descriptions unit/architecture', { cwd });
}, 900_000);

/** Returns the output of the page's last command. */
async function follow(page: string, cwd: string): Promise<string> {
  // One seed shows that the tutorial's command takes part in the random histories.
  const env = { STARLING_SEED: '1' };
  let output = '';
  for (const { introduction, language, code } of codeBlocksOf(readPage(page))) {
    if (language === 'sh') output = await runShell(code, { cwd, env });
    else if (language === 'text') expect(output).toContain(code);
    else {
      const path = /^(?:Create|In) `(.+?)`/.exec(introduction)?.[1];
      if (path === undefined) throw new Error(`"${introduction}" does not name the file for its code block.`);
      if (language === 'diff') await applyDiff(join(cwd, path), code);
      else await writeFile(join(cwd, path), code, { flag: 'wx' });
    }
  }
  return output;
}

async function copyCheckout(): Promise<string> {
  const copy = await tempDir('feature');
  const folders = ['bench', 'bin', 'client', 'docs', 'examples', 'lab', 'scripts', 'src', 'test', 'web'];
  const files = (await readdir('.')).filter((name) => /\.(json|ts|md)$/.test(name));
  for (const name of [...folders, ...files]) await cp(name, join(copy, name), { recursive: true });
  await symlink(resolve('dist'), join(copy, 'dist'));
  // Packages are linked one by one, so that the copy does not share the caches in node_modules.
  await mkdir(join(copy, 'node_modules'));
  for (const name of await readdir('node_modules')) {
    if (name === '.bin' || !name.startsWith('.')) await symlink(resolve('node_modules', name), join(copy, 'node_modules', name));
  }
  return copy;
}

async function applyDiff(path: string, diff: string): Promise<void> {
  const before = diff.replaceAll(/^\+.*\n|^./gm, '');
  const after = diff.replaceAll(/^-.*\n|^./gm, '');
  const text = await readFile(path, 'utf8');
  // Only the first feature after a release has to increment the version of the read models.
  if (text.includes(after)) return;
  const parts = text.split(before);
  if (parts.length !== 2) throw new Error(`${path} must contain these lines exactly once:\n${before}`);
  await writeFile(path, parts.join(after));
}
