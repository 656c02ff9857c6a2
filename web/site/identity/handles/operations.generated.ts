// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChangeHandleInput = {
  readonly commandId?: string | null;
  readonly handle: string;
  readonly takeOver?: boolean | null;
  readonly user?: string | null;
};

export type ForgetHandleInput = { readonly handle: string; readonly user?: string | null };

export type HandleStatusQuery = {
  readonly status: {
    readonly formerHandles: ReadonlyArray<{ readonly handle: string; readonly isReserved: boolean }>;
    readonly refusal: UserError | null;
    readonly changesLeft: number | null;
    readonly nextChangeAt: string | null;
    readonly isFederated: boolean;
    readonly permanentHandle: string | null;
  };
};
export const handleStatusQuery = (
  "{status:handleStatus{formerHandles{handle isReserved}refusal{...UserError}changesLeft nextChangeAt isFederated permanentHandle}}" + userErrorFragment
) as Operation<HandleStatusQuery, Record<string, never>>;

export type ChangeHandleMutation = {
  readonly result: {
    readonly user: { readonly handle: string; readonly name: string } | null;
    readonly displacedHandle: string | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const changeHandleMutation = (
  "mutation($input:ChangeHandleInput!){result:changeHandle(input:$input){user{handle name}displacedHandle userErrors{...UserError}}}" + userErrorFragment
) as Operation<ChangeHandleMutation, { readonly input: ChangeHandleInput }>;

export type ForgetHandleMutation = {
  readonly result: {
    readonly user: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const forgetHandleMutation = (
  "mutation($input:ForgetHandleInput!){result:forgetHandle(input:$input){user{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<ForgetHandleMutation, { readonly input: ForgetHandleInput }>;
