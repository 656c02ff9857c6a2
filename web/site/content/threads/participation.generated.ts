// Generated from participation.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ThreadInput = { readonly commandId?: string | null; readonly id: string };

export type WhoMayAnswer = 'EVERYBODY' | 'FOLLOWED' | 'MENTIONED' | 'NOBODY';

export type ParticipationQuery = {
  readonly post: {
    readonly whoMayAnswer: WhoMayAnswer;
    readonly viewerMayAnswer: boolean;
    readonly viewerBeganThread: boolean;
    readonly viewerLeftThread: boolean;
    readonly viewerInThread: boolean;
    readonly threadLocked: boolean;
    readonly viewerCanLockThread: boolean;
    readonly othersInTalk: ReadonlyArray<{ readonly id: string; readonly handle: string }>;
  } | null;
};
export const participationQuery = (
  "query($id:ID!){post(id:$id){whoMayAnswer viewerMayAnswer viewerBeganThread viewerLeftThread viewerInThread threadLocked viewerCanLockThread othersInTalk{id handle}}}"
) as Operation<ParticipationQuery, { readonly id: string }>;

export type LeaveThreadMutation = {
  readonly result: {
    readonly post: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const leaveThreadMutation = (
  "mutation($input:ThreadInput!){result:leaveThread(input:$input){post{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<LeaveThreadMutation, { readonly input: ThreadInput }>;

export type RejoinThreadMutation = {
  readonly result: {
    readonly post: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const rejoinThreadMutation = (
  "mutation($input:ThreadInput!){result:rejoinThread(input:$input){post{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<RejoinThreadMutation, { readonly input: ThreadInput }>;
