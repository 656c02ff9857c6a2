import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createTempDir } from '../support/temp-dir.ts';
import { eventLogContract, type LogUnderTest } from './event-log-contract.ts';
import { logEditionsContract } from './log-editions-contract.ts';
import { eventTypes } from '../../src/network/events.ts';

eventLogContract('MemoryLog', createInMemory, {
  raceAppends: 10_000,
  longStream: 10_000,
  manyStreams: 10_000,
  appendsTogether: true,
  notPersistent: 'it exists only in memory',
});

eventLogContract(
  'LmdbLog',
  createEmbedded,
  // Sequential appends cost one sync each, so the long stream is shorter.
  { raceAppends: 10_000, longStream: 1_000, manyStreams: 10_000, appendsTogether: true },
);

logEditionsContract('MemoryLog', createInMemory, { notPersistent: 'it exists only in memory' });
logEditionsContract('LmdbLog', createEmbedded);

async function createInMemory(): Promise<LogUnderTest> {
  const log = createMemoryLog({ eventTypes, random: systemRandom });
  return { log, reopen: () => Promise.reject(new Error('this log cannot be reopened')), remove: () => log.close() };
}

async function createEmbedded(): Promise<LogUnderTest> {
  const directory = await createTempDir('log');
  const open = () => openLmdbLog({ eventTypes, directory: directory.path, random: systemRandom, logger: silentLogger });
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
      await directory.remove();
    },
  };
}
