import type { UserId } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { repeat } from '../../../platform/repeat.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import type { PostId } from '../../model/post-id.ts';
import { pollSecondsMin } from '../../model/poll.ts';

const firstCheckMs = 5_000;
const pauseMs = 1_000;

type Ports = Pick<GatewayServices, 'database' | 'commands' | 'clock' | 'logger'>;

/** Every gateway ends polls whose time is up, and the author's actor records the first who comes. Returns what stops it. */
export function startEndingPolls(ports: Ports): () => Promise<void> {
  const failure = 'polls whose time is up could not be ended: it is tried every minute';
  // No poll that begins between two looks ends before the second.
  return repeat(ports, { firstMs: firstCheckMs, everyMs: pollSecondsMin * 1_000, failure }, (signal) => endDuePolls(ports, signal));
}

/** Returns in how many milliseconds there is more to do. Actors of suspended accounts decide nothing. */
export async function endDuePolls({ database, commands, clock }: Omit<Ports, 'logger'>, signal: AbortSignal): Promise<number> {
  const open = await database.query<{ author: UserId; postId: PostId; due: number }>({
    text: `select author_id as author, post_id as "postId", ends_at::float8 as due from ${live}.polls
      where ended is null and not ${isInactive('polls.author_id')} order by ends_at limit 100`,
  });
  for (const { author, postId, due } of open) {
    if (due > clock.now() || signal.aborted) return Math.max(due - clock.now(), pauseMs);
    await commands.send(author, { type: 'EndPoll', postId });
  }
  return open.length > 0 ? pauseMs : Infinity;
}
