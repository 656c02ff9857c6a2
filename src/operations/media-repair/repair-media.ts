import type { StoreAddress } from '../../config/addresses/media-store.ts';
import { openStorage, storeAt, type Storage } from '../../media/storage.ts';
import type { MediaKey } from '../../media/store/media-store.ts';
import { readFiles } from '../../media/store/read-files.ts';
import type { Damage } from '../../platform/damage.ts';
import { clearDamage, clearMediaDamage, reportDamage } from '../../network/instance/damage/record.ts';
import {
  compareFile,
  findExpectedFiles,
  imageIdOf,
  readExpectedFiles,
  setLost,
  type ExpectedFile,
} from '../../network/instance/media/expected-files.ts';
import { recreateNeededUploads } from '../../network/instance/media/sweeper.ts';
import type { Node } from '../../node/node.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { moveIntoStore } from '../backup/saved-images.ts';
import type { OperationContext } from '../runtime/context.ts';
import { listBackups } from './list-backups.ts';
import { fetchSoundCopies, type SoundCopy } from './sound-copies.ts';

export interface MediaRepair {
  readonly checked: number;
  readonly repaired: readonly MediaKey[];
  readonly givenUp: readonly MediaKey[];
  /** What is still damaged, without the files that were given up. */
  readonly remaining: readonly Damage[];
  /** The parts of the backup that are out of reach, and may have a remaining file. Such a file is not given up. */
  readonly unread: readonly string[];
}

interface Ports extends Pick<Node, 'clock' | 'log'> {
  readonly database: Database;
  readonly media: StoreAddress;
}

interface Request {
  readonly from: StoreAddress | undefined;
  readonly giveUp: boolean;
  /** The operator accepts the loss of whatever is out of reach. */
  readonly isBackupLost?: boolean;
}

type DamagedFiles = Map<MediaKey, ExpectedFile & { readonly damage: Damage }>;

/**
 * Checks every file that is in use, and replaces the damaged ones. The live uploads decide what is taken from the backup, so nothing that
 * was deleted or erased comes back.
 * @throws {OperationFailed}
 * @throws {MediaStoreUnavailable}
 */
export async function repairMedia(ports: Ports, { from, giveUp, isBackupLost }: Request, context: OperationContext): Promise<MediaRepair> {
  const { database, media, clock } = ports;
  const startedAt = clock.monotonicMs();
  const { backups, problem: ofLocation } = await listBackups(from, ports, { clock, signal: context.signal, retriesItself: true });
  await database.transaction({ noTimeout: true }, recreateNeededUploads);
  const { checked, damaged } = await findDamagedFiles(ports, context);
  const repaired: MediaKey[] = [];
  const unread = new Map<MediaKey, string>();
  const onUnread = (key: MediaKey, problem: string) => void unread.set(key, problem);
  if (ofLocation !== undefined) for (const key of damaged.keys()) onUnread(key, ofLocation);
  const remaining = () => [...damaged.values()].filter(({ isLost }) => !isLost);
  try {
    for (const backup of backups) {
      if (damaged.size === 0) break;
      const storage = await openStorage(media, clock, context);
      await storage.withFolder(async (folder) => {
        for await (const copy of fetchSoundCopies(backup, { wanted: [...damaged.values()], folder, operation: context, onUnread })) {
          if (await putBack(copy, storage, database)) repaired.push(copy.key);
          damaged.delete(copy.key);
        }
      });
    }
    const givenUp = giveUp ? remaining().flatMap(({ key }) => (unread.has(key) && !isBackupLost ? [] : key)) : [];
    for (const key of givenUp) {
      await setLost(database, key, true);
      damaged.delete(key);
    }
    const problems = new Set(remaining().flatMap(({ key }) => unread.get(key) ?? []));
    return { checked, repaired, givenUp, remaining: remaining().map(({ damage }) => damage), unread: [...problems] };
  } finally {
    await clearDamage(database, ['media'], clock.monotonicMs() - startedAt);
    await reportDamage(
      database,
      remaining().map(({ damage }) => damage),
    );
  }
}

async function findDamagedFiles({ database, media, clock }: Ports, { signal, report }: OperationContext) {
  const store = storeAt(media, clock, { signal });
  const damaged: DamagedFiles = new Map();
  let checked = 0;
  for await (const page of readExpectedFiles(database))
    for await (const { key, found } of readFiles(store, new Set([...page.keys()].map(imageIdOf)), signal)) {
      const file = page.get(key)!;
      const damage = compareFile(file, found);
      if (damage) damaged.set(key, { ...file, damage });
      else if (file.isLost) await setLost(database, key, false);
      report({ phase: 'checking the media', done: ++checked, total: 0, unit: 'files' });
    }
  return { checked, damaged };
}

/** Returns false if the image has been deleted since it was checked. */
async function putBack(copy: SoundCopy, storage: Storage, database: Database): Promise<boolean> {
  const isExpected = async () => (await findExpectedFiles(database, [copy.key])).has(copy.key);
  if (!(await isExpected())) return false;
  await moveIntoStore(copy, storage);
  // An erasure may have removed the upload during the write, and nothing would delete a file without a row.
  if (!(await isExpected())) return storage.store.delete(copy.key).then(() => false);
  await setLost(database, copy.key, false);
  await clearMediaDamage(database, [copy.key]);
  return true;
}
