import type { BackupProgress } from '../../../network/instance/continuous-backup/table.ts';
import { lastCompletion } from '../../../network/instance/erasure/state.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { findContainedSeries } from './claim.ts';
import { explain } from './explain.ts';
import type { ContinuousSource } from './source.ts';
import { openWriter } from './writer.ts';

interface Outcome {
  readonly progress: Partial<BackupProgress>;
  /** `lacks` is undefined if even the commits are missing. */
  readonly failure?: { readonly lacks: string | undefined; readonly reason: string };
}

/**
 * Brings the series of a stopped server up to date. It never begins a series: if there is none to continue, the location is unavailable,
 * or this log is an older copy of the one that wrote it.
 */
export async function writeOnce(
  source: ContinuousSource,
  { lacksSiteKey }: { readonly lacksSiteKey: boolean },
  { signal, report }: OperationContext,
): Promise<Outcome> {
  const { log, clock } = source;
  let progress: Partial<BackupProgress> = {};
  let lacks: string | undefined;
  report({ phase: 'updating the continuous backup', done: 0, total: 0, unit: 'commits' });
  try {
    const { own } = await findContainedSeries(source, { clock, signal, retriesItself: true });
    if (!own?.record) throw new Error('the location is unavailable, or has no backup that this event log continues');
    const { server, retentionMs } = own.record;
    const { commits, state, media, upkeep } = await openWriter({ ...source, server, retentionMs }, signal);
    await commits.run(signal);
    if (own.fullBackups.length > 0) [progress, lacks] = [{ copiedCommit: commits.copied().commit }, 'the latest state tables or media'];
    await state.run(signal);
    await media.run(signal);

    // The daily full backup can take long, and is left to the server.
    const erasedAt = (await lastCompletion.read(log)).value?.commit ?? 0;
    const [problem] = media.problems();
    if (own.fullBackups.some(({ mark }) => mark.commit >= erasedAt))
      return { progress, ...(problem && { failure: { lacks: 'some media', reason: `it ${problem}` } }) };
    lacks &&= 'a full backup without the erased content, although a restore repeats the erasure';
    if (lacksSiteKey) throw new Error('STARLING_SITE_KEY is not set');
    await upkeep.run(signal);
    return { progress: { copiedCommit: commits.copied().commit, fullBackupAt: upkeep.fullBackup()!.time } };
  } catch (error) {
    return { progress, failure: { lacks, reason: signal.aborted ? 'the command was interrupted' : explain(error) } };
  }
}
