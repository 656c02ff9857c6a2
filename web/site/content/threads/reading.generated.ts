// Generated from reading.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type MarkPostsReadMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const markPostsReadMutation = (
  "mutation($ids:[ID!]!){result:markPostsRead(ids:$ids){userErrors{...UserError}}}" + userErrorFragment
) as Operation<MarkPostsReadMutation, { readonly ids: ReadonlyArray<string> }>;
