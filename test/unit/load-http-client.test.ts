import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createHttpClient } from '../../src/operations/load/http-client.ts';

test('the load generator counts a JSON response that is not GraphQL as a failed request', async () => {
  const server = createServer((_, response) => response.writeHead(408).end('{"error":"Request Timeout"}')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = createHttpClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => {
    client.close();
    server.close();
  });
  await expect(client.request('{ __typename }', {}, undefined, 60_000)).rejects.toMatchObject({ code: 'HTTP 408' });
});
