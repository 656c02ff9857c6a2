// Generated from activity.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type FilterAction = 'BLUR' | 'HIDE' | 'WARN';

export type FilterContext = 'ACCOUNT' | 'HOME' | 'NOTIFICATIONS' | 'PUBLIC' | 'THREAD';

export type ThreadInput = { readonly commandId?: string | null; readonly id: string };

export type SummarizedPost = {
  readonly id: string;
  readonly url: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  readonly viewerFilters: ReadonlyArray<{
    readonly title: string;
    readonly action: FilterAction;
    readonly contexts: ReadonlyArray<FilterContext>;
  }>;
  readonly media: ReadonlyArray<{ readonly description: string | null }>;
};
export const summarizedPostFragment = "fragment SummarizedPost on Post{id url text contentWarning sensitive viewerFilters{title action contexts}media{description}}";

export type ThreadActivity = {
  readonly threadId: string;
  readonly replyCount: number;
  readonly isUnread: boolean;
  readonly unreadReplyIds: ReadonlyArray<string>;
  readonly firstPost: SummarizedPost & { readonly createdAt: string } | null;
  readonly firstUnreadReply: SummarizedPost | null;
};
export const threadActivityFragment = "fragment ThreadActivity on ThreadActivity{threadId replyCount isUnread unreadReplyIds firstPost{createdAt ...SummarizedPost}firstUnreadReply{...SummarizedPost}}";

export type ThreadState = { readonly viewerFollowsThread: boolean; readonly threadActivity: ThreadActivity | null };
export const threadStateFragment = "fragment ThreadState on Post{viewerFollowsThread threadActivity{...ThreadActivity}}";

export type ThreadStateQuery = { readonly post: ThreadState | null };
export const threadStateQuery = (
  "query($id:ID!){post(id:$id){...ThreadState}}" + threadStateFragment + threadActivityFragment + summarizedPostFragment
) as Operation<ThreadStateQuery, { readonly id: string }>;

export type FollowThreadMutation = {
  readonly result: { readonly post: ThreadState | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const followThreadMutation = (
  "mutation($input:ThreadInput!){result:followThread(input:$input){post{...ThreadState}userErrors{...UserError}}}" + threadStateFragment + userErrorFragment + threadActivityFragment + summarizedPostFragment
) as Operation<FollowThreadMutation, { readonly input: ThreadInput }>;

export type UnfollowThreadMutation = {
  readonly result: { readonly post: ThreadState | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const unfollowThreadMutation = (
  "mutation($input:ThreadInput!){result:unfollowThread(input:$input){post{...ThreadState}userErrors{...UserError}}}" + threadStateFragment + userErrorFragment + threadActivityFragment + summarizedPostFragment
) as Operation<UnfollowThreadMutation, { readonly input: ThreadInput }>;
