import type { ServerInfo } from 'nats';
import { expect, test } from 'vitest';
import { watchServers } from '../../../src/events/jetstream/servers.ts';
import { silentLogger } from '../../../src/platform/logger.ts';

const infoOf = (version: string) => ({ version, max_payload: 1_048_576 }) as ServerInfo;

function connectedTo(version: string) {
  const connection = { info: infoOf(version) as ServerInfo | undefined, async *status() {} };
  const log = { replicas: 1 };
  const { assertCompatible } = watchServers(connection, { log, logger: silentLogger });
  return { connection, log, assertCompatible };
}

test('rejects appends on a server that is too old for replication, while the log is replicated', () => {
  const { log, assertCompatible } = connectedTo('2.10.29');
  assertCompatible();
  log.replicas = 3;
  expect(assertCompatible).toThrow('an event log with 3 replicas needs 2.11.0 or later');
  log.replicas = 1;
  assertCompatible();
});

test('rechecks the server version after a reconnect, and skips the check while disconnected', () => {
  const { connection, log, assertCompatible } = connectedTo('2.11.0');
  log.replicas = 3;
  assertCompatible();
  connection.info = undefined;
  assertCompatible();
  connection.info = infoOf('2.10.29');
  expect(assertCompatible).toThrow('this nats-server is version 2.10.29');
  connection.info = infoOf('2.15.1');
  assertCompatible();
});
