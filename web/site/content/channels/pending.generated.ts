// Generated from pending.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type PendingChannelCountQuery = { readonly pendingChannelCount: number };
export const pendingChannelCountQuery = (
  "{pendingChannelCount}"
) as Operation<PendingChannelCountQuery, Record<string, never>>;
