import type { Poll } from '../../model/poll.ts';
import type { Tally } from './queries.ts';

export const isChosen = (choices: number | null, option: number): boolean => (((choices ?? 0) >> option) & 1) === 1;

export interface PollResults {
  /** `voteCount` is null while the totals are hidden. */
  readonly options: readonly { readonly text: string; readonly voteCount: number | null }[];
  readonly multiple: boolean;
  readonly endsAt: number;
  readonly ended: boolean;
  readonly voterCount: number;
  readonly changedAfterVoting: boolean;
  readonly viewerChoices: readonly number[];
}

export function toPollResults(
  { options, endsAt, multiple, hidesTotals, imported }: Poll,
  { ended, ballots, own, hasEarlierVotes }: Tally,
): PollResults {
  const countVotes = (matches: (choices: number) => boolean, importedCount = 0) =>
    (ballots ?? []).reduce((sum, ballot) => sum + (matches(ballot.choices) ? ballot.count : 0), importedCount);
  return {
    options: options.map((text, index) => ({
      text,
      voteCount: hidesTotals && !ended ? null : countVotes((choices) => isChosen(choices, index), imported?.votes[index]),
    })),
    multiple: multiple ?? false,
    endsAt,
    ended,
    voterCount: countVotes(() => true, imported?.voters),
    // Imported votes precede every edit.
    changedAfterVoting: hasEarlierVotes !== null && (hasEarlierVotes || Boolean(imported?.voters)),
    viewerChoices: [...options.keys()].filter((index) => isChosen(own, index)),
  };
}
