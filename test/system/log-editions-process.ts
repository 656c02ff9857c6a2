import { once } from 'node:events';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { appendPost, appendPosts, rewrite, secret, streamOf } from '../support/editions.ts';

// A process for crash tests. Once its input ends, it rewrites the log under concurrent writers, and prints each acknowledgment.
const [directory = '', rewrites = '1'] = process.argv.slice(2);
const print = (line: string) => void process.stdout.write(`${line}\n`);
const log = await openLmdbLog({ eventTypes, directory, random: systemRandom, logger: silentLogger, onStopped: () => print('stopped') });
await appendPosts(log, 4, secret);
print('open');
await once(process.stdin.resume(), 'end');

let isRewriting = true;
const writers = Promise.allSettled([0, 1, 2, 3].map(write));
try {
  for (let count = 0; count < Number(rewrites); count += 1) await rewrite(log);
  print('rewritten');
} catch (error) {
  print(`failed ${String(error)}`);
}
isRewriting = false;
if ((await writers).every(({ status }) => status === 'fulfilled')) print('writable');
await log.close();

async function write(stream: number): Promise<void> {
  for (let afterwards = 0; afterwards < 3; afterwards += isRewriting ? 0 : 1) {
    const { position, version } = await appendPost(log, stream, 'kept');
    print(`ack ${position.commit} ${streamOf(stream)} ${version}`);
  }
}
