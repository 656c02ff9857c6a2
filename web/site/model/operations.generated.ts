// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../base/operation.ts';
import { authorFragment, mediaFragment, postContentFragment, postFragment, profileFragment, type Post, type Profile, userFragment } from './fragments.generated.ts';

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

export type WhoMayAnswer = 'EVERYBODY' | 'FOLLOWED' | 'MENTIONED' | 'NOBODY';

export type UserError = {
  readonly code: string;
  readonly message: string;
  readonly messageId: string | null;
  readonly messageParameters: ReadonlyArray<{ readonly name: string; readonly value: string }>;
};
export const userErrorFragment = "fragment UserError on UserError{code message messageId messageParameters{name value}}";

export type ViewerQuery = { readonly viewer: Profile | null; readonly unread: number };
export const viewerQuery = (
  "{viewer{...Profile}unread:unreadNotificationGroups}" + profileFragment + userFragment + authorFragment
) as Operation<ViewerQuery, Record<string, never>>;

export type UnreadNotificationsQuery = { readonly unread: number };
export const unreadNotificationsQuery = (
  "{unread:unreadNotificationGroups}"
) as Operation<UnreadNotificationsQuery, Record<string, never>>;

export type UnreadConversationsQuery = {
  readonly conversations: number;
  readonly requests: number;
  readonly privacy: { readonly strangersApart: boolean };
};
export const unreadConversationsQuery = (
  "{conversations:unreadConversations requests:unreadConversations(requests:true)privacy{strangersApart}}"
) as Operation<UnreadConversationsQuery, Record<string, never>>;

export type PostQuery = { readonly post: Post | null };
export const postQuery = (
  "query($id:ID!){post(id:$id){...Post}}" + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<PostQuery, { readonly id: string }>;

export type CreatePostMutation = {
  readonly result: { readonly post: Post | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const createPostMutation = (
  "mutation($input:CreatePostInput!){result:createPost(input:$input){post{...Post}userErrors{...UserError}}}" + postFragment + userErrorFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<CreatePostMutation, { readonly input: CreatePostInput }>;
