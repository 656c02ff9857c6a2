import { isRecord } from '../../../platform/json.ts';
import type { Poll } from '../../model/values/poll.ts';
import { toPollResults } from './results.ts';
import type { Tally } from './queries.ts';

// Converts polls to and from the ActivityPub `Question` objects that archives contain.

export function toQuestion(poll: Poll, tally: Tally): object {
  const { options, multiple, endsAt, ended, voterCount } = toPollResults(poll, tally);
  const endTime = new Date(endsAt).toISOString();
  const notes = options.map(({ text, voteCount }) => ({
    type: 'Note',
    name: text,
    replies: { type: 'Collection', totalItems: voteCount },
  }));
  return { type: 'Question', [multiple ? 'anyOf' : 'oneOf']: notes, endTime, ...(ended && { closed: endTime }), votersCount: voterCount };
}

/** Returns undefined if there is no poll. The result may fail `isValidPoll`. A poll without an end time ends at `createdAt`. */
export function parseQuestion(
  { oneOf, anyOf, endTime, closed, votersCount }: Readonly<Record<string, unknown>>,
  createdAt: number,
): Poll | undefined {
  const [single, multiple] = [[oneOf].flat().filter(isRecord), [anyOf].flat().filter(isRecord)];
  const notes = multiple.length > 0 ? multiple : single;
  const votes = notes.map(({ replies }) => (isRecord(replies) ? Number(replies['totalItems'] ?? 0) : 0));
  if (notes.length === 0) return undefined;
  const voters = Number(votersCount ?? votes.reduce((sum, count) => sum + count, 0));
  const hidesTotals = notes.some(({ replies }) => isRecord(replies) && replies['totalItems'] === null);
  return {
    options: notes.map(({ name }) => (typeof name === 'string' ? name.trim() : '')),
    endsAt: Date.parse(String(endTime ?? closed)) || createdAt,
    ...(multiple.length > 0 && { multiple: true }),
    ...(hidesTotals ? { hidesTotals } : { imported: { votes, voters } }),
  };
}
