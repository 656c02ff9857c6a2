// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AllowAppInput = { readonly query: string };

export type AppRequestQuery = {
  readonly appRequest: {
    readonly app: { readonly name: string; readonly scopes: ReadonlyArray<string> };
    readonly refusalUrl: string | null;
  };
};
export const appRequestQuery = (
  "query($query:String!){appRequest(query:$query){app{name scopes}refusalUrl}}"
) as Operation<AppRequestQuery, { readonly query: string }>;

export type AllowAppMutation = {
  readonly result: {
    readonly code: string | null;
    readonly url: string | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const allowAppMutation = (
  "mutation($input:AllowAppInput!){result:allowApp(input:$input){code url userErrors{...UserError}}}" + userErrorFragment
) as Operation<AllowAppMutation, { readonly input: AllowAppInput }>;
