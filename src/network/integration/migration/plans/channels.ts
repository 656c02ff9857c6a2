import type { UserId } from '../../../../events/ids.ts';
import { isDeleted } from '../../../identity/external-users/queries.ts';
import { externalChannelId } from '../../../model/values/channel.ts';
import type { Channels, Pass } from '../batch.ts';
import { findEntriesById, findOutdatedRows, rowKeyOf } from '../ledger/rows.ts';
import { named } from '../outcome.ts';
import { findKnownChannels, hasOwnPosts, type KnownChannel } from '../queries.ts';
import type { InvalidRows } from '../rows/invalid-rows.ts';
import type { ChannelRow } from '../rows/types.ts';
import { keptFields, readOwnChanges } from './own-changes.ts';
import { differing, missing, remaining, type Change, type Plan, type Planner } from './plan.ts';
import { findDeletionTimes, planAccountRestoration } from '../deletions/plans.ts';
import { setHolds } from '../holds/store.ts';

export function planChannels(pass: Pass): Planner<ChannelRow> {
  const { services } = pass;
  return async (rows) => {
    const channels = await findKnownChannels(
      services.database,
      rows.map(({ id }) => id),
    );
    const times = await findDeletionTimes(pass, rows);
    const plans = new Map<ChannelRow, Plan>();
    for (const row of rows) {
      const channel = channels.get(row.id);
      if (channel === undefined) plans.set(row, await planAbsent(pass, row));
      else if (row.deleted) plans.set(row, await planDeletion(pass, row, channel, times.get(row)!));
      else {
        const [update, { channelId: userId, deletedAsOf }] = [await planUpdate(pass, row, channel), channel];
        plans.set(
          row,
          deletedAsOf === null ? update : planAccountRestoration(row, { userId, actor: named('channel', row.id), deletedAsOf }, update),
        );
      }
    }
    return plans;
  };
}

/** Records which channels must get no posts, because the product may not have shown them to the same readers, and looks up the channels. */
export async function resolveChannels(
  { services, mode }: Pass,
  referenced: readonly string[],
  rows: readonly ChannelRow[],
  invalid: InvalidRows | undefined,
): Promise<Channels> {
  const channels = await findKnownChannels(services.database, [...referenced, ...rows.map(({ id }) => id)]);
  const isHeld = new Map([...(invalid?.channel.keys() ?? [])].map((id) => [id, true]));
  const outdated = await findOutdatedRows(services, rows);
  for (const { id, deleted } of rows.filter((row) => !outdated.has(row))) {
    isHeld.set(id, isHeld.get(id) === true || deleted === true);
  }
  if (mode !== 'compare')
    await setHolds(services, 'row', new Map([...isHeld].map(([id, value]) => [rowKeyOf(services, { type: 'channel', id }), value])));
  const absent = await findEntriesById(
    services,
    'channel',
    [...new Set(referenced)].filter((id) => !channels.has(id)),
  );
  const deleted = [...absent].flatMap(([id, entry]) => (entry.isDeleted ? id : []));
  const restorable = [...channels].flatMap(([id, { deletedAsOf }]) => (deletedAsOf === null ? [] : id));
  return { channels, deletedChannels: new Set([...deleted, ...restorable]) };
}

/** Returns the id for a channel that exists, or that a row has deleted. */
export function channelIdOf({ channels, deletedChannels, services }: Pass & Channels, externalId: string): UserId | undefined {
  return (
    channels.get(externalId)?.channelId ?? (deletedChannels.has(externalId) ? externalChannelId(externalId, services.namespace) : undefined)
  );
}

async function planAbsent({ services }: Pass, { id, name, description, access, posting = 'MEMBERS', deleted }: ChannelRow): Promise<Plan> {
  const [actor, channelId] = [named('channel', id), externalChannelId(id, services.namespace)];
  if (deleted) return 'unchanged';
  if (await isDeleted(services.database, channelId))
    return { code: 'channel-not-found', message: `The ${actor} was deleted, and a migration does not bring it back.` };
  const profile = { name: name!, ...(description && { bio: description }) };
  const command = { type: 'CreateChannel', profile, access: access!, posting, externalId: id } as const;
  return missing(actor, { writes: [{ userId: channelId, actor, command }] });
}

async function planDeletion(
  { services }: Pass,
  { id, permanent }: ChannelRow,
  { channelId, deletedAsOf }: KnownChannel,
  asOf: number,
): Promise<Plan> {
  if (deletedAsOf !== null && !permanent) return 'unchanged';
  const actor = named('channel', id);
  const message = 'It has been edited or has got new posts in Starling. To delete it anyway, call deleteChannel.';
  if ((await readOwnChanges(services, channelId)).fields.size > 0 || (await hasOwnPosts(services.database, channelId)))
    return remaining(actor, { refusal: { code: 'changed-in-starling', message } });
  const command = permanent ? ({ type: 'DeleteChannel', byOperator: true } as const) : ({ type: 'DeferAccountDeletion', asOf } as const);
  return remaining(actor, { writes: [{ userId: channelId, actor, command }] });
}

async function planUpdate({ services }: Pass, row: ChannelRow, channel: KnownChannel): Promise<'unchanged' | Change> {
  const actor = named('channel', row.id);
  const fields = (['name', 'description', 'access', 'posting'] as const).filter(
    (name) => row[name] !== undefined && row[name] !== channel[name],
  );
  if (fields.length === 0) return 'unchanged';
  if (row.access === 'OPEN' && channel.access !== 'OPEN') {
    const message = 'A private channel never opens, because its members wrote for each other. Send it and its posts under new ids.';
    return differing(actor, fields, { refusal: { code: 'conflict', message } });
  }
  const own = await readOwnChanges(services, channel.channelId);
  const kept = fields.filter((name) => own.fields.has(name === 'description' ? 'bio' : name));
  const applied = new Set(fields.filter((name) => !kept.includes(name)));
  const command = {
    type: 'MigrateChannel',
    version: own.version,
    profile: { ...(applied.has('name') && { name: row.name! }), ...(applied.has('description') && { bio: row.description! }) },
    ...(applied.has('access') && { access: row.access! }),
    ...(applied.has('posting') && { posting: row.posting! }),
  } as const;
  return differing(actor, fields, {
    writes: applied.size > 0 ? [{ userId: channel.channelId, actor, command }] : [],
    refusal: keptFields(kept),
  });
}
