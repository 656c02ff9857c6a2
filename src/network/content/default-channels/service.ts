import { limits } from '../../../config/limits.ts';
import { requireModerator } from '../../identity/roles/roles.ts';
import type { Context } from '../../model/context.ts';
import { fail } from '../../model/result.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import type { ChannelRow } from '../../model/values/channel.ts';
import { findChannels } from '../channels/queries.ts';
import { findCurrentView, isStaff } from '../channels/service/access.ts';
import { currentResult, type ChannelResult } from '../channels/service/send.ts';
import { findEnrollment, startEnrollment, type Enrollment } from './enrollments.ts';
import { defaultChannels } from './setting.ts';
import { isProduct } from '../../../gateway/context.ts';

interface Input {
  readonly id: string;
}

/** @throws UNAUTHENTICATED, FORBIDDEN */
export async function setDefaultChannel(
  context: Context,
  { id, isDefault }: Input & { readonly isDefault: boolean },
): Promise<ChannelResult> {
  const { database, systemStreams } = context.services;
  if (!isProduct(context)) await requireModerator(context);
  const channel = (await findCurrentView(context, id))?.channel;
  if (channel === undefined) return fail('channel-not-found', 'id');
  // Staff cannot read a private channel, so they must not let anyone into one.
  if (isDefault && channel.access !== 'OPEN') return fail('channel-not-open', 'id');
  if (isDefault && channel.status === 'SUSPENDED') return fail('channel-suspended', 'id');
  const { value } = await defaultChannels
    .change(systemStreams, async ({ ids: current }) => {
      if (current.includes(channel.id) === isDefault) return [];
      const rows = await findChannels(database, current);
      const others = current.filter((other) => other !== channel.id && rows.get(other)?.status !== 'DELETED');
      if (isDefault && others.length >= limits.defaultChannelsMax) return [];
      return [{ type: 'DefaultChannelsSet', channelIds: isDefault ? [...others, channel.id] : others }];
    })
    .catch(rethrowAsApiError);
  if (value.ids.includes(channel.id) !== isDefault) return fail('too-many-default-channels', 'id');
  // The payload must show the setting even if another gateway has just made the same change.
  await context.services.settings.refresh(defaultChannels).catch(rethrowAsApiError);
  return currentResult(context, channel.id);
}

/** @throws UNAUTHENTICATED, FORBIDDEN */
export async function enrollMembers(context: Context, { id }: Input): Promise<ChannelResult> {
  const { database, settings } = context.services;
  if (!isProduct(context)) await requireModerator(context);
  const channel = (await findCurrentView(context, id))?.channel;
  if (channel === undefined) return fail('channel-not-found', 'id');
  if (channel.status === 'SUSPENDED') return fail('channel-suspended', 'id');
  const { value: defaults } = await settings.refresh(defaultChannels).catch(rethrowAsApiError);
  if (!defaults.ids.includes(channel.id)) return fail('channel-not-default', 'id');
  await startEnrollment(database, channel.id);
  return currentResult(context, channel.id);
}

export const isDefaultChannel = ({ services }: Context, { id, status }: ChannelRow): boolean =>
  status !== 'DELETED' && services.settings.current(defaultChannels).ids.includes(id);

export async function getEnrollment(context: Context, channel: ChannelRow): Promise<Enrollment | null> {
  if (!isDefaultChannel(context, channel) || !(isProduct(context) || (await isStaff(context)))) return null;
  return (await findEnrollment(context.services.database, channel.id)) ?? null;
}
