import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { createCertificates } from '../support/certificates.ts';
import { neutralEnvironment } from '../support/neutral-environment.ts';
import { tempDir } from '../support/temp-dir.ts';

/** Node reads extra certificates only when it starts. Every connection goes to the test's server, whatever the resolver says. */
const program = `
  import { systemClock } from './src/platform/clock.ts';
  import { createGuardedClient } from './src/platform/http/guarded-client.ts';
  import { systemInternet } from './src/platform/http/internet.ts';
  const internet = { resolve: async () => ['100.128.0.1'], connect: (_, port) => systemInternet().connect(['127.0.0.1'], port) };
  const client = createGuardedClient(systemClock, { internet, privateOrigins: [] });
  const options = { headers: () => ({}), bytesMax: 100, timeoutMs: 60000, signal: new AbortController().signal };
  for (const url of process.argv.slice(1))
    console.log(await client.post(new URL(url), Buffer.from('hi'), options).then(({ body }) => String(body), ({ code }) => code));
  client.close();`;

test('the guarded client verifies certificates by name, reuses TLS connections and reports refused ones', async () => {
  const { ca, server: files } = await createCertificates(await tempDir('tls'));
  let connections = 0;
  const server = createServer({ cert: await readFile(files.cert), key: await readFile(files.key) }, ({ socket }, response) =>
    response.end(`${(socket as TLSSocket & { servername: string }).servername} ${connections}`),
  ).on('connection', () => (connections += 1));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;

  async function request(trusted: string | undefined, ...hosts: string[]): Promise<string[]> {
    const args = ['--input-type=module', '--eval', program, ...hosts.map((host) => `https://${host}:${port}/`)];
    const { stdout } = await promisify(execFile)(process.execPath, args, {
      env: { ...neutralEnvironment(), NODE_EXTRA_CA_CERTS: trusted },
    });
    return stdout.trim().split('\n');
  }

  expect(await request(ca, 'localhost', 'localhost', 'other.localhost')).toEqual([
    'localhost 1',
    'localhost 1',
    'ERR_TLS_CERT_ALTNAME_INVALID',
  ]);
  expect(await request(undefined, 'localhost')).toEqual(['UNABLE_TO_VERIFY_LEAF_SIGNATURE']);
  await once(server.close(), 'close');
  expect(await request(ca, 'localhost')).toEqual(['ECONNREFUSED']);
});
