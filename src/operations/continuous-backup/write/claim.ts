import { limits } from '../../../config/limits.ts';
import { unlessDamaged } from '../../../network/instance/damage/damage.ts';
import { isInLog, markAt, type Mark } from '../format/names.ts';
import {
  describeEnd,
  isSeriesOfLog,
  laterOf,
  listSeries,
  newSeriesName,
  openSeries,
  putRecord,
  readRecord,
  summarize,
  type Series,
  type SeriesSummary,
} from '../format/series.ts';
import { deleteAll, temporaryFolder } from '../store/backup-store.ts';
import { prepareFolder } from './prepare-folder.ts';
import type { StoreOptions } from '../store/open-store.ts';
import type { ContinuousSource } from './source.ts';

// A server continues a series only if its own log contains the series' last commit, and otherwise begins a new one. It keeps no local
// record of that choice, because a copy of its disk would have the same record.

/** A series that this process writes. */
export interface Claim extends Series {
  readonly options: StoreOptions;
  /** The commit after which to continue. */
  readonly start: Mark;
  readonly sharesDisk: boolean;
  /**
   * Call this before you change the series.
   * @throws {ClaimLost}
   */
  confirm(): Promise<void>;
  /** Shows other servers that this one is alive. */
  renew(): Promise<void>;
}

/** Another process has taken the series over, or someone has deleted it. The server must claim a series again. */
export class ClaimLost extends Error {
  override readonly name = 'ClaimLost';
}

export async function claimSeries(source: ContinuousSource, signal: AbortSignal): Promise<Claim> {
  const { log, location, server, retentionMs, clock, random } = source;
  const sharesDisk = 'folder' in location && (await prepareFolder(location.folder, source, signal));
  const options = { clock, signal, retriesItself: true, reservedBytes: sharesDisk ? limits.backupFreeBytesMin : 0 };
  const { own, contained } = await findContainedSeries(source, options);
  const tail = await log.tail();
  if (tail === undefined) throw new Error('the event log is still empty');
  const start = laterOf(own?.lastCopied, own?.fullBackups.at(-1)?.mark) ?? (await markAt(log, tail.position.commit))!;

  const series = openSeries(location, own?.name ?? newSeriesName(clock.now(), log.id, random), options);
  const writer = Buffer.from(random.bytes(8)).toString('hex');
  const continues = own?.record?.continues ?? contained.map(describeEnd);
  /** The token that the record still has if it could not be replaced. */
  let inherited = own?.record?.writer;
  async function write(): Promise<void> {
    const seenAt = new Date(clock.now()).toISOString();
    await putRecord(series.store, { namespace: log.namespace, server, writer, seenAt, retentionMs, continues });
    inherited = undefined;
  }
  async function confirm(): Promise<void> {
    const accepted = [writer, inherited];
    const record = await readRecord(series.store);
    if (!record || !accepted.includes(record.writer)) throw new ClaimLost('its files were deleted, or another server has written to them');
  }
  await deleteAll(series.store, temporaryFolder);
  // A full destination gets room only when the upkeep deletes expired files. The upkeep then repeats this write, and reports its failure.
  await write().catch((error: unknown) => inherited ?? Promise.reject(error));
  return { ...series, options, start, sharesDisk, confirm, renew: () => confirm().then(write) };
}

/** Looks for series whose whole history is in the log. Stops at the first one that this log has written. */
export async function findContainedSeries({ log, location }: ContinuousSource, options: StoreOptions) {
  const contained: SeriesSummary[] = [];
  for (const series of await listSeries(location, options)) {
    const isOfLog = isSeriesOfLog(series.name, log.id);
    if (!isOfLog && !(await isOfSite(series, log.namespace))) continue;
    const summary = await (isOfLog ? summarize(series) : summarize(series).catch(() => undefined));
    // Damage to a commit that is already copied must not hold up the later ones.
    if (!summary || (summary.end && !(await unlessDamaged(isInLog(log, summary.end), isOfLog)))) continue;
    if (isOfLog) return { own: summary, contained };
    contained.push(summary);
  }
  return { own: undefined, contained };
}

/** Another site's series may be unreadable for us, or have a newer format. */
export async function isOfSite({ store }: Series, namespace: string): Promise<boolean> {
  return (await readRecord(store).catch(() => undefined))?.namespace === namespace;
}
