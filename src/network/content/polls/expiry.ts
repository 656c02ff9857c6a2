import type { UserId } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { repeat } from '../../../platform/repeat.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import type { PostId } from '../../model/post-id.ts';
import { pollSecondsMin } from '../../model/poll.ts';

const firstCheckMs = 5_000;
const delayMsMin = 1_000;

type Ports = Pick<GatewayServices, 'database' | 'commands' | 'clock' | 'logger'>;

/**
 * Starts the job that ends expired polls, and returns a function that stops it. Every gateway runs it; the author's actor ignores
 * duplicates.
 */
export function startPollExpiry(ports: Ports): () => Promise<void> {
  const failure = 'could not end expired polls; retrying every minute';
  // The interval is the minimum poll duration, so a poll created between two checks cannot expire before the second.
  return repeat(ports, { firstMs: firstCheckMs, intervalMs: pollSecondsMin * 1_000, failure }, (signal) => endDuePolls(ports, signal));
}

/** Returns the milliseconds until the next run is due. Skips inactive authors, whose actors would reject the command. */
export async function endDuePolls({ database, commands, clock }: Omit<Ports, 'logger'>, signal: AbortSignal): Promise<number> {
  const open = await database.query<{ author: UserId; postId: PostId; due: number }>({
    text: `select author_id as author, post_id as "postId", ends_at::float8 as due from ${live}.polls
      where ended is null and not ${isInactive('polls.author_id')} order by ends_at limit 100`,
  });
  for (const { author, postId, due } of open) {
    if (due > clock.now() || signal.aborted) return Math.max(due - clock.now(), delayMsMin);
    await commands.send(author, { type: 'EndPoll', postId });
  }
  return open.length > 0 ? delayMsMin : Infinity;
}
