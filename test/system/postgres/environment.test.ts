import { text } from 'node:stream/consumers';
import { afterEach, expect, test, vi } from 'vitest';
import { spawnUnprivileged } from '../../../src/projections/postgres/embedded/run-binaries.ts';

afterEach(() => vi.restoreAllMocks());

test.each([
  [512e6, 'every block of a statement', 'from 8192'],
  [1e9, 'only large blocks', 'from 131072'],
  [2e9, 'memory when glibc chooses to', 'from'],
])('with %d bytes of memory, the embedded PostgreSQL returns %s', async (bytes, _, expected) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(bytes);
  const child = spawnUnprivileged('sh', ['-c', 'echo from $MALLOC_MMAP_THRESHOLD_ >&2']);
  expect((await text(child.stderr!)).trim()).toBe(expected);
});
