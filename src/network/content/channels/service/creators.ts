import type { Context } from '../../../model/context.ts';
import { channelCreators, type ChannelCreators } from '../setting.ts';
import { isStaff } from './access.ts';
import { requireOperator } from '../../../model/operators.ts';
import { rethrowAsApiError } from '../../../model/settings/append-failure.ts';

export async function mayCreateChannels(context: Context): Promise<boolean> {
  if (context.hasServerKey) return true;
  const creators = context.services.settings.current(channelCreators);
  return creators === 'EVERYONE' ? context.viewerId !== null : creators === 'STAFF' && isStaff(context);
}

/** A product may have no operator account, so its server key is enough. */
export async function setChannelCreators(context: Context, creators: ChannelCreators): Promise<void> {
  if (!context.hasServerKey) requireOperator(context);
  await channelCreators
    .change(context.services.systemStreams, (current) => (current === creators ? [] : [{ type: 'ChannelCreatorsSet', creators }]))
    .catch(rethrowAsApiError);
}
