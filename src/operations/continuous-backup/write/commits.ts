import { limits } from '../../../config/limits.ts';
import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import { imagesInEvent } from '../../../network/instance/media/images-in-event.ts';
import { readCommits } from '../../log-copy/read-commits.ts';
import { putLines } from '../format/gzip.ts';
import { isInLog, markOf, type Mark } from '../format/names.ts';
import { formatCommit, segmentName } from '../format/segments.ts';
import { ClaimLost, type Claim } from './claim.ts';
import { unlessDamaged } from '../../../network/instance/damage/damage.ts';

/** Copies new commits. The log itself is the queue, so an outage of the destination costs neither memory nor disk space. */
export interface CommitCopier {
  copied(): Mark;
  /** Copies everything up to the current end of the log. */
  run(signal: AbortSignal): Promise<void>;
}

export function createCommitCopier(log: EventLog, claim: Claim, onImage: (id: string) => void): CommitCopier {
  let copied = claim.start;

  async function copySegment(end: number, signal: AbortSignal): Promise<void> {
    await claim.confirm();
    const lines: string[] = [];
    const images: string[] = [];
    let [last, bytes] = [undefined as RecordedCommit | undefined, 0];
    for await (const batch of readCommits(log, { logId: log.id, commit: copied.commit, index: 0 }, end, signal)) {
      for (last of batch) {
        const line = formatCommit(last);
        lines.push(line);
        bytes += line.length;
        for (const event of last.events) for (const { id } of imagesInEvent(event)) images.push(id);
      }
      if (bytes >= limits.backupSegmentBytesMax) break;
    }
    const segment = { after: copied, last: markOf(last!) };
    await putLines(claim.store, segmentName(segment), lines);
    for (const id of images) onImage(id);
    copied = segment.last;
  }

  return {
    copied: () => copied,
    async run(signal) {
      const end = (await log.tail())?.position.commit ?? 0;
      if (end === copied.commit) return;
      // The servers of an external log can lose commits while this process runs.
      // Damage to a commit that is already copied must not hold up the later ones.
      if (!(await unlessDamaged(isInLog(log, copied), true))) throw new ClaimLost('the event log has lost commits that the backup has');
      const isBehind = () => copied.commit < end;
      while (isBehind()) await copySegment(end, signal);
    },
  };
}
