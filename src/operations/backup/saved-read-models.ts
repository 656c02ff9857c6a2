import { join } from 'node:path';
import type { EventLog } from '../../events/event-log.ts';
import type { LogId } from '../../events/ids.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Projection, ProjectionName } from '../../projections/projection.ts';
import {
  headerFile,
  listSnapshots,
  readHeader,
  readHeaderOfLog,
  removeSnapshot,
  rowsFile,
  snapshotFolder,
  writeHeader,
  type SnapshotHeader,
} from '../../projections/snapshot/format.ts';
import { estimateSnapshotBytes, saveSnapshot, type ReadModelDefinition, type SavePorts } from '../../projections/snapshot/save.ts';
import { megabytes } from '../../text/megabytes.ts';
import { findFileProblem, type Manifest } from './manifest.ts';
import { packingFactor } from './require-space.ts';
import type { Damage } from '../../platform/damage.ts';
import { damageOf } from '../../network/instance/damage/damage.ts';
import { locateDamage } from '../../network/instance/damage/record.ts';

// Snapshots of the read models save time, and tell the repair of a damaged log what it has lost. A problem with one never stops a backup or
// a restore. A restore leaves them in the data directory, and the first start loads them.

export interface SkippedSnapshot {
  readonly name: ProjectionName;
  readonly reason: string;
}

export const snapshotEntries = (name: ProjectionName): string[] =>
  [headerFile(name), rowsFile(name)].map((file) => `${snapshotFolder}/${file}`);

const entryPattern = new RegExp(String.raw`^${snapshotFolder}/[\w-]+\.(?:json|copy)$`);
export const isSnapshotEntry = (entry: string): boolean => entryPattern.test(entry);

interface BackupPorts extends SavePorts {
  /** The disk space that the rest of the backup does not need. */
  readonly spareBytes: number;
  /** Waits for a file to be written, and may sync it meanwhile. */
  readonly write: (path: string, writing: Promise<void>) => Promise<void>;
}

export interface SavedReadModels {
  readonly saved: ProjectionName[];
  readonly skipped: SkippedSnapshot[];
  readonly damage: Damage[];
}

/** Call this before copying the log, so that the copy includes every checkpoint. */
export async function saveReadModels(
  staging: string,
  projections: readonly ReadModelDefinition[],
  ports: BackupPorts,
): Promise<SavedReadModels> {
  const folder = join(staging, snapshotFolder);
  const saved: ProjectionName[] = [];
  const skipped: SkippedSnapshot[] = [];
  const damage: Damage[] = [];
  let { spareBytes } = ports;

  async function save(projection: ReadModelDefinition): Promise<void> {
    const bytes = packingFactor * (await estimateSnapshotBytes(ports.database, projection));
    if (bytes > spareBytes) throw new Error(`it needs about ${megabytes(bytes)}, but the disk has only ${megabytes(spareBytes)} to spare`);
    if (await saveSnapshot(folder, projection, ports)) spareBytes -= bytes;
  }

  for (const projection of projections) {
    const { name } = projection;
    try {
      await ports.write(join(folder, rowsFile(name)), save(projection));
      if ((await listSnapshots(folder)).includes(name)) saved.push(name);
    } catch (cause) {
      ports.signal.throwIfAborted();
      const found = damageOf(cause);
      if (found) damage.push(await locateDamage(ports.database, found));
      await removeSnapshot(folder, name);
      skipped.push({ name, reason: (cause as Error).message });
    }
  }
  return { saved, skipped, damage };
}

export interface CheckedSnapshots {
  readonly usable: ReadonlyMap<ProjectionName, SnapshotHeader>;
  readonly skipped: readonly SkippedSnapshot[];
}

/**
 * Removes the unpacked snapshots that are damaged or foreign. The manifest has the checksums of both the log file and the snapshots, which
 * ties them to one edition of the log. Only the first start can check the table definitions, because they depend on its extension.
 */
export async function checkReadModels(
  unpacked: string,
  manifest: Manifest,
  log: EventLog,
  isLogDamaged: boolean,
): Promise<CheckedSnapshots> {
  const folder = join(unpacked, snapshotFolder);
  const listed = [manifest.readModels ?? []].flat().filter((name) => snapshotEntries(name).every(isSnapshotEntry));
  const usable = new Map<ProjectionName, SnapshotHeader>();
  const skipped: SkippedSnapshot[] = [];
  for (const name of new Set([...listed, ...(await listSnapshots(folder))])) {
    try {
      if (!listed.includes(name)) throw new Error('it is not in the manifest');
      const problem = await findFileProblem(unpacked, manifest, snapshotEntries(name));
      if (problem !== undefined) throw new Error(problem);
      usable.set(name, await (isLogDamaged ? readHeaderOfLog(folder, name, log.id) : readHeader(folder, name, log)));
    } catch (cause) {
      await removeSnapshot(folder, name);
      skipped.push({ name, reason: (cause as Error).message });
    }
  }
  return { usable, skipped };
}

export async function discardReadModels(
  unpacked: string,
  { usable, skipped }: CheckedSnapshots,
  reason: string,
): Promise<CheckedSnapshots> {
  for (const name of usable.keys()) await removeSnapshot(join(unpacked, snapshotFolder), name);
  return { usable: new Map(), skipped: [...skipped, ...[...usable.keys()].map((name) => ({ name, reason }))] };
}

/** Gives the snapshots the new id of the restored log. Their rows do not contain the id. */
export async function assignReadModels(unpacked: string, { usable }: CheckedSnapshots, logId: LogId): Promise<void> {
  for (const [name, header] of usable) {
    await writeHeader(join(unpacked, snapshotFolder), name, { ...header, logId });
    for (const entry of [...snapshotEntries(name), snapshotFolder]) await syncPath(join(unpacked, entry));
  }
}

/** Removes the snapshots that no runner will load, such as that of an extension that is no longer configured. */
export async function removeUnusedSnapshots(folder: string, projections: readonly Projection[], logger: Logger): Promise<void> {
  for (const name of await listSnapshots(folder)) {
    if (projections.some((projection) => projection.name === name)) continue;
    await removeSnapshot(folder, name);
    logger.warn({ projection: name }, 'ignored the snapshot of a read model that this node does not have');
  }
}
