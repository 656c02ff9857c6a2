import type { EventLog } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { unpackPosition } from '../../events/position.ts';
import type { Queryable } from '../../projections/postgres/database.ts';

/** For content that was edited or deleted, the read models know the log position and only the log has the text. */
export interface EvidenceServices {
  readonly database: Queryable;
  readonly evidenceLog: Pick<EventLog, 'id' | 'commitAt'>;
}

/** Returns the event at a position from the read models, with the time of its commit. */
export async function readEventAt(
  { evidenceLog: log }: EvidenceServices,
  place: string,
): Promise<(DomainEvent & { readonly time: number }) | undefined> {
  const position = unpackPosition(log.id, place);
  const commit = await log.commitAt(position);
  return commit && { ...commit.events[position.index]!, time: commit.time };
}
