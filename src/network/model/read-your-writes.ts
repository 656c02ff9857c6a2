import type DataLoader from 'dataloader';
import { limits } from '../../config/limits.ts';
import type { UserId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import { apiError } from '../../gateway/errors.ts';
import type { ProjectionName } from '../../projections/projection.ts';
import type { NetworkServices, Context } from './context.ts';
import type { UserRow } from './rows/user-row.ts';

// Read models lag a few milliseconds behind the log. Two mechanisms let users read their own writes:
//
// - `waitForAtLeast`: a mutation's payload fields wait for the mutation's position, and a query waits for its `atLeast` argument.
// - `loadOrWait`: a row is only reported missing after the read model has caught up with the log.

/** An argument that most queries accept. */
export interface AtLeast {
  readonly atLeast?: Position | null;
}

type WaitServices = Pick<NetworkServices, 'logId' | 'logTail' | 'caughtUp'>;

/**
 * Resolves once `projections` have applied everything up to `position`.
 * @throws NOT_CAUGHT_UP after `limits.caughtUpTimeoutMs`, which includes positions beyond the end of the log.
 * @throws CURSOR_INVALID if the position belongs to another log.
 */
export async function waitForPosition(
  { logId, caughtUp }: Omit<WaitServices, 'logTail'>,
  projections: readonly ProjectionName[],
  position: Position | null | undefined,
): Promise<void> {
  if (position === null || position === undefined) return;
  if (position.logId !== logId) throw apiError('CURSOR_INVALID', 'This position belongs to a different event log. Start again without it.');
  if (position.commit === 0) return;
  if (!(await caughtUp.waitFor(projections, position, limits.caughtUpTimeoutMs))) throw apiError('NOT_CAUGHT_UP');
}

/** Waits for a field's `atLeast` position, and discards the rows that the request's loaders cached before it. */
export async function waitForAtLeast(
  { services, loaders }: Pick<Context, 'services' | 'loaders'>,
  projections: readonly ProjectionName[],
  atLeast: Position | null | undefined,
): Promise<void> {
  await waitForPosition(services, projections, atLeast);
  // The loaders only read tables of the `network` projection.
  if (atLeast && projections.includes('network')) loaders.advanceTo(atLeast);
}

/** Waits until the read model has applied every event that was in the log at the time of the call. */
export async function waitForLogTail(services: WaitServices): Promise<void> {
  await waitForPosition(services, ['network'], await services.logTail());
}

/** Loads a row that may have just been created. Returns null only if it is still missing after the read model has caught up. */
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
