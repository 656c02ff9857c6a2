import { newCommandId, type UserId } from '../../../events/ids.ts';
import { loadExternalId } from '../../identity/external-users/service/read.ts';
import type { Context } from '../../model/context.ts';
import type { JobServices } from '../../model/jobs/job.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ChannelRules } from '../../model/values/channel.ts';
import type { NotifyDefault } from './events.ts';

// A product's channels notify nobody unless it asks for that. Its programs may predate the default, and would get notifications that they
// do not expect.

export const suitsNotifications = ({ access, posting }: ChannelRules): boolean => access !== 'OPEN' || posting === 'MANAGERS';

/** The default of a new channel whose creator has not chosen one. */
export async function chooseFirstDefault(context: Context, rules: ChannelRules): Promise<NotifyDefault> {
  const isOfProduct = context.hasServerKey || (await loadExternalId(context, context.viewerId!)) !== null;
  return suitsNotifications(rules) && !isOfProduct ? 'ON' : 'OFF';
}

const channelsPerBatch = 200;

const hasExternalId = (id: string) => `exists (select from ${live}.external_users where external_users.user_id = ${id})`;

/**
 * Gives a default to channels from before there were any. Its position in the log separates their earlier members, for whom nothing
 * changes, from the later ones. Returns whether more channels may be left.
 * @throws if a command had no outcome
 */
export async function initializeBatch(services: JobServices): Promise<boolean> {
  const { database, backgroundCommands, random } = services;
  await waitForLogTail(services);
  const channels = await database.query<ChannelRules & { id: UserId; isOfProduct: boolean }>({
    text: `select id, access, posting, not exists (select from ${live}.channel_managers manager
        where channel_id = channels.id and not ${hasExternalId('manager.user_id')}) as "isOfProduct"
      from ${live}.channels where not deleted and not ${hasExternalId('channels.id')}
        and not exists (select from ${live}.notify_defaults where channel_id = channels.id) limit ${channelsPerBatch}`,
  });
  const replies = await Promise.all(
    channels.map((channel) => {
      const setting = suitsNotifications(channel) && !channel.isOfProduct ? 'NEW_MEMBERS' : 'OFF';
      const command = { type: 'InitializeNotifyDefault', setting, byOperator: true } as const;
      return backgroundCommands.sendAll(channel.id, [{ commandId: newCommandId(random), clientChose: false, command }]);
    }),
  );
  const undecided = replies.flat().find(({ outcome }) => outcome !== 'accepted' && outcome !== 'rejected');
  if (undecided) throw new Error(`the outcome of InitializeNotifyDefault is "${undecided.outcome}"`);
  return channels.length === channelsPerBatch;
}
