import type { BackupStore } from '../store/backup-store.ts';
import { listSnapshots, type Snapshot } from './names.ts';

/** The file is a backup's `sessions.ndjson`, compressed with gzip. */
export const stateName = ({ id }: Snapshot): string => `state/${id}.gz`;

/** Newest first. */
export const listStateCopies = (store: BackupStore): Promise<Snapshot[]> => listSnapshots(store, 'state', '.gz');

/** The newest copy may refer to commits that never reach the backup. */
export const stateCopiesKept = 2;
