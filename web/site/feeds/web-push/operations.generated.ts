// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type WebPushInput = {
  readonly answers: boolean;
  readonly auth: string;
  readonly channels?: boolean;
  readonly endpoint: string;
  readonly language?: string | null;
  readonly mentions: boolean;
  readonly messages?: boolean;
  readonly p256dh: string;
  readonly threads?: boolean;
};

export type WebPushKeyQuery = { readonly webPushKey: string };
export const webPushKeyQuery = (
  "{webPushKey}"
) as Operation<WebPushKeyQuery, Record<string, never>>;

export type SubscribeWebPushMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const subscribeWebPushMutation = (
  "mutation($input:WebPushInput!){result:subscribeWebPush(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SubscribeWebPushMutation, { readonly input: WebPushInput }>;

export type UnsubscribeWebPushMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const unsubscribeWebPushMutation = (
  "mutation{result:unsubscribeWebPush{userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnsubscribeWebPushMutation, Record<string, never>>;
