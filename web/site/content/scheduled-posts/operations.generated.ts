// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { mediaFragment, type Media } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type CancelScheduledPostInput = { readonly commandId?: string | null; readonly id: string };

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type CreatePostInput = {
  readonly channel?: string | null;
  readonly commandId?: string | null;
  readonly contentWarning?: string | null;
  readonly data?: object | string | number | boolean | null;
  readonly externalId?: string | null;
  readonly inReplyTo?: string | null;
  readonly language?: string | null;
  readonly media?: ReadonlyArray<MediaInput> | null;
  readonly mentions?: ReadonlyArray<string> | null;
  readonly poll?: PollInput | null;
  readonly quote?: string | null;
  readonly quotePolicy?: QuotePolicy | null;
  readonly sensitive?: boolean | null;
  readonly text: string;
  readonly topics?: ReadonlyArray<string> | null;
  readonly visibility?: PostVisibility | null;
  readonly whoMayAnswer?: WhoMayAnswer | null;
  readonly without?: ReadonlyArray<string> | null;
};

export type FocusInput = { readonly x: number; readonly y: number };

export type MediaInput = {
  readonly description?: string | null;
  readonly focus?: FocusInput | null;
  readonly id: string;
};

export type PollInput = {
  readonly changeable?: boolean | null;
  readonly hidesTotals?: boolean | null;
  readonly multiple?: boolean | null;
  readonly options: ReadonlyArray<string>;
  readonly seconds: number;
};

export type PostVisibility = 'CHANNEL' | 'FOLLOWERS' | 'PUBLIC' | 'UNLISTED';

export type QuotePolicy = 'EVERYBODY' | 'FOLLOWERS' | 'NOBODY';

export type UpdateScheduledPostInput = {
  readonly commandId?: string | null;
  readonly contentWarning?: string | null;
  readonly id: string;
  readonly media?: ReadonlyArray<MediaInput> | null;
  readonly poll?: PollInput | null;
  readonly scheduledAt?: string | null;
  readonly sensitive?: boolean | null;
  readonly text?: string | null;
  readonly visibility?: PostVisibility | null;
};

export type WhoMayAnswer = 'EVERYBODY' | 'FOLLOWED' | 'MENTIONED' | 'NOBODY';

export type ScheduledPost = {
  readonly id: string;
  readonly scheduledAt: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly visibility: PostVisibility;
  readonly poll: {
    readonly options: ReadonlyArray<string>;
    readonly seconds: number;
    readonly multiple: boolean;
    readonly hidesTotals: boolean;
    readonly changeable: boolean;
  } | null;
  readonly media: ReadonlyArray<Media & { readonly id: string }>;
  readonly inReplyTo: { readonly author: { readonly name: string } } | null;
  readonly channel: { readonly id: string; readonly name: string; readonly access: ChannelAccess } | null;
  readonly quotedPost: { readonly url: string } | null;
  readonly failure: UserError | null;
};
export const scheduledPostFragment = "fragment ScheduledPost on ScheduledPost{id scheduledAt text contentWarning visibility poll{options seconds multiple hidesTotals changeable}media{id ...Media}inReplyTo{author{name}}channel{id name access}quotedPost{url}failure{...UserError}}";

export type ScheduledPostsQuery = { readonly scheduledPosts: ReadonlyArray<ScheduledPost> };
export const scheduledPostsQuery = (
  "{scheduledPosts{...ScheduledPost}}" + scheduledPostFragment + mediaFragment + userErrorFragment
) as Operation<ScheduledPostsQuery, Record<string, never>>;

export type ScheduleFailuresQuery = {
  readonly scheduledPosts: ReadonlyArray<{ readonly failure: { readonly code: string } | null }>;
};
export const scheduleFailuresQuery = (
  "{scheduledPosts{failure{code}}}"
) as Operation<ScheduleFailuresQuery, Record<string, never>>;

export type SchedulePostMutation = {
  readonly result: {
    readonly scheduledPost: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const schedulePostMutation = (
  "mutation($input:CreatePostInput!$scheduledAt:DateTime!){result:schedulePost(input:$input scheduledAt:$scheduledAt){scheduledPost{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<SchedulePostMutation, { readonly input: CreatePostInput; readonly scheduledAt: string }>;

export type UpdateScheduledPostMutation = {
  readonly result: {
    readonly scheduledPost: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const updateScheduledPostMutation = (
  "mutation($input:UpdateScheduledPostInput!){result:updateScheduledPost(input:$input){scheduledPost{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UpdateScheduledPostMutation, { readonly input: UpdateScheduledPostInput }>;

export type CancelScheduledPostMutation = {
  readonly result: {
    readonly scheduledPost: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const cancelScheduledPostMutation = (
  "mutation($input:CancelScheduledPostInput!){result:cancelScheduledPost(input:$input){scheduledPost{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<CancelScheduledPostMutation, { readonly input: CancelScheduledPostInput }>;
