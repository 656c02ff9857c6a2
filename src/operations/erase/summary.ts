import type { UserId } from '../../events/ids.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import type { Node } from '../../node/node.ts';
import { requireReadSide } from '../runtime/operation.ts';
import type { ErasurePlan, ErasureScope, Hold } from './plan.ts';
import type { EventCounts } from './redact-log.ts';
import { findRemovedPosts } from './removed-posts.ts';

/** What a run erases and what it spares. Times are in ISO 8601. */
export interface ErasureSummary {
  readonly graceSeconds: number;
  readonly deletedBy: string;
  readonly events: EventCounts;
  readonly holds: readonly NamedHold[];
  /** `kept` counts the removed posts without a hold, which stay restorable. */
  readonly removedPosts: { readonly deleted: 0; readonly kept: number };
}

export interface NamedHold extends Omit<Hold, 'until'> {
  readonly handle: string | null;
  readonly until?: string;
}

export async function summarize(
  node: Node,
  plan: ErasurePlan,
  { deletedBy, now }: ErasureScope,
  events: EventCounts,
): Promise<ErasureSummary> {
  const removed = await findRemovedPosts(node, now);
  const planned = plan.holds();
  const isPlanned = ({ id, postId }: Hold) => planned.some((other) => other.id === id && other.postId === postId);
  const holds = [...planned, ...removed.flatMap(({ hold }) => (hold && !isPlanned(hold) ? hold : []))];
  const users = await requireReadSide(node).database.query<{ id: UserId; handle: string }>({
    text: `select id, handle from ${live}.users where id = any($1)`,
    values: [holds.map(({ userId }) => userId)],
  });
  const handles = new Map(users.map(({ id, handle }) => [id, handle]));
  return {
    graceSeconds: (now - deletedBy) / 1000,
    deletedBy: new Date(deletedBy).toISOString(),
    events,
    removedPosts: { deleted: 0, kept: removed.filter(({ hold }) => !hold).length },
    holds: holds.map((hold) => nameHold(hold, handles.get(hold.userId) ?? null)),
  };
}

export function nameHold({ until, ...hold }: Hold, handle: string | null): NamedHold {
  return { ...hold, handle, ...(until !== undefined && { until: new Date(until).toISOString() }) };
}
