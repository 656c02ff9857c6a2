import type DataLoader from 'dataloader';
import { limits } from '../../config/limits.ts';
import type { UserId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import { apiError } from '../../gateway/errors.ts';
import type { ProjectionName } from '../../projections/projection.ts';
import type { NetworkServices, Context } from './context.ts';
import type { UserRow } from './user-row.ts';

// A read model follows the log, some milliseconds behind. A user must find what was written a moment ago:
//
// - The fields of a mutation's payload wait for its position, and queries for the one that they name as `atLeast`: `waitForAtLeast`.
// - Before a row counts as missing, the read model catches up with the log: `loadOrWait`.

/** The argument of most queries. */
export interface AtLeast {
  readonly atLeast?: Position | null;
}

type Waits = Pick<NetworkServices, 'logId' | 'logTail' | 'caughtUp'>;

/**
 * Returns once `projections` have applied everything up to `position`. @throws NOT_CAUGHT_UP after `limits.caughtUpTimeoutMs`, also for a position of
 * the future. @throws CURSOR_INVALID for a position of another log.
 */
export async function waitForPosition(
  { logId, caughtUp }: Waits,
  projections: readonly ProjectionName[],
  position: Position | null | undefined,
): Promise<void> {
  if (position === null || position === undefined) return;
  if (position.logId !== logId) throw apiError('CURSOR_INVALID', 'This position is one of another log.');
  if (position.commit === 0) return;
  if (!(await caughtUp.waitFor(projections, position, limits.caughtUpTimeoutMs))) throw apiError('NOT_CAUGHT_UP');
}

/** For the `atLeast` of a field. Rows that other fields of the operation have read before are read again. */
export async function waitForAtLeast(
  { services, loaders }: Pick<Context, 'services' | 'loaders'>,
  projections: readonly ProjectionName[],
  atLeast: Position | null | undefined,
): Promise<void> {
  await waitForPosition(services, projections, atLeast);
  // All rows of the loaders come from this projection.
  if (atLeast && projections.includes('network')) loaders.reached(atLeast);
}

/** Waits until the read model shows all that the log held when this call began. */
export async function waitForLogTail(services: Waits): Promise<void> {
  await waitForPosition(services, ['network'], await services.logTail());
}

/** Loads a row that may be a moment old. Null only when the read model has caught up and there is none. */
export async function loadOrWait<Id, Row>(context: Context, loader: DataLoader<Id, Row | null>, id: Id): Promise<Row | null> {
  const row = await loader.load(id);
  if (row !== null) return row;
  await waitForLogTail(context.services);
  return loader.clear(id).load(id);
}

/** Loads a user as of a change that was just made. */
export async function loadUserAt(context: Context, id: UserId, position: Position | undefined): Promise<UserRow | null> {
  await waitForAtLeast(context, ['network'], position);
  return context.loaders.users.load(id);
}
