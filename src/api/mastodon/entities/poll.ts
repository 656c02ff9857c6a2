import type { Context } from '../../../network/model/context.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';
import { formatTime } from './time.ts';
import { getPollResults } from '../../../network/content/polls/service.ts';
import { endlessPollTime } from '../../../network/model/values/poll.ts';
import { toEmojis } from './emoji.ts';

/** A poll has the same id as its post. */
export async function toPoll(post: PostRow, context: Context) {
  const poll = await getPollResults(context, post);
  if (!poll) return null;
  const votes = poll.options.reduce((sum, { voteCount }) => sum + (voteCount ?? 0), 0);
  return {
    id: context.services.numericIds.format(post.position),
    expires_at: poll.endsAt === endlessPollTime ? null : formatTime(poll.endsAt),
    expired: poll.ended,
    multiple: poll.multiple,
    // While totals are hidden, only the number of voters is known.
    votes_count: votes || poll.voterCount,
    voters_count: poll.voterCount,
    options: poll.options.map(({ text, voteCount }) => ({ title: text, votes_count: voteCount })),
    emojis: toEmojis(post.remote, context),
    ...(context.viewerId && { voted: poll.viewerChoices.length > 0, own_votes: poll.viewerChoices }),
  };
}
