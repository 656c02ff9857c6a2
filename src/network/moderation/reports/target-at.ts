import type { EventLog } from '../../../events/event-log.ts';
import type { Position } from '../../../events/position.ts';
import type { ReportTarget } from './service/file.ts';

/** The post or message at a position in the log, even if it was deleted since. `fileReport` checks the reporter's access. */
export async function findTargetAt(log: Pick<EventLog, 'commitAt'>, position: Position, author: string): Promise<ReportTarget | undefined> {
  const event = (await log.commitAt(position))?.events[position.index];
  if (event?.type === 'MessageSent') return { messageId: event.messageId };
  return event?.type === 'PostCreated' || event?.type === 'PostReposted' ? { postId: event.postId, author } : undefined;
}
