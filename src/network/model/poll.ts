import { isStorable } from '../../actors/decider.ts';
import { limits } from '../../config/limits.ts';
import { hasMoreGraphemes, isVisible } from '../../text/visible-text.ts';

/** A poll as commands, events and rows have it. An edit can change the wording of its options and its end. */
export interface Poll {
  readonly options: readonly string[];
  /** Milliseconds since the epoch. */
  readonly endsAt: number;
  /** What its author asked for. An imported one has none. */
  readonly seconds?: number;
  readonly multiple?: true;
  readonly hidesTotals?: true;
  /** What it had got in the network that it was imported from. */
  readonly imported?: { readonly votes: readonly number[]; readonly voters: number };
}

export const pollSecondsMin = 60;
export const pollSecondsMax = 31 * 86_400;

const optionLengthMax = 1_000;
const importedVotesMax = 1e9;

/** Limits hold for commands alone: stored events stay readable when a limit changes. */
export function isFitPoll({ options, imported }: Pick<Poll, 'options' | 'imported'>): boolean {
  const isOption = (text: string) =>
    text.length <= optionLengthMax && isStorable(text) && isVisible(text) && !hasMoreGraphemes(text, limits.pollOptionGraphemesMax);
  const counts = imported ? [imported.voters, imported.votes].flat() : [];
  return (
    options.length >= 2 &&
    options.length <= limits.pollOptionsMax &&
    options.every(isOption) &&
    new Set(options).size === options.length &&
    counts.every((count) => Number.isInteger(count) && count >= 0 && count <= importedVotesMax)
  );
}

/** Without its end, which is a later one at each try. */
export const fingerprintFieldsOfPoll = ({ options, seconds = 0, multiple, hidesTotals }: Poll) => [
  options,
  seconds,
  !multiple,
  !hidesTotals,
];
