// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, postContentFragment, postFragment, type Post } from '../../model/fragments.generated.ts';
import { summarizedPostFragment, threadActivityFragment, threadStateFragment, type ThreadState } from './activity.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type LockThreadInput = { readonly commandId?: string | null; readonly id: string; readonly locked?: boolean };

export type ThreadInput = { readonly commandId?: string | null; readonly id: string };

export type WhoMayAnswer = 'EVERYBODY' | 'FOLLOWED' | 'MENTIONED' | 'NOBODY';

export type WhoMayAnswerInput = {
  readonly commandId?: string | null;
  readonly id: string;
  readonly whoMayAnswer: WhoMayAnswer;
};

export type ThreadLine = {
  readonly id: string;
  readonly parentId: string | null;
  readonly deleted: boolean;
  readonly hidden: boolean;
  readonly viewerMayHide: boolean;
  readonly viewerMayUnhide: boolean;
  readonly removedPost: { readonly id: string } | null;
  readonly post: Post | null;
};
export const threadLineFragment = "fragment ThreadLine on ThreadLine{id parentId deleted hidden viewerMayHide viewerMayUnhide removedPost{id}post{...Post}}";

export type ThreadQuery = {
  readonly postByUrl: Post & ThreadState & {
    readonly author: { readonly locked: boolean; readonly viewerRequested: boolean };
    readonly line: {
      readonly id: string;
      readonly parentId: string | null;
      readonly deleted: boolean;
      readonly hidden: boolean;
      readonly viewerMayHide: boolean;
      readonly viewerMayUnhide: boolean;
      readonly removedPost: { readonly id: string } | null;
    };
    readonly linesAbove: ReadonlyArray<ThreadLine>;
    readonly linesBelow: ReadonlyArray<ThreadLine>;
  } | null;
};
export const threadQuery = (
  "query($url:String!$first:Int!){postByUrl(url:$url){...Post ...ThreadState author{locked viewerRequested}line{id parentId deleted hidden viewerMayHide viewerMayUnhide removedPost{id}}linesAbove{...ThreadLine}linesBelow(first:$first){...ThreadLine}}}" + postFragment + threadStateFragment + threadLineFragment + postContentFragment + authorFragment + threadActivityFragment + mediaFragment + summarizedPostFragment
) as Operation<ThreadQuery, { readonly url: string; readonly first: number }>;

export type MoreRepliesQuery = { readonly postByUrl: { readonly linesBelow: ReadonlyArray<ThreadLine> } | null };
export const moreRepliesQuery = (
  "query($url:String!$first:Int!$after:ID!){postByUrl(url:$url){linesBelow(first:$first after:$after){...ThreadLine}}}" + threadLineFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<MoreRepliesQuery, { readonly url: string; readonly first: number; readonly after: string }>;

export type ThreadChangesSubscription = { readonly change: { readonly line: ThreadLine | null } };
export const threadChangesSubscription = (
  "subscription($id:ID!){change:threadChanges(id:$id){line{...ThreadLine}}}" + threadLineFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<ThreadChangesSubscription, { readonly id: string }>;

export type SetReplyControlMutation = {
  readonly result: {
    readonly post: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const setReplyControlMutation = (
  "mutation($input:WhoMayAnswerInput!){result:setWhoMayAnswer(input:$input){post{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetReplyControlMutation, { readonly input: WhoMayAnswerInput }>;

export type LockThreadMutation = {
  readonly result: {
    readonly post: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const lockThreadMutation = (
  "mutation($input:LockThreadInput!){result:lockThread(input:$input){post{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<LockThreadMutation, { readonly input: LockThreadInput }>;

export type HideReplyMutation = {
  readonly result: {
    readonly post: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const hideReplyMutation = (
  "mutation($input:ThreadInput!){result:hideAnswer(input:$input){post{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<HideReplyMutation, { readonly input: ThreadInput }>;

export type UnhideReplyMutation = {
  readonly result: {
    readonly post: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const unhideReplyMutation = (
  "mutation($input:ThreadInput!){result:unhideAnswer(input:$input){post{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnhideReplyMutation, { readonly input: ThreadInput }>;

export type HideRepliesOfMutation = {
  readonly result: { readonly count: number; readonly userErrors: ReadonlyArray<UserError> };
};
export const hideRepliesOfMutation = (
  "mutation($handle:String!){result:hideAnswersOf(handle:$handle){count userErrors{...UserError}}}" + userErrorFragment
) as Operation<HideRepliesOfMutation, { readonly handle: string }>;
