import { cp, readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';

test('a command keeps its compiled code, uses it for this build alone, and works where none can be kept', async () => {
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
  const kept = join(compiled, (await readdir(compiled))[0]!);
  const { ino } = await stat(kept);
  expect(await run()).toEqual(expected);
  // Code that V8 refuses is written anew.
  expect(await stat(kept)).toMatchObject({ ino });

  // V8 itself compares only the length.
  await writeFile(script, `/*another build*/ () => console.log('new');`.padEnd((await readFile(script)).length));
  expect(await run()).toEqual({ exitCode: 0, output: 'new\n' });
});
