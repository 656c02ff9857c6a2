import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import { apiError } from '../../../../gateway/errors.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { OutboxPorts } from '../../../model/outbox-relay.ts';
import type { UnrecordedRows } from '../../../model/unrecorded-rows/unrecorded-rows.ts';
import { invitationIdOf, invitationIdSql } from './codes.ts';
import { invitationStreamOf, type InvitationCreated } from './events.ts';

// Every change of an invitation is a row of `starling.invitations` first (see `outbox-relay.ts`), which is deleted once the read model has
// its events. Its row lock enforces the usage limit, and revoking works while the log is unavailable.
//
// An invitation only ever gains uses or ends. Its state is therefore the union of the row and the read model, and a stale row is harmless.
// A row with `expires_at` = 0 ends the invitation.

/** The columns that the outbox and the read model share. */
export const sharedColumns = 'code, note, uses_max, created_at, expires_at, issuer_id, issuer_role, issuer_term, channel_ids';

const pendingId = invitationIdSql('pending.code');
const isEndRecorded = `exists (select from ${live}.ended_invitations where id = ${pendingId})`;
const recordedUses = (id: string): string => `select user_id from ${live}.invitation_uses where invitation_id = ${id}`;
const unrecordedUses = `select unnest(pending.used_by) except ${recordedUses(pendingId)}`;
const isRecorded = `(${isEndRecorded}
  or (expires_at > 0 and exists (select from ${live}.invitations where id = ${pendingId}) and not exists (${unrecordedUses})))`;

export const unrecordedInvitations: UnrecordedRows<OutboxPorts> = {
  description: 'invitations',
  selectKeys: 'select code as key from starling.invitations',
  record: recordInvitation,
  clear: `delete from starling.invitations pending where code = any($1) and ${isRecorded}`,
};

/** The current state of the invitations. Wait for the end of the log before you admit someone on this basis. */
export const currentInvitations = `(
  select ${pendingId} as id, ${sharedColumns}, array(select unnest(used_by) union ${recordedUses(pendingId)}) as used_by
    from starling.invitations pending where not ${isEndRecorded}
  union all
  select id, ${sharedColumns}, array(${recordedUses('recorded.id')})
    from ${live}.invitations recorded where not exists (select from starling.invitations pending where pending.code = recorded.code)
  ) invitations`;

/** Locks the invitation's row until the transaction ends, creating it from the read model if necessary. Returns false if there is none. */
export async function lockInvitation(db: Queryable, code: string): Promise<boolean> {
  if ((await db.query({ text: 'select from starling.invitations where code = $1 for update', values: [code] })).length > 0) return true;
  const created = await db.query({
    text: `insert into starling.invitations (${sharedColumns}) select ${sharedColumns} from ${live}.invitations where id = $1
      on conflict (code) do update set code = excluded.code returning 1`,
    values: [invitationIdOf(code)],
  });
  return created.length > 0;
}

/**
 * Records the invitation's pending changes.
 * @throws NOT_CAUGHT_UP
 * @throws as `OutboxRelay.append` does.
 */
export async function recordInvitation({ database, outboxRelay }: OutboxPorts, code: string): Promise<void> {
  const stream = invitationStreamOf(invitationIdOf(code));
  // Two attempts are enough: a writer who wins the second one read the row after this call began, and so has recorded its changes.
  for (let attempt = 0; attempt < 2; attempt++) {
    const head = await outboxRelay.head(stream);
    if (head !== 'no-stream' && !(await outboxRelay.waitFor(head.position))) throw apiError('NOT_CAUGHT_UP');
    const [first, ...others] = await pendingEvents(database, code, head === 'no-stream');
    if (first === undefined) break;
    const position = await outboxRelay.append(stream, head, [first, ...others]);
    if (position === undefined) continue;
    await outboxRelay.waitFor(position);
    break;
  }
  await deleteRecordedInvitations(database, code);
}

export async function deleteRecordedInvitations(db: Queryable, code: string | null = null): Promise<void> {
  await db.query({
    text: `delete from starling.invitations pending where ($1::text is null or code = $1) and ${isRecorded}`,
    values: [code],
  });
}

async function pendingEvents(db: Queryable, code: string, isNew: boolean): Promise<DomainEvent[]> {
  const [row] = await db.query<
    Omit<InvitationCreated, 'type' | 'invitationId' | 'channelIds'> & { userIds: UserId[]; channelIds: UserId[] | null }
  >({
    text: `select code, note, uses_max as uses, created_at::float8 as "createdAt", expires_at::float8 as "expiresAt",
        json_build_object('id', issuer_id, 'role', coalesce(issuer_role, 'OPERATOR'), 'term', issuer_term) as issuer,
        array(${unrecordedUses}) as "userIds", channel_ids as "channelIds"
      from starling.invitations pending where code = $1 and not ${isEndRecorded}`,
    values: [code],
  });
  if (row === undefined) return [];
  const { userIds, channelIds, ...details } = row;
  const invitationId = invitationIdOf(code);
  if (details.expiresAt === 0) return [{ type: 'InvitationEnded', invitationId }];
  const events: DomainEvent[] = isNew ? [{ type: 'InvitationCreated', invitationId, ...details, ...(channelIds && { channelIds }) }] : [];
  return userIds.length > 0 ? [...events, { type: 'InvitationUsed', invitationId, userIds }] : events;
}
