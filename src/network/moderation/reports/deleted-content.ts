import { limits } from '../../../config/limits.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { unpackPosition } from '../../../events/position.ts';
import { serverMessage, type ServerMessage } from '../../../i18n/server-message.ts';
import type { NetworkServices } from '../../model/context.ts';
import { isErasedContent } from '../evidence/posts.ts';
import { isFinalDeletion } from '../../content/posts/final-deletion.ts';
import { createsRemovedPost } from '../../content/posts/created-removed.ts';

const hourMs = 60 * 60 * 1000;

/**
 * Explains why a deleted post or message can no longer be reported, or returns undefined if it can. `place` is the position of its creation.
 * The read models record neither erasure nor the time of a deletion, so this reads the author's stream from there.
 */
export async function explainUnreportable(
  { evidenceLog: log, clock }: Pick<NetworkServices, 'evidenceLog' | 'clock'>,
  id: string,
  place: string,
): Promise<ServerMessage | undefined> {
  const created = await log.commitAt(unpackPosition(log.id, place));
  if (created === undefined) return undefined;
  const hours = limits.reportDeletedHours;
  // Nobody has seen a post that was migrated as removed.
  let deletedAt = createsRemovedPost(created.events) ? 0 : undefined;
  const explainDelay = () =>
    clock.now() - (deletedAt ?? Infinity) > hours * hourMs ? serverMessage('error.reportTooLate', { hours }) : undefined;
  for await (const batch of log.read(created.stream, created.firstVersion))
    for (const { events, time } of batch) {
      const relevant = events.filter((event) => concerns(event, id));
      if (relevant.some(isErasedContent)) return serverMessage('error.reportErased');
      if (relevant.some(({ type }) => type === 'PostRestored')) deletedAt = undefined;
      if (relevant.some(isDeletion)) deletedAt ??= time;
      if (relevant.some((event) => isFinalDeletion(event) || event.type === 'MessageDeleted')) return explainDelay();
    }
  return explainDelay();
}

function concerns(event: DomainEvent, id: string): boolean {
  return event.type === 'AccountDeleted' || ('postId' in event && event.postId === id) || ('messageId' in event && event.messageId === id);
}

function isDeletion({ type }: DomainEvent): boolean {
  return type === 'PostDeleted' || type === 'MessageDeleted' || type === 'AccountDeleted';
}
