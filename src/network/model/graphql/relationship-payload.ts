import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../context.ts';
import { loadUserAt } from '../read-your-writes.ts';
import type { Payload } from './payload.ts';

/** The payload of a mutation about another user. */
export interface RelationshipPayload extends Payload {
  readonly otherId?: UserId;
}

export const relationshipPayloadFields = {
  user: ({ otherId, position }: RelationshipPayload, _: unknown, context: Context) => otherId && loadUserAt(context, otherId, position),
  viewer: ({ otherId, position }: RelationshipPayload, _: unknown, context: Context) =>
    otherId && loadUserAt(context, viewerOf(context), position),
};
