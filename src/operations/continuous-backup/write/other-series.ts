import { nameOfStore } from '../../../config/addresses/media-store.ts';
import { unlessDamaged } from '../../../network/instance/damage/damage.ts';
import { formatMinute } from '../../../text/minute.ts';
import { isInLog } from '../format/names.ts';
import { listSeries, readRecord, recordName, summarize, type Series, type SeriesSummary } from '../format/series.ts';
import { temporaryFolder } from '../store/backup-store.ts';
import { isOfSite, type Claim } from './claim.ts';
import { isExpired } from './expire.ts';
import type { Pass } from './pass.ts';
import type { ContinuousSource } from './source.ts';

// After a restore, the lost server's series would keep erased content forever. Its successor therefore deletes it, but only if it has been
// silent for the whole retention period, and has no commit that the successor's own backup lacks.

export interface OtherSeries {
  readonly superseded: readonly SeriesSummary[];
  /** Names the silent series that only the operator may delete. */
  readonly notes: readonly string[];
}

/** Looks at the other series of this site. The server's own backup reaches commit number `copied`. */
export async function reviewOtherSeries(source: ContinuousSource, claim: Claim, copied: number, pass: Pass): Promise<OtherSeries> {
  const [superseded, notes]: [SeriesSummary[], string[]] = [[], []];
  async function review(series: Series): Promise<void> {
    if (series.name === claim.name || !(await isOfSite(series, source.log.namespace))) return;
    const record = await readRecord(series.store);
    const seenAt = Date.parse(record?.seenAt ?? '');
    const retentionMs = Math.max(source.retentionMs, record?.retentionMs ?? 0);
    if (seenAt > source.clock.now() || !isExpired(seenAt, { ...source, retentionMs })) return;
    const summary = await summarize(series);
    const { end } = summary;
    if (end === undefined || (end.commit <= copied && (await unlessDamaged(isInLog(source.log, end), false)))) superseded.push(summary);
    else
      notes.push(
        `${nameOfStore(series.address)} is the backup of another copy of this site, last active at ${formatMinute(seenAt)} UTC. ` +
          'It has commits that this server lacks, so it never expires, and erasure does not reach it: delete it once you no longer need it',
      );
  }
  const all = await pass.attempt('list the folders of other servers', () => listSeries(source.location, claim.options));
  await pass.each('read the folder', all ?? [], ({ name }) => name, review);
  return { superseded, notes };
}

/** The record goes last, so that an interrupted deletion is repeated. */
export async function deleteSeries({ name, store }: Series, pass: Pass): Promise<void> {
  let isEmpty = true;
  // Within a full backup, the index sorts first.
  for (const folder of ['full/', 'commits/', 'state/', 'media/', temporaryFolder]) {
    const files = (await Array.fromAsync(store.list(folder))).toSorted();
    if (
      !(await pass.each(
        'delete the expired file',
        files,
        (file) => `${name}/${file}`,
        (file) => store.delete(file),
      ))
    )
      isEmpty = false;
  }
  if (!isEmpty) return;
  await store.eraseOldVersions?.();
  await store.delete(recordName);
}
