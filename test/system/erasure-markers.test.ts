import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkErasure, expectErased } from '../support/marked-site/check-erasure.ts';
import { startSiteServices } from '../support/marked-site/site.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';

test('an erasure under load leaves no deleted content in the files of a server or in its next backup', async () => {
  const services = await startSiteServices();
  const directory = await tempDir('marked');
  const server = await startStarling({ dataDirectory: directory, args: ['--cores', '4'], env: services.env });
  onTestFinished(async () => void (await server.stop()));

  const marked = await checkErasure({ ...services, url: server.url, directory });

  const backup = join(await tempDir('backup'), 'backup.tar.gz');
  expect(await runStarling(['backup', backup, '--data', directory])).toMatchObject({ exitCode: 0 });
  // An unconfirmed address exists only in its confirmation link, which backups omit.
  await expectErased(marked, backup, ['keeper: unconfirmed address']);

  // A shutdown writes out whatever was only in memory.
  expect(await server.stop()).toBe(0);
  await expectErased(marked, directory);
  expect(marked.markers.words('erased').filter((word) => server.output().includes(word))).toEqual([]);
});
