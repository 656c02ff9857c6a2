// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import type { PostContent } from '../../model/fragments.generated.ts';
import type { UserError } from '../../model/operations.generated.ts';
import { mediaFragment } from '../../model/fragments.generated.ts';
import { postContentFragment } from '../../model/fragments.generated.ts';
import { remoteOriginFragment } from '../../model/fragments.generated.ts';
import { userErrorFragment } from '../../model/operations.generated.ts';

export type VoteInput = {
  readonly choices: ReadonlyArray<number>;
  readonly commandId?: string | null;
  readonly id: string;
};

export type VoteMutation = {
  readonly result: { readonly post: PostContent | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const voteMutation = (
  "mutation($input:VoteInput!){result:vote(input:$input){post{...PostContent}userErrors{...UserError}}}" + postContentFragment + userErrorFragment + remoteOriginFragment + mediaFragment
) as Operation<VoteMutation, { readonly input: VoteInput }>;
