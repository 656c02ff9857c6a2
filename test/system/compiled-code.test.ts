import { cp, readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';

test('a command caches its compiled code per build, and works when the cache is not writable', async () => {
  const folder = await tempDir('compiled');
  for (const path of ['package.json', 'bin', 'dist/bundle/script.js', 'dist/network/model/schema.graphql'])
    await cp(new URL(`../../${path}`, import.meta.url), join(folder, path), { recursive: true });
  const [script, compiled] = [join(folder, 'dist/bundle/script.js'), join(folder, 'dist/bundle/compiled')];
  const run = () => runStarling(['schema'], { program: join(folder, 'bin/starling.js') });

  await writeFile(compiled, 'in the way');
  const expected = await run();
  expect(expected).toEqual({ exitCode: 0, output: expect.stringContaining('type Query') });
  await rm(compiled);

  await run();
  const cacheFile = join(compiled, (await readdir(compiled))[0]!);
  const { ino } = await stat(cacheFile);
  expect(await run()).toEqual(expected);
  // If V8 had rejected the cache, the file would have been replaced.
  expect(await stat(cacheFile)).toMatchObject({ ino });

  // Keep the same length, because that is all that V8 itself checks.
  await writeFile(script, `/*another build*/ () => console.log('new');`.padEnd((await readFile(script)).length));
  expect(await run()).toEqual({ exitCode: 0, output: 'new\n' });
});

test('on a small machine, a command loads only the modules that it needs, and not the script of the whole program', async () => {
  const folder = await tempDir('modules');
  for (const path of ['package.json', 'bin', 'dist/bundle', 'dist/network/model/schema.graphql'])
    await cp(new URL(`../../${path}`, import.meta.url), join(folder, path), {
      recursive: true,
      filter: (file) => !/(\/script\.js|\/compiled|\.map)$/.test(file),
    });
  const env = { NODE_OPTIONS: '--import=data:text/javascript,process.constrainedMemory=()=>512e6' };
  expect(await runStarling(['schema'], { program: join(folder, 'bin/starling.js'), env })).toEqual({
    exitCode: 0,
    output: expect.stringContaining('type Query'),
  });
});

test.each([
  [512e6, 'pool 8192, original flags false'],
  [1e9, `pool ${Buffer.poolSize}, original flags true`],
])('a command trades speed for memory only below 700 MiB: %d bytes', async (bytes, expected) => {
  const preload = `import { cachedDataVersionTag as tag } from 'node:v8';
    process.constrainedMemory = () => ${bytes};
    const original = tag();
    process.once('exit', () => console.log('pool ' + Buffer.poolSize + ', original flags ' + (tag() === original)));`;
  const env = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(preload).replaceAll("'", '%27')}` };
  expect((await runStarling(['--help'], { env })).output).toContain(expected);
});
