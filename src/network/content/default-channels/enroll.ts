import type { CommandClient } from '../../../actors/command-client.ts';
import { newCommandId, type UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { NetworkServices } from '../../model/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, isInactive } from '../../visibility/accounts-sql.ts';
import { defaultChannels, withoutInactive } from './setting.ts';

// A gateway locks an enrollment's row for one batch. If it is killed, the lock ends with its connection, and the batch is repeated.
//
// A repetition is harmless, because a departure is recorded in the channel's stream alone. The actor of anyone who has ever joined still has
// their follow, and ignores another. Someone who leaves between the query and the command is therefore not added again either.

export type EnrollServices = Pick<NetworkServices, 'database' | 'random' | 'systemStreams' | 'logId' | 'logTail' | 'caughtUp'> & {
  readonly backgroundCommands: CommandClient;
};

/** It bounds the read model's backlog, and how many users can still be added after the channel is suspended. */
export const usersPerBatch = 200;

interface Claimed {
  readonly channelId: UserId;
  readonly afterPlace: string;
  readonly lastPlace: string;
}

/**
 * Processes one batch of an enrollment. Returns false if there is none that this gateway can work on.
 * @throws if a command had no outcome. The batch then starts again in the next round.
 */
export async function enrollBatch(services: EnrollServices): Promise<boolean> {
  const { database } = services;
  const waiting = await database.query<{ id: UserId }>({
    name: 'unfinished-channel-enrollments',
    text: 'select channel_id as id from starling.channel_enrollments where not finished',
  });
  if (waiting.length === 0) return false;
  await waitForLogTail(services);
  const defaults = (await defaultChannels.read(services.systemStreams.log)).value.ids;
  const ids = waiting.map(({ id }) => id);
  const canceled = ids.filter((id) => !defaults.includes(id));
  if (canceled.length > 0)
    await database.query({ text: 'delete from starling.channel_enrollments where channel_id = any($1)', values: [canceled] });
  const active = await withoutInactive(
    database,
    ids.filter((id) => defaults.includes(id)),
  );
  return database.transaction({}, async (db) => {
    // A throttled batch can take longer than the usual timeout.
    await db.query({ text: `set local idle_in_transaction_session_timeout = '2min'` });
    const [claimed] = await db.query<Claimed>({
      text: `select channel_id as "channelId", after_place as "afterPlace", last_place as "lastPlace" from starling.channel_enrollments
        where channel_id = any($1) and not finished limit 1 for update skip locked`,
      values: [active],
    });
    if (claimed) await addNextUsers(services, db, claimed);
    return claimed !== undefined;
  });
}

const hasRow = (table: string) => `exists (select from ${live}.${table} where (channel_id, user_id) = ($1, users.id) offset 0)`;

/** A ban begins with a departure. Someone who is invited answers the invitation. */
const isSkipped = `${isInactive('users.id')} or ${doesFollow('users.id', '$1')} or ${hasRow('channel_departures')} or ${hasRow('channel_invitations')}`;

async function addNextUsers({ backgroundCommands, random }: EnrollServices, db: Queryable, claimed: Claimed): Promise<void> {
  const { channelId, afterPlace, lastPlace } = claimed;
  const users = await db.query<{ id: UserId; place: string; isSkipped: boolean }>({
    text: `select id, place, ${isSkipped} as "isSkipped" from ${live}.users
      where host is null and place > $2 and place <= $3 order by place limit ${usersPerBatch}`,
    values: [channelId, afterPlace, lastPlace],
  });
  const command = { type: 'FollowUser', followeeId: channelId } as const;
  const replies = await Promise.all(
    users
      .filter((user) => !user.isSkipped)
      .map(({ id }) => backgroundCommands.sendAll(id, [{ commandId: newCommandId(random), clientChose: false, command }])),
  );
  const undecided = replies.flat().find(({ outcome }) => outcome !== 'accepted' && outcome !== 'rejected');
  if (undecided) throw new Error(`the outcome of FollowUser is "${undecided.outcome}"`);
  await db.query({
    text: 'update starling.channel_enrollments set after_place = $2, processed = processed + $3, finished = $4 where channel_id = $1',
    values: [channelId, users.at(-1)?.place ?? afterPlace, users.length, users.length < usersPerBatch],
  });
}
