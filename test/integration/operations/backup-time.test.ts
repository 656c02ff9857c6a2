import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Manifest } from '../../../src/operations/backup/manifest.ts';
import { quietOperation } from '../../support/moderated-site.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { startWholeSystem } from '../../support/whole-system.ts';

test('the time of a backup, after which an operator must repeat deletions, is from before anything was saved', async () => {
  const system = await startWholeSystem();
  onTestFinished(() => system.stop());
  let savingSince = Infinity;
  const report = ({ phase }: { readonly phase: string }) => void (phase === 'saving sessions' && (savingSince = Date.now()));
  const file = join(await tempDir('backup'), 'backup.tar.gz');
  const { createdAt } = (await system.runOperation({ job: 'backup', arguments: { file } }, { ...quietOperation, report })) as Manifest;
  expect(savingSince).toBeLessThan(Infinity);
  expect(Date.parse(createdAt)).toBeLessThanOrEqual(savingSince);
});
