// Generated from channel-creators.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChannelCreators = 'EVERYONE' | 'NOBODY' | 'STAFF';

export type ChannelCreatorsSettingQuery = { readonly about: { readonly channelCreators: ChannelCreators } };
export const channelCreatorsSettingQuery = (
  "{about{channelCreators}}"
) as Operation<ChannelCreatorsSettingQuery, Record<string, never>>;

export type SetChannelCreatorsMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setChannelCreatorsMutation = (
  "mutation($creators:ChannelCreators!){result:setChannelCreators(creators:$creators){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetChannelCreatorsMutation, { readonly creators: ChannelCreators }>;
