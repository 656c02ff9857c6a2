// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AddPasskeyInput = { readonly credential: string; readonly name?: string | null };

export type PasskeyInput = { readonly credential: string };

export type RemovePasskeyInput = { readonly id: string };

export type BeginPasskeyMutation = {
  readonly result: { readonly options: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const beginPasskeyMutation = (
  "mutation{result:beginPasskey{options userErrors{...UserError}}}" + userErrorFragment
) as Operation<BeginPasskeyMutation, Record<string, never>>;

export type BeginPasskeyLoginMutation = {
  readonly result: { readonly options: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const beginPasskeyLoginMutation = (
  "mutation{result:beginPasskeyLogin{options userErrors{...UserError}}}" + userErrorFragment
) as Operation<BeginPasskeyLoginMutation, Record<string, never>>;

export type BeginPasskeyProofMutation = {
  readonly result: { readonly options: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const beginPasskeyProofMutation = (
  "mutation{result:beginPasskeyProof{options userErrors{...UserError}}}" + userErrorFragment
) as Operation<BeginPasskeyProofMutation, Record<string, never>>;

export type AddPasskeyMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const addPasskeyMutation = (
  "mutation($input:AddPasskeyInput!){result:addPasskey(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<AddPasskeyMutation, { readonly input: AddPasskeyInput }>;

export type RemovePasskeyMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const removePasskeyMutation = (
  "mutation($input:RemovePasskeyInput!){result:removePasskey(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemovePasskeyMutation, { readonly input: RemovePasskeyInput }>;

export type ProveByPasskeyMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const proveByPasskeyMutation = (
  "mutation($input:PasskeyInput!){result:proveByPasskey(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<ProveByPasskeyMutation, { readonly input: PasskeyInput }>;

export type LoginByPasskeyMutation = {
  readonly result: {
    readonly token: string | null;
    readonly pass: string | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const loginByPasskeyMutation = (
  "mutation($input:PasskeyInput!){result:loginByPasskey(input:$input){token pass userErrors{...UserError}}}" + userErrorFragment
) as Operation<LoginByPasskeyMutation, { readonly input: PasskeyInput }>;
