import type { Tally } from './queries.ts';
import { endlessPollTime, type Poll } from '../../model/values/poll.ts';

export const isChosen = (choices: number | null, option: number): boolean => (((choices ?? 0) >> option) & 1) === 1;

export interface PollResults {
  /** `voteCount` is null while the totals are hidden. */
  readonly options: readonly { readonly text: string; readonly voteCount: number | null }[];
  readonly multiple: boolean;
  readonly changeable: boolean;
  readonly endsAt: number;
  readonly endless: boolean;
  readonly ended: boolean;
  readonly voterCount: number;
  readonly changedAfterVoting: boolean;
  readonly viewerChoices: readonly number[];
}

export function toPollResults(
  { options, endsAt, multiple, changeable, hidesTotals, imported }: Poll,
  { ended, closedAt, voterCount, voteCounts, own, hasEarlierVotes }: Tally,
): PollResults {
  return {
    options: options.map((text, index) => ({
      text,
      voteCount: hidesTotals && !ended ? null : (voteCounts[index] ?? 0) + (imported?.votes[index] ?? 0),
    })),
    multiple: multiple ?? false,
    changeable: changeable ?? false,
    endsAt: closedAt ?? endsAt,
    endless: endsAt === endlessPollTime,
    ended,
    voterCount: voterCount + (imported?.voters ?? 0),
    // Imported votes precede every edit.
    changedAfterVoting: hasEarlierVotes !== null && (hasEarlierVotes || Boolean(imported?.voters)),
    viewerChoices: [...options.keys()].filter((index) => isChosen(own, index)),
  };
}
