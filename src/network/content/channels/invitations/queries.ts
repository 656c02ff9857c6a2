import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isValidInvitation } from '../../../visibility/invitations-sql.ts';

/** Reads all of the channel's invitations. */
export async function countLapsedInvitations(db: Queryable, channelId: UserId): Promise<number> {
  const text = `select count(*)::int from ${live}.channel_invitations invitation where channel_id = $1 and not ${isValidInvitation('invitation')}`;
  return (await db.query<{ count: number }>({ text, values: [channelId] }))[0]!.count;
}
