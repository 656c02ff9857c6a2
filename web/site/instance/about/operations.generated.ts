// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type DescribeSiteInput = {
  readonly contact: string;
  readonly description: string;
  readonly language: string;
  readonly name: string;
  readonly privacy: string;
  readonly rules: ReadonlyArray<string>;
  readonly version: number;
};

export type Joining = 'APPROVAL' | 'CLOSED' | 'INVITED' | 'OPEN';

export type Role = 'MODERATOR' | 'OPERATOR';

export type About = {
  readonly name: string;
  readonly description: string;
  readonly rules: ReadonlyArray<string>;
  readonly contact: string;
  readonly privacy: string;
  readonly language: string;
  readonly version: number;
  readonly joining: Joining;
  readonly erasedWithinDays: number | null;
  readonly postLength: number;
  readonly mediaPerPost: number;
  readonly reactionEmojis: ReadonlyArray<string>;
};
export const aboutFragment = "fragment About on About{name description rules contact privacy language version joining erasedWithinDays postLength mediaPerPost reactionEmojis}";

export type AboutQuery = { readonly about: About; readonly viewerRole: Role | null };
export const aboutQuery = (
  "{about{...About}viewerRole}" + aboutFragment
) as Operation<AboutQuery, Record<string, never>>;

export type DescribeSiteMutation = {
  readonly result: { readonly about: About; readonly userErrors: ReadonlyArray<UserError> };
};
export const describeSiteMutation = (
  "mutation($input:DescribeSiteInput!){result:describeSite(input:$input){about{...About}userErrors{...UserError}}}" + aboutFragment + userErrorFragment
) as Operation<DescribeSiteMutation, { readonly input: DescribeSiteInput }>;

export type SetPostLengthMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setPostLengthMutation = (
  "mutation($length:Int!){result:setPostLength(length:$length){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetPostLengthMutation, { readonly length: number }>;

export type SetReactionEmojisMutation = {
  readonly result: {
    readonly about: { readonly reactionEmojis: ReadonlyArray<string> };
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const setReactionEmojisMutation = (
  "mutation($emojis:[String!]!){result:setReactionEmojis(emojis:$emojis){about{reactionEmojis}userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetReactionEmojisMutation, { readonly emojis: ReadonlyArray<string> }>;

export type SetMediaPerPostMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setMediaPerPostMutation = (
  "mutation($count:Int!){result:setMediaPerPost(count:$count){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetMediaPerPostMutation, { readonly count: number }>;
