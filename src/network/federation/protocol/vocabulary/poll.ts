import { limits } from '../../../../config/limits.ts';
import { endlessPollTime, type Poll } from '../../../model/values/poll.ts';
import { documentOf, documentsOf, type Document } from '../document.ts';
import { readOptionName } from './poll-options.ts';
import { cleanText, readTime } from './text.ts';

export interface RemotePoll {
  readonly poll: Poll;
  readonly votes: readonly number[];
  readonly voters: number;
  readonly isClosed: boolean;
}

const optionLengthMax = 300;
const countMax = 1e9;

const readCount = (value: unknown): number => (Number.isInteger(value) ? Math.min(Math.max(value as number, 0), countMax) : 0);

/** A vote must repeat the option exactly, so the spaces around it stay. */
function cleanOption(name: unknown): string {
  const clean = cleanText(name, optionLengthMax);
  return typeof name === 'string' && name.length <= optionLengthMax && name.trim() === clean ? name : clean;
}

export function readPoll(document: Document, now: number): RemotePoll | undefined {
  const multiple = documentsOf(document['anyOf']);
  const options = multiple.length > 0 ? multiple : documentsOf(document['oneOf']);
  if (options.length === 0 || options.length > limits.remotePollOptionsMax) return undefined;
  const votes = options.map(({ replies }) => readCount(documentOf(replies)?.['totalItems']));
  // Pleroma puts the future end into `closed`.
  const closedAt = document['closed'] === true ? now : readTime(document['closed']);
  return {
    poll: {
      options: options.map(({ name, content }) => cleanOption(readOptionName(name ?? content, document['id']))),
      endsAt: Math.min(readTime(document['endTime']) ?? endlessPollTime, closedAt ?? endlessPollTime),
      ...(multiple.length > 0 && { multiple: true }),
    },
    votes,
    voters: readCount(document['votersCount']) || readCount(votes.reduce((sum, count) => sum + count)),
    isClosed: closedAt !== undefined && closedAt <= now,
  };
}
