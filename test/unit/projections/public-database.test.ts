import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { explainDatabaseUrlError } from '../../../src/projections/postgres/failures.ts';
import { chooseServer, readTarget } from '../../../src/projections/postgres/pg-server.ts';

const tlsRequestBytes = 8;

test.for([
  ['a public address', '8.8.8.8', '', false],
  ['a public address, with sslmode=prefer', '8.8.8.8', '?sslmode=prefer', true],
  ['a private address', '10.0.0.7', '', true],
] as const)('falls back to plain text only if that is safe or wanted: %s', async ([, address, query, sendsPlainText]) => {
  let received = '';
  const server = createServer((socket) =>
    socket.once('data', (chunk: Buffer) => {
      received += chunk.toString('latin1');
      socket.end(chunk.length === tlsRequestBytes ? 'N' : '');
    }),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const choice = await readTarget({ url: `postgres://ada@127.0.0.1:${(server.address() as AddressInfo).port}/birds${query}` });
  // Only the check sees `address`. The driver connects to the loopback address in the URL.
  const { allowsPlainText } = choice;
  const elsewhere = { ...choice, ...(allowsPlainText && { allowsPlainText: () => allowsPlainText(address) }) };
  const failure = await chooseServer(elsewhere, { applicationName: 'test', readOnly: false }).catch(explainDatabaseUrlError);
  expect((failure as Error).message.includes('sslmode=disable')).toBe(!sendsPlainText);
  expect(received.includes('birds')).toBe(sendsPlainText);
});
