import { expect, onTestFinished, test } from 'vitest';
import { findExample, outputPattern, runShell } from '../../support/code-blocks.ts';
import { readPage } from '../../support/page-links.ts';
import { serverKey } from '../../support/server-api.ts';
import { startWholeSystem } from '../../support/whole-system.ts';

test('the examples of the server API return the documented responses', async () => {
  const system = await startWholeSystem({ serverKeys: serverKey });
  onTestFinished(() => system.stop());
  const env = { STARLING_SERVER_KEYS: serverKey, KEY: serverKey };
  for (const mutation of ['ensureUser', 'createPost', 'createUserToken']) {
    const { command, output } = findExample(readPage('docs/building/server-api.md'), mutation);
    expect(await runShell(command.replaceAll('localhost:8080', system.urls[0]), { env })).toMatch(outputPattern(output));
  }
});
