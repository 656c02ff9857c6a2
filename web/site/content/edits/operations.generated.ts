// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { mediaFragment, postContentFragment, type PostContent } from '../../model/fragments.generated.ts';
import { mentionsFragment, type Mentions } from '../../model/mentions.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type EditPostInput = {
  readonly commandId?: string | null;
  readonly contentWarning?: string | null;
  readonly data?: object | string | number | boolean | null;
  readonly hasCurrentHandles?: boolean | null;
  readonly id: string;
  readonly language?: string | null;
  readonly media?: ReadonlyArray<MediaInput> | null;
  readonly mentions?: ReadonlyArray<string> | null;
  readonly poll?: PollEditInput | null;
  readonly sensitive?: boolean | null;
  readonly text?: string | null;
  readonly topics?: ReadonlyArray<string> | null;
};

export type FocusInput = { readonly x: number; readonly y: number };

export type MediaInput = {
  readonly description?: string | null;
  readonly focus?: FocusInput | null;
  readonly id: string;
};

export type PollEditInput = { readonly options?: ReadonlyArray<string> | null; readonly seconds?: number | null };

export type PostToEditQuery = {
  readonly post: Mentions & {
    readonly id: string;
    readonly contentWarning: string | null;
    readonly language: string | null;
    readonly media: ReadonlyArray<{ readonly id: string; readonly previewUrl: string; readonly description: string | null }>;
    readonly poll: {
      readonly options: ReadonlyArray<{ readonly text: string }>;
      readonly ended: boolean;
      readonly endsAt: string;
    } | null;
  } | null;
};
export const postToEditQuery = (
  "query($id:ID!){post(id:$id){id ...Mentions contentWarning language media{id previewUrl description}poll{options{text}ended endsAt}}}" + mentionsFragment
) as Operation<PostToEditQuery, { readonly id: string }>;

export type PostVersionsQuery = {
  readonly post: {
    readonly edits: ReadonlyArray<{
      readonly text: string;
      readonly contentWarning: string | null;
      readonly language: string | null;
      readonly createdAt: string;
      readonly removedMediaCount: number;
      readonly pollOptions: ReadonlyArray<string>;
      readonly media: ReadonlyArray<{ readonly previewUrl: string; readonly description: string | null }>;
    }>;
  } | null;
};
export const postVersionsQuery = (
  "query($id:ID!){post(id:$id){edits{text contentWarning language createdAt removedMediaCount pollOptions media{previewUrl description}}}}"
) as Operation<PostVersionsQuery, { readonly id: string }>;

export type PostStatesSubscription = {
  readonly states: ReadonlyArray<{
    readonly id: string;
    readonly post: PostContent & {
      readonly replyCount: number;
      readonly repostCount: number;
      readonly likeCount: number;
      readonly reactions: ReadonlyArray<{ readonly emoji: string; readonly count: number }>;
      readonly viewerReaction: string | null;
      readonly viewerReposted: boolean;
      readonly threadActivity: { readonly replyCount: number; readonly isLocked: boolean } | null;
    } | null;
  }>;
};
export const postStatesSubscription = (
  "subscription($ids:[ID!]!){states:postStates(ids:$ids){id post{...PostContent replyCount repostCount likeCount reactions{emoji count}viewerReaction viewerReposted threadActivity(onlyInChannels:true){replyCount isLocked}}}}" + postContentFragment + mediaFragment
) as Operation<PostStatesSubscription, { readonly ids: ReadonlyArray<string> }>;

export type EditPostMutation = {
  readonly result: { readonly post: PostContent | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const editPostMutation = (
  "mutation($input:EditPostInput!){result:editPost(input:$input){post{...PostContent}userErrors{...UserError}}}" + postContentFragment + userErrorFragment + mediaFragment
) as Operation<EditPostMutation, { readonly input: EditPostInput }>;
