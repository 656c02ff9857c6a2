import DataLoader from 'dataloader';
import type { Clock } from '../../../platform/clock.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { findPost } from '../../model/lookups.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import type { PostId } from '../../model/post-id.ts';
import type { PostRow } from '../../model/rows.ts';
import { parseDuration, parseOptions } from './input.ts';
import type { Poll } from '../../model/poll.ts';
import { findTallies, resultOf } from './queries.ts';

export interface PollInput {
  readonly options: readonly string[];
  readonly seconds: number;
  readonly multiple?: boolean | null;
  readonly hidesTotals?: boolean | null;
}

interface VoteInput {
  readonly id: string;
  readonly choices: readonly number[];
  readonly commandId?: string | null;
}

export const polls = {
  Mutation: {
    async vote(_: unknown, { input }: { input: VoteInput }, context: Context) {
      viewerOf(context);
      const post = await findPost(input.id, context);
      if (!post?.poll) return refused(post ? 'no-poll' : 'post-not-found', 'input', 'id');
      const choices = parseChoices(input.choices, post.poll);
      const isLate = context.services.clock.now() >= post.poll.endsAt;
      const result = await sendCommand(context, { type: 'Vote', postId: post.id, choices, isLate }, input.commandId);
      if (!result.accepted) return payloadOf(result, 'id');
      // The log has the last word on whether it came in time.
      await waitForAtLeast(context, ['network'], result.position);
      if ((await loadTally(post.id, context))?.own) return { ...payloadOf(result, 'id'), postId: post.id };
      return { commandId: result.commandId, ...refused('poll-ended', 'input', 'id') };
    },
  },

  Post: {
    poll: ({ id, poll }: PostRow, _: unknown, context: Context) =>
      poll ? loadTally(id, context).then((tally) => tally && resultOf(poll, tally)) : null,
  },
};

function loadTally(id: PostId, { loaders, services, viewerId }: Context) {
  return loaders
    .once('tallies', () => new DataLoader((posts: readonly PostId[]) => findTallies(services.database, viewerId, posts)))
    .load(id);
}

function parseChoices(typed: readonly number[], { options, multiple }: Poll): number[] {
  const choices = [...options.keys()].filter((at) => typed.includes(at));
  if (choices.length === typed.length && (multiple ? choices.length > 0 : choices.length === 1)) return choices;
  throw badUserInput(`"choices" takes ${multiple ? 'one or more different numbers' : 'one number'} from 0 to ${options.length - 1}.`);
}

/** Of a new post. @throws BAD_USER_INPUT */
export function parsePoll({ options, seconds, multiple, hidesTotals }: PollInput, clock: Clock): Poll {
  const end = parseDuration(seconds, clock.now());
  return { options: parseOptions(options), ...end, ...(multiple && { multiple }), ...(hidesTotals && { hidesTotals }) };
}
