import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';

// Opens a log that another process writes, as a backup does, and prints its process id first and the number of commits last.
const [directory = ''] = process.argv.slice(2);
console.log(process.pid);
const log = await openLmdbLog({ eventTypes, directory, readOnly: true, random: systemRandom, logger: silentLogger });
console.log(log.commitCount);
await log.close();
