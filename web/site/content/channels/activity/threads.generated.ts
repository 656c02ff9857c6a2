// Generated from threads.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../../base/operation.ts';
import { summarizedPostFragment, threadActivityFragment, type ThreadActivity } from '../../threads/activity.generated.ts';
import { type UserError, userErrorFragment } from '../../../model/operations.generated.ts';

export type UnreadThreadsQuery = {
  readonly channel: {
    readonly viewerActivity: { readonly unreadThreads: ReadonlyArray<ThreadActivity> } | null;
  } | null;
};
export const unreadThreadsQuery = (
  "query($id:ID!){channel(id:$id){viewerActivity{unreadThreads{...ThreadActivity}}}}" + threadActivityFragment + summarizedPostFragment
) as Operation<UnreadThreadsQuery, { readonly id: string }>;

export type MarkAllChannelsReadMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const markAllChannelsReadMutation = (
  "mutation{result:markAllChannelsRead{userErrors{...UserError}}}" + userErrorFragment
) as Operation<MarkAllChannelsReadMutation, Record<string, never>>;
