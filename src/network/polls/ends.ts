import type { UserId } from '../../events/ids.ts';
import type { GatewayServices } from '../../gateway/context.ts';
import { isAway } from '../blocks/hidden.ts';
import { live } from '../live-schema.ts';
import type { PostId } from '../posts/events.ts';
import { pollSecondsMin } from './poll.ts';

const firstLookMs = 5_000;
const pauseMs = 1_000;

type Ports = Pick<GatewayServices, 'database' | 'commands' | 'clock' | 'logger'>;

/** Every gateway ends polls whose time is up, and the author's actor records the first who comes. Returns what stops it. */
export function startEndingPolls(ports: Ports): () => Promise<void> {
  const { clock, logger } = ports;
  const stopping = new AbortController();
  const { signal } = stopping;

  async function run(): Promise<void> {
    await clock.sleep(firstLookMs, signal);
    while (!signal.aborted) {
      const nextMs = await endDuePolls(ports, signal).catch((cause: unknown) => {
        logger.warn({ error: String(cause) }, 'polls whose time is up could not be ended: the next try is in a minute');
        return Infinity;
      });
      // No poll that begins meanwhile ends sooner.
      await clock.sleep(Math.min(nextMs, pollSecondsMin * 1_000), signal);
    }
  }

  const running = run();
  return () => (stopping.abort(), running);
}

/** Returns in how many milliseconds there is more to do. Actors of suspended accounts decide nothing. */
export async function endDuePolls({ database, commands, clock }: Omit<Ports, 'logger'>, signal: AbortSignal): Promise<number> {
  const open = await database.query<{ author: UserId; postId: PostId; due: number }>({
    text: `select author_id as author, post_id as "postId", ends_at::float8 as due from ${live}.polls
      where ended is null and not ${isAway('polls.author_id')} order by ends_at limit 100`,
  });
  for (const { author, postId, due } of open) {
    if (due > clock.now() || signal.aborted) return Math.max(due - clock.now(), pauseMs);
    await commands.send(author, { type: 'EndPoll', postId });
  }
  return open.length > 0 ? pauseMs : Infinity;
}
