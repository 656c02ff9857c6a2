import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import type { ErasureReport } from '../../src/operations/erase/run.ts';
import type { System } from '../testbed.ts';
import { markers } from './deletions.ts';

/**
 * Deletes content, calls `erase`, and searches the files in `folders` before and afterwards.
 * @throws unless the deleted content is gone and the live content is not.
 */
export async function verifyErasure<Report extends ErasureReport>(
  system: System,
  folders: readonly string[],
  erase: () => Promise<Report>,
): Promise<Report> {
  const deletedPosts = await system.call('deleteContent', undefined);
  for (const folder of folders) assert(filesWith(markers.deleted, folder), `${folder} has no deleted text to erase`);
  const report = await erase();
  const erasedPosts = report.events['PostCreated'] ?? 0;
  assert(erasedPosts >= deletedPosts, `only ${erasedPosts} of ${deletedPosts} deleted posts were erased`);
  for (const folder of folders) {
    const files = filesWith(markers.deleted, folder);
    assert(!files, `deleted text remains in these files:\n${files}`);
    assert(filesWith(markers.kept, folder), `a live post is missing from ${folder}`);
  }
  return report;
}

/** Returns one path per line. The files are too large to search in memory, and a running server may delete some during the search. */
function filesWith(word: string, folder: string): string {
  const { error, stdout } = spawnSync('grep', ['-rlsF', word, folder], { encoding: 'utf8' });
  if (error) throw error;
  return stdout;
}
