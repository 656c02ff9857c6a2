import { isRecord } from '../../../platform/json.ts';
import type { Poll } from '../../model/poll.ts';
import { toPollResults } from './results.ts';
import type { Tally } from './queries.ts';

// A poll in archives: a `Question` of ActivityPub.

export function questionOf(poll: Poll, tally: Tally): object {
  const { options, multiple, endsAt, ended, voterCount } = toPollResults(poll, tally);
  const endTime = new Date(endsAt).toISOString();
  const notes = options.map(({ text, voteCount }) => ({
    type: 'Note',
    name: text,
    replies: { type: 'Collection', totalItems: voteCount },
  }));
  return { type: 'Question', [multiple ? 'anyOf' : 'oneOf']: notes, endTime, ...(ended && { closed: endTime }), votersCount: voterCount };
}

/** Undefined if there is no poll. The result may exceed the limits of `isFitPoll`. A poll without an end time ends when it was `written`. */
export function pollOfQuestion(
  { oneOf, anyOf, endTime, closed, votersCount }: Readonly<Record<string, unknown>>,
  written: number,
): Poll | undefined {
  const [single, several] = [[oneOf].flat().filter(isRecord), [anyOf].flat().filter(isRecord)];
  const notes = several.length > 0 ? several : single;
  const votes = notes.map(({ replies }) => (isRecord(replies) ? Number(replies['totalItems'] ?? 0) : 0));
  if (notes.length === 0) return undefined;
  const voters = Number(votersCount ?? votes.reduce((sum, count) => sum + count, 0));
  const hidesTotals = notes.some(({ replies }) => isRecord(replies) && replies['totalItems'] === null);
  return {
    options: notes.map(({ name }) => (typeof name === 'string' ? name.trim() : '')),
    endsAt: Date.parse(String(endTime ?? closed)) || written,
    ...(several.length > 0 && { multiple: true }),
    ...(hidesTotals ? { hidesTotals } : { imported: { votes, voters } }),
  };
}
