// Generated from unread.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type AnyMessageChangeSubscription = { readonly messageChanges: { readonly deletedId: string | null } };
export const anyMessageChangeSubscription = (
  "subscription{messageChanges{deletedId}}"
) as Operation<AnyMessageChangeSubscription, Record<string, never>>;
