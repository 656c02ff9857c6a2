import { isRecord } from '../../json.ts';
import { isFitPoll } from './poll.ts';
import type { Poll } from './poll.ts';
import { resultOf } from './queries.ts';
import type { Tally } from './queries.ts';

// A poll in archives: a `Question` of ActivityPub.

export function questionOf(poll: Poll, tally: Tally): object {
  const { options, multiple, endsAt, ended, voterCount } = resultOf(poll, tally);
  const endTime = new Date(endsAt).toISOString();
  const notes = options.map(({ text, voteCount }) => ({
    type: 'Note',
    name: text,
    replies: { type: 'Collection', totalItems: voteCount },
  }));
  return { type: 'Question', [multiple ? 'anyOf' : 'oneOf']: notes, endTime, ...(ended && { closed: endTime }), votersCount: voterCount };
}

/** Undefined for what is none, or could not be one here. `written`: when; one without an end has ended then. */
export function pollOfQuestion(
  { oneOf, anyOf, endTime, closed, votersCount }: Readonly<Record<string, unknown>>,
  written: number,
): Poll | undefined {
  const [single, several] = [[oneOf].flat().filter(isRecord), [anyOf].flat().filter(isRecord)];
  const notes = several.length > 0 ? several : single;
  const votes = notes.map(({ replies }) => (isRecord(replies) ? Number(replies['totalItems'] ?? 0) : 0));
  const poll: Poll = {
    options: notes.map(({ name }) => (typeof name === 'string' ? name.trim() : '')),
    endsAt: Date.parse(String(endTime ?? closed)) || written,
    ...(several.length > 0 && { multiple: true }),
    imported: { votes, voters: Number(votersCount ?? votes.reduce((sum, count) => sum + count, 0)) },
  };
  return isFitPoll(poll) ? poll : undefined;
}
