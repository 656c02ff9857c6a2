import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { SystemStreamPorts } from '../../model/settings/system-stream.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { deleteLinks } from '../email/links.ts';
import { endInvitation, listInvitations } from '../registration/invitations/store.ts';
import { appointments } from '../roles/appointments.ts';
import type { CommandLine } from '../roles/caller.ts';

/** Records an event even if the user already has the role, because that event is what uses up a setup link. */
export async function appointOperator(ports: SystemStreamPorts, userId: UserId): Promise<void> {
  // Someone other than the owner may hold these links, and must not gain the role.
  await deleteLinks(ports.database, userId, ['reset', 'undo']);
  await changeOperators(ports, (ids) => [...new Set([...ids, userId])]);
}

/** Also ends the invitations and reset links that the user issued, so that appointing them again does not revive any. */
export async function removeOperator({ services }: CommandLine, userId: UserId): Promise<void> {
  await changeOperators(services.systemStreams, (ids) => ids.filter((id) => id !== userId));
  await services.database.query({ text: 'delete from starling.links where issuer_id = $1', values: [userId] });
  for (const { code, issuerId } of await listInvitations(services)) if (issuerId === userId) await endInvitation(services, code);
}

/** An account that the read model does not know yet counts as active. */
export async function isAnyActive(database: Queryable, userIds: readonly UserId[]): Promise<boolean> {
  if (userIds.length === 0) return false;
  const text = `select from unnest($1::uuid[]) as listed (id) where not ${isInactive('listed.id')}`;
  return (await database.query({ text, values: [plainArray(userIds)] })).length > 0;
}

async function changeOperators(ports: SystemStreamPorts, change: (ids: readonly UserId[]) => readonly UserId[]): Promise<void> {
  await appointments.change(ports, (ids) => [{ type: 'OperatorsChanged', operatorIds: change(ids) }]);
}
