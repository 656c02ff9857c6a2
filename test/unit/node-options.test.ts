import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { nodeOptions } from '../../src/operations/cluster/node-options.ts';

const file = (name: string) => readFile(new URL(`../../${name}`, import.meta.url), 'utf8');

test('npm start uses the same Node.js options as other processes that build read models', async () => {
  const { scripts } = JSON.parse(await file('package.json')) as { scripts: Record<string, string> };
  // Without `exec`, a SIGTERM for npm would stop only the shell between it and the server.
  expect(scripts['start']).toBe(`exec node ${nodeOptions.join(' ')} bin/starling.js start`);
});
