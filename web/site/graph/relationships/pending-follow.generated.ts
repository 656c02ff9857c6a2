// Generated from pending-follow.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { relationshipFragment, type Relationship } from '../../model/fragments.generated.ts';

export type PendingFollowQuery = { readonly user: Relationship | null };
export const pendingFollowQuery = (
  "query($handle:String!){user(handle:$handle){...Relationship}}" + relationshipFragment
) as Operation<PendingFollowQuery, { readonly handle: string }>;
