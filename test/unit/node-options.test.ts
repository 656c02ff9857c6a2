import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { nodeOptions } from '../../src/operations/cluster/node-options.ts';

function optionsWith(bytes: number): string {
  const pretend = `import os from 'node:os'; import { syncBuiltinESMExports } from 'node:module';
    os.totalmem = process.constrainedMemory = () => ${bytes}; syncBuiltinESMExports();`;
  const args = ['--import', `data:text/javascript,${encodeURIComponent(pretend)}`, 'bin/node-options.js'];
  return execFileSync(process.execPath, args, { encoding: 'utf8' }).trim();
}

test('npm start uses the same Node.js options as other processes that build read models, unless the machine is small', async () => {
  const { scripts } = JSON.parse(await readFile('package.json', 'utf8')) as { scripts: Record<string, string> };
  // Without `exec`, a SIGTERM for npm would stop only the shell between it and the server.
  expect(scripts['start']).toBe('exec node $(node bin/node-options.js) bin/starling.js start');
  expect([optionsWith(2e9), optionsWith(1e9)]).toEqual([nodeOptions.join(' '), '--v8-pool-size=0']);
});
