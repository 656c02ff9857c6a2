// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type PageInfo, type Post } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type DeletePostInput = { readonly commandId?: string | null; readonly id: string };

export type RemovalAuthority = 'MANAGER' | 'SERVER' | 'STAFF';

export type RestorePostInput = { readonly commandId?: string | null; readonly id: string };

export type Removal = {
  readonly id: string;
  readonly removedAt: string;
  readonly removedBy: RemovalAuthority;
  readonly restorableUntil: string;
  readonly isKeptForAppeal: boolean;
  readonly viewerCanRestore: boolean;
  readonly viewerCanDelete: boolean;
};
export const removalFragment = "fragment Removal on PostRemoval{id removedAt removedBy restorableUntil isKeptForAppeal viewerCanRestore viewerCanDelete}";

export type RemovedPost = {
  readonly id: string;
  readonly removedAt: string;
  readonly removedBy: RemovalAuthority;
  readonly restorableUntil: string;
  readonly isKeptForAppeal: boolean;
  readonly viewerCanRestore: boolean;
  readonly viewerCanDelete: boolean;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly pollOptions: ReadonlyArray<string>;
  readonly attachments: number;
  readonly createdAt: string;
  readonly reason: string | null;
  readonly isEarlierVersion: boolean;
  readonly author: { readonly handle: string } | null;
  readonly channel: { readonly id: string; readonly name: string; readonly access: ChannelAccess } | null;
  readonly media: ReadonlyArray<{
    readonly url: string;
    readonly description: string | null;
    readonly playback: { readonly url: string } | null;
  }>;
};
export const removedPostFragment = "fragment RemovedPost on RemovedPost{id removedAt removedBy restorableUntil isKeptForAppeal viewerCanRestore viewerCanDelete text contentWarning pollOptions attachments createdAt reason isEarlierVersion author{handle}channel{id name access}media{url description playback{url}}}";

export type RemovedPostQuery = { readonly removedPost: RemovedPost | null };
export const removedPostQuery = (
  "query($id:ID$url:String){removedPost(id:$id url:$url){...RemovedPost}}" + removedPostFragment
) as Operation<RemovedPostQuery, { readonly id?: string | null; readonly url?: string | null }>;

export type RemovedPostsQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{ readonly node: RemovedPost }>;
    readonly pageInfo: PageInfo;
  };
};
export const removedPostsQuery = (
  "query($first:Int$after:String){page:removedPosts(first:$first after:$after){edges{node{...RemovedPost}}pageInfo{...PageInfo}}}" + removedPostFragment + pageInfoFragment
) as Operation<RemovedPostsQuery, { readonly first?: number | null; readonly after?: string | null }>;

export type RestorePostMutation = {
  readonly result: { readonly post: Post | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const restorePostMutation = (
  "mutation($input:RestorePostInput!){result:restorePost(input:$input){post{...Post}userErrors{...UserError}}}" + postFragment + userErrorFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<RestorePostMutation, { readonly input: RestorePostInput }>;

export type DeleteRemovedPostMutation = {
  readonly result: { readonly deletedId: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const deleteRemovedPostMutation = (
  "mutation($input:DeletePostInput!){result:deleteRemovedPost(input:$input){deletedId userErrors{...UserError}}}" + userErrorFragment
) as Operation<DeleteRemovedPostMutation, { readonly input: DeletePostInput }>;
