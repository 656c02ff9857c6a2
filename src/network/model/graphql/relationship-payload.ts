import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../context.ts';
import { waitForAtLeast } from '../read-your-writes.ts';
import type { UserRow } from '../rows/user-row.ts';
import type { Payload } from './payload.ts';

/** The payload of a mutation about another user. */
export interface RelationshipPayload extends Payload {
  readonly otherId?: UserId;
}

export const relationshipPayloadFields = {
  user: ({ otherId, position }: RelationshipPayload, _: unknown, context: Context) => otherId && showUserAt(context, otherId, position),
  viewer: ({ otherId, position }: RelationshipPayload, _: unknown, context: Context) =>
    otherId && showUserAt(context, viewerOf(context), position),
};

/** Reads through the hydration cache, which then also serves the user's relationship with the viewer. */
async function showUserAt(context: Context, id: UserId, position: Position | undefined): Promise<UserRow | null> {
  await waitForAtLeast(context, ['network'], position);
  await context.services.hydration.attachCache(context.loaders);
  return context.loaders.shownUser(id);
}
