import type { ErasurePreview } from '../../operations/erase/preview.ts';
import type { ErasureReport } from '../../operations/erase/run.ts';
import type { ErasureSummary, NamedHold } from '../../operations/erase/summary.ts';
import type { ErasureStatus } from '../../node/findings/erasure-status.ts';
import { counted } from '../../text/counted.ts';
import { formatPeriod } from '../../text/period.ts';
import { section } from '../terminal/arguments.ts';
import { duration } from '../terminal/progress.ts';
import { isChannelId } from '../../network/model/values/channel.ts';

const minuteOf = (iso: string): string => `${iso.slice(0, 16).replace('T', ' ')} UTC`;

const countEvents = ({ events }: ErasureSummary): string =>
  counted(
    Object.values(events).reduce((sum, count) => sum + count, 0),
    'event',
  );

const earlierCopies =
  'Earlier backups and copies. Make a new backup, and delete the old ones. A continuous backup does both by itself, but delete its folders from before a restore or a recovery.';

export function describeErasure(report: ErasureReport): string[] {
  const { images, seconds, pausedMs, remains } = report;
  return [
    `Erased the content of ${countEvents(report)} and ${counted(images, 'image')} in ${duration(seconds)}. Writes paused for ${Math.ceil(pausedMs)} ms.`,
    ...describeDetails(report),
    '',
    'Not erased:',
    ...[earlierCopies, ...remains].map((sentence) => `  ${sentence}`),
  ];
}

export function describePreview(preview: ErasurePreview): string[] {
  return [
    `Dry run: the content of ${countEvents(preview)} would be erased. Nothing was changed.`,
    ...(preview.hasUnfinishedRun
      ? ['The last erasure has not finished, so images and database files may hold more. The next run completes it.']
      : []),
    ...describeDetails(preview),
    ...(preview.obstacle === null ? [] : ['', `An erasure cannot start now: ${preview.obstacle}`]),
  ];
}

function describeDetails({ graceSeconds, deletedBy, events, holds, removedPosts }: ErasureSummary): string[] {
  const { kept } = removedPosts;
  const counts = Object.entries(events).toSorted(([, a], [, b]) => b - a);
  return [
    ...(graceSeconds > 0
      ? [`Content that was deleted after ${minuteOf(deletedBy)} is in its grace period. To include it, use --grace 0.`]
      : []),
    ...(kept > 0 ? [`${counted(kept, 'removed post')} can still be restored. To erase one, first run "starling post delete URL".`] : []),
    ...(counts.length > 0
      ? section(
          'Events',
          counts.map(([type, count]) => [type, count.toLocaleString('en-US')]),
        )
      : []),
    ...(holds.length > 0 ? ['', 'Kept for moderation:', ...holds.map((hold) => `  ${describeHold(hold)}`)] : []),
  ];
}

export function describeHold({ kind, id, handle, userId, postId, until }: NamedHold): string {
  const owner = handle === null ? `${isChannelId(userId) ? 'channel' : 'user'} ${userId}` : `@${handle}`;
  const reason = {
    'open-report': `report ${id} is open`,
    'open-appeal': `the appeal against decision ${id} is open`,
    'appeal-period': `decision ${id} can be appealed${until === undefined ? '' : ` until ${minuteOf(until)}`}`,
  }[kind];
  return `${owner}, ${postId === undefined ? 'profile' : `post or message ${postId}`}: ${reason}`;
}

export function describeSchedule({ intervalSeconds, graceSeconds, nextRunAt }: ErasureStatus): string {
  if (intervalSeconds === null || nextRunAt === null)
    return 'none, so deleted content stays on disk. To erase it weekly, run "starling erase --every 7d"';
  const grace = graceSeconds === 0 ? 'no grace period' : `a grace period of ${formatPeriod(graceSeconds * 1000)}`;
  return `every ${formatPeriod(intervalSeconds * 1000).replace(/^1 /, '')} with ${grace}, next at ${minuteOf(nextRunAt)}`;
}

/** The section of `starling status`. */
export function describeErasureStatus(status: ErasureStatus | null | undefined): string[] {
  if (!status) return [];
  const { lastRun, runningSince } = status;
  const rows: [string, string][] = [['schedule', describeSchedule(status)]];
  if (lastRun) {
    const holds = lastRun.holds > 0 ? `, except for ${counted(lastRun.holds, 'moderation hold')}` : '';
    rows.push(['last run', `${duration(lastRun.ageSeconds)} ago; covers deletions up to ${minuteOf(lastRun.deletedBy)}${holds}`]);
  }
  if (runningSince) rows.push(['running', `since ${minuteOf(runningSince)}`]);
  return section('Erasure', rows);
}
