// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, listedUserFragment, pageInfoFragment, type UserPage, userFragment, userPageFragment } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type BookmarkInput = { readonly commandId?: string | null; readonly id: string };

export type LikeInput = {
  readonly commandId?: string | null;
  readonly emoji?: string | null;
  readonly id: string;
};

export type RepostInput = { readonly commandId?: string | null; readonly id: string };

export type LikeMutation = {
  readonly result: {
    readonly post: {
      readonly id: string;
      readonly likeCount: number;
      readonly reactions: ReadonlyArray<{ readonly emoji: string; readonly count: number }>;
      readonly viewerReaction: string | null;
    } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const likeMutation = (
  "mutation($input:LikeInput!){result:like(input:$input){post{id likeCount reactions{emoji count}viewerReaction}userErrors{...UserError}}}" + userErrorFragment
) as Operation<LikeMutation, { readonly input: LikeInput }>;

export type UnlikeMutation = {
  readonly result: {
    readonly post: {
      readonly id: string;
      readonly likeCount: number;
      readonly reactions: ReadonlyArray<{ readonly emoji: string; readonly count: number }>;
      readonly viewerReaction: string | null;
    } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const unlikeMutation = (
  "mutation($input:LikeInput!){result:unlike(input:$input){post{id likeCount reactions{emoji count}viewerReaction}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnlikeMutation, { readonly input: LikeInput }>;

export type RepostMutation = {
  readonly result: {
    readonly post: { readonly id: string; readonly repostCount: number; readonly viewerReposted: boolean } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const repostMutation = (
  "mutation($input:RepostInput!){result:repost(input:$input){post{id repostCount viewerReposted}userErrors{...UserError}}}" + userErrorFragment
) as Operation<RepostMutation, { readonly input: RepostInput }>;

export type UndoRepostMutation = {
  readonly result: {
    readonly post: { readonly id: string; readonly repostCount: number; readonly viewerReposted: boolean } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const undoRepostMutation = (
  "mutation($input:RepostInput!){result:undoRepost(input:$input){post{id repostCount viewerReposted}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UndoRepostMutation, { readonly input: RepostInput }>;

export type BookmarkMutation = {
  readonly result: {
    readonly post: { readonly id: string; readonly viewerBookmarked: boolean } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const bookmarkMutation = (
  "mutation($input:BookmarkInput!){result:bookmark(input:$input){post{id viewerBookmarked}userErrors{...UserError}}}" + userErrorFragment
) as Operation<BookmarkMutation, { readonly input: BookmarkInput }>;

export type RemoveBookmarkMutation = {
  readonly result: {
    readonly post: { readonly id: string; readonly viewerBookmarked: boolean } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const removeBookmarkMutation = (
  "mutation($input:BookmarkInput!){result:removeBookmark(input:$input){post{id viewerBookmarked}userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemoveBookmarkMutation, { readonly input: BookmarkInput }>;

export type LikedByQuery = { readonly parent: { readonly page: UserPage } | null };
export const likedByQuery = (
  "query($id:ID!$emoji:String$first:Int$after:String){parent:post(id:$id){page:likedBy(emoji:$emoji first:$first after:$after){...UserPage}}}" + userPageFragment + listedUserFragment + pageInfoFragment + userFragment + authorFragment
) as Operation<LikedByQuery, {
  readonly id: string;
  readonly emoji?: string | null;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type RepostedByQuery = { readonly parent: { readonly page: UserPage } | null };
export const repostedByQuery = (
  "query($id:ID!$first:Int$after:String){parent:post(id:$id){page:repostedBy(first:$first after:$after){...UserPage}}}" + userPageFragment + listedUserFragment + pageInfoFragment + userFragment + authorFragment
) as Operation<RepostedByQuery, { readonly id: string; readonly first?: number | null; readonly after?: string | null }>;
