import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { codeBlocksOf } from './code-blocks.ts';
import { tempDir } from './temp-dir.ts';

/** Saves the example of the manual outside the checkout. `topFans` is the response that the manual shows. */
export async function saveKudosExtension(): Promise<{ readonly path: string; readonly topFans: object }> {
  const blocks = codeBlocksOf(await readFile(new URL('../../docs/building/extensions.md', import.meta.url), 'utf8'));
  const codeIn = (wanted: string): string => blocks.find(({ language }) => language === wanted)!.code;
  const path = join(await tempDir('extension'), 'kudos.mjs');
  await writeFile(path, codeIn('js'));
  return { path, topFans: JSON.parse(codeIn('json')).data };
}
