import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isChannelId, parseChannelId } from '../../model/values/channel.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';

// A report or a decision concerns the present managers of its channel, and those of its time. They are told what a moderated user is told.
// If they are staff, they see no more than that, so stepping down does not let them read who reported them.

const concernedTerms = (channel: string, place: string) =>
  `from ${live}.manager_terms term where term.channel_id = ${channel} and (term.ended is null or ${place} between term.place and term.ended)`;

/** An SQL condition. Its arguments are parameters or qualified columns. */
export const isConcerned = (user: string, channel: string, place: string): string =>
  `exists (select ${concernedTerms(channel, place)} and term.user_id = ${user} offset 0)`;

/** An SQL condition: the user can act for the channel now. */
export const isManaging = (user: '$1', channel: string): string =>
  `(exists (select from ${live}.channel_managers manager where (manager.channel_id, manager.user_id) = (${channel}, ${user}) offset 0)
    and not ${isInactive(user)})`;

/** An SQL array of the users whom the appealed decision concerns. `appeal` is a row of `open_appeals`. */
export const managersOfAppeal = `array(select term.user_id ${concernedTerms(
  'appeal.user_id',
  `(select max(decision.place) from ${live}.mod_record decision
    where (decision.user_id, decision.decision_id, decision.kind) = (appeal.user_id, appeal.decision_id, 'DECISION'))`,
)})`;

/** The user with this id, or the present managers of the channel with this id. */
export async function findConcerned(db: Queryable, id: UserId): Promise<UserId[]> {
  if (!isChannelId(id)) return [id];
  const found = await db.query<{ id: UserId }>({
    text: `select user_id as id from ${live}.channel_managers where channel_id = $1`,
    values: [id],
  });
  return found.map((manager) => manager.id);
}

/** Returns undefined unless the user can act for this channel. */
export async function findManagedChannel(db: Queryable, user: UserId, input: string): Promise<UserId | undefined> {
  const id = parseChannelId(input);
  return id && (await db.query({ text: `select where ${isManaging('$1', '$2::uuid')}`, values: [user, id] })).length > 0 ? id : undefined;
}
