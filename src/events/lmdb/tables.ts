import type { RootDatabase } from 'lmdb';
import type { StreamName } from '../ids.ts';
import { serializeDescriptor, type LogDescriptor } from '../log-descriptor.ts';
import { withChecksum } from './about.ts';
import type { IndexCheckpoint } from './index-checkpoint.ts';

export type WritableTables = ReturnType<typeof openTables>;

/** Opens the tables for writing, and creates those that are missing. Never read through them: see `pages/log-file.ts`. */
export function openTables(env: RootDatabase) {
  const about = env.openDB<unknown, string>('about', { encoding: 'json' });
  return {
    env,
    commits: env.openDB<Uint8Array, Uint8Array>('commits', { encoding: 'binary', keyEncoding: 'binary' }),
    heads: env.openDB<Uint8Array, StreamName>('heads', { encoding: 'binary' }),
    putDescriptor: (descriptor: LogDescriptor) => about.put('log', withChecksum(serializeDescriptor(descriptor))),
    /** Call this inside a batch. */
    putCheckpoint: (checkpoint: IndexCheckpoint) => void about.put('index', withChecksum(checkpoint)),
  };
}
