import type { SizedCommit } from '../batches.ts';
import { damaged, withRemedy } from './damage.ts';
import { assertSound, decodeStored } from './format.ts';
import type { CommitStore } from './store.ts';

/** @throws {LogCorrupt} */
export function readStored(store: CommitStore, commit: number): SizedCommit {
  const bytes = storedBytes(store, commit);
  return { recorded: withRemedy(store.path, () => decodeStored(commit, bytes, store.eventTypes)), bytes: bytes.length };
}

/** @throws {LogCorrupt} */
export function readSoundBytes(store: CommitStore, commit: number): Uint8Array {
  const bytes = storedBytes(store, commit);
  withRemedy(store.path, () => assertSound(commit, bytes));
  return bytes;
}

function storedBytes(store: CommitStore, commit: number): Uint8Array {
  const bytes = store.commit(commit);
  if (bytes === undefined) throw damaged(store.path, `commit ${commit} is missing from the log`, { commit });
  return bytes;
}
