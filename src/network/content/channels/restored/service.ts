import { limits } from '../../../../config/limits.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { findChannels } from '../queries.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import type { Context } from '../../../model/context.ts';
import { findManagedPrivateChannels } from './queries.ts';
import { rewinds } from '../../../instance/rewinds/setting.ts';

interface RestoredChannels {
  /** Milliseconds since the epoch. */
  readonly restoredAt: number;
  readonly channels: readonly ChannelRow[];
}

/**
 * Only a channel's managers know whom they had removed, and only they can repeat it.
 * @throws UNAUTHENTICATED
 */
export async function findRestoredChannels(context: Context): Promise<RestoredChannels | null> {
  const viewerId = viewerOf(context);
  const { settings, clock, database } = context.services;
  const rewind = settings.current(rewinds).at(-1);
  if (rewind === undefined || clock.now() - (rewind.resumedAt ?? Infinity) > limits.restoreNoticeMs) return null;
  const ids = await findManagedPrivateChannels(database, viewerId, rewind.commit);
  if (ids.length === 0) return null;
  const found = await findChannels(database, ids);
  return { restoredAt: rewind.time, channels: ids.flatMap((id) => found.get(id) ?? []) };
}
