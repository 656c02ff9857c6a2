import { rm, stat, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startErasingNode } from '../support/erasure/erasing-node.ts';
import { beginScenario } from '../support/erasure/scenario.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { canMount, fill, mountDisk } from '../support/small-disk.ts';
import { sized } from '../support/soak.ts';

test.skipIf(!canMount())(
  'a full disk stops an erasure without losing a write, and the next one completes (needs to mount a tmpfs)',
  { timeout: 900_000, tags: 'costly' },
  async () => {
    const disk = await mountDisk('size=600m');
    const filler = join(disk, 'filler');
    const node = await startErasingNode({ dataDirectory: await createFreshData(join(disk, 'data')) });
    onTestFinished(() => node.remove());

    await fill(filler);
    expect(await node.run('erase')).toEqual({ exitCode: 1, output: expect.stringContaining('free some space') });
    // This is enough for the log, but not for the read models and the reserve.
    await truncate(filler, (await stat(filler)).size - 200e6);
    await node.ready();
    const shortage = expect.stringMatching(/has [\d.]+ MB free.*free some space/);
    expect(await node.run('erase')).toEqual({ exitCode: 1, output: shortage });
    expect((await node.status()).warnings).toEqual([shortage]);
    await rm(filler);

    const mainPhases = ['checking the copy', 'deleting the old log', 'cleaning PostgreSQL'];
    for (const phase of await sized(async () => mainPhases, { soak: () => node.listPhases() })()) {
      const scenario = await beginScenario(node);
      const error = await node.interrupt(phase, () => fill(filler));
      expect(error?.message, phase).toMatch(/space.* again/);
      await rm(filler);
      await node.ready();
      expect((await node.status()).warnings, phase).toEqual([expect.stringMatching(/space|was interrupted/)]);
      await scenario.eraseAndCheck();
    }
  },
);
