import { describe } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import { openEventStoreDbLog } from '../../src/events/eventstoredb/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startEsdbDouble } from '../support/esdb-protocol-double/server.ts';
import { eventLogContract, type LogUnderTest } from '../contracts/event-log-contract.ts';
import { eventTypes } from '../../src/network/events.ts';

const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };

async function logAt(url: string, space: string, close: () => Promise<void>): Promise<LogUnderTest> {
  const open = () => openEventStoreDbLog({ eventTypes, url, space, ...ports });
  const first = await open();
  let log = first;
  return {
    log,
    async reopen() {
      await log.close();
      log = await open();
      return log;
    },
    async remove() {
      await log.close();
      await close();
    },
  };
}

eventLogContract(
  'EventStoreDbLog against the protocol double',
  async () => {
    const double = await startEsdbDouble();
    return logAt(double.url, 'contract', () => double.close());
  },
  { raceAppends: 2_000, longStream: 1_000, manyStreams: 2_000 },
);

const url = process.env['EVENTSTOREDB_URL'];
// A real server cannot be emptied, so each test uses its own space.
const onServer = () => logAt(url ?? '', `test_${Buffer.from(systemRandom.bytes(12)).toString('hex')}`, async () => {});
describe.skipIf(url === undefined)('with EVENTSTOREDB_URL, which names a real server (see docs/running/eventstoredb.md)', () => {
  eventLogContract('EventStoreDbLog', onServer, { raceAppends: 10_000, longStream: 1_000, manyStreams: 2_000 });
});
