import { join } from 'node:path';
import { open, openAsClass } from 'lmdb';

// Prints its process id, and opens a log that another process writes as Starling 0.5.0 does: through LMDB, while it holds the mutex.
const [directory = ''] = process.argv.slice(2);
console.log(process.pid);
const options = { noSubdir: true, overlappingSync: false };
const mutex = open({ ...options, path: join(directory, 'mutex.mdb') });
mutex.transactionSync(() => openAsClass({ ...options, path: join(directory, 'log.mdb'), readOnly: true }));
await mutex.close();
