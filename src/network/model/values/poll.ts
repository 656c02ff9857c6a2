import { isStorable } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';

/** A poll, as stored in commands, events and rows. An edit can reword its options and change its end time. */
export interface Poll {
  readonly options: readonly string[];
  /** Milliseconds since the epoch. */
  readonly endsAt: number;
  /** The duration that the author chose. Absent for imported polls. */
  readonly seconds?: number;
  readonly multiple?: true;
  readonly hidesTotals?: true;
  /** Local voters can change their votes until the poll ends. */
  readonly changeable?: true;
  /** The votes that the poll received on the network it was imported from. */
  readonly imported?: { readonly votes: readonly number[]; readonly voters: number };
}

export const pollSecondsMin = 60;
export const pollSecondsMax = 31 * 86_400;

const optionLengthMax = 1_000;
const importedVotesMax = 1e9;

/** Only commands are checked against limits, so that stored events stay readable when a limit changes. */
export function isValidPoll({ options, imported }: Pick<Poll, 'options' | 'imported'>): boolean {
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

/** Omits `endsAt`, which differs between retries of the same command. */
export const pollFingerprintFields = ({ options, seconds = 0, multiple, hidesTotals, changeable }: Poll) => [
  options,
  seconds,
  !multiple,
  !hidesTotals,
  ...(changeable ? [changeable] : []),
];

/** The `endsAt` of a remote poll that has no end. */
export const endlessPollTime = Date.UTC(9999, 0, 1);
