import { readModelTable } from '../../../model/declarations/table.ts';
import { wasDeleted } from '../../accounts/inactive-accounts.ts';

/** Invitations that have not ended, including those that are used up. Times are in milliseconds since the epoch. */
const invitations = readModelTable({
  name: 'invitations',
  columns: {
    id: 'text not null',
    place: 'bigint not null',
    code: 'text not null',
    note: 'text not null',
    uses_max: 'integer not null',
    created_at: 'bigint not null',
    expires_at: 'bigint not null',
    issuer_id: 'uuid',
    issuer_role: 'text not null',
    issuer_term: 'integer',
    channel_ids: 'text[]',
  },
  key: ['id'],
  readsSystemStreams: true,
  addedBy: {
    InvitationCreated: ({ invitationId, code, note, uses, createdAt, expiresAt, issuer, channelIds }) => ({
      id: invitationId,
      code,
      note,
      uses_max: uses,
      created_at: createdAt,
      expires_at: expiresAt,
      issuer_id: issuer.id,
      issuer_role: issuer.role,
      issuer_term: issuer.term,
      channel_ids: channelIds?.join(' ') ?? null,
    }),
  },
  removedBy: { InvitationEnded: ({ invitationId }) => ({ id: invitationId }) },
  onAccountDeletion: { keepBecause: 'a background job ends the invitations of a deleted issuer' },
});

const invitationUses = readModelTable({
  name: 'invitation_uses',
  columns: { invitation_id: 'text not null', user_id: 'uuid not null', place: 'bigint not null' },
  key: ['invitation_id', 'user_id'],
  readsSystemStreams: true,
  addedBy: { InvitationUsed: ({ invitationId, userIds }) => userIds.map((id) => ({ invitation_id: invitationId, user_id: id })) },
  removedBy: { InvitationEnded: ({ invitationId }) => ({ invitation_id: invitationId }) },
  onAccountDeletion: { keepBecause: 'deleting an account does not give its use of an invitation back' },
});

/** Prevents a row from an older backup from reviving an invitation. */
const endedInvitations = readModelTable({
  name: 'ended_invitations',
  columns: { id: 'text not null', place: 'bigint not null' },
  key: ['id'],
  readsSystemStreams: true,
  addedBy: { InvitationEnded: ({ invitationId }) => ({ id: invitationId }) },
  onAccountDeletion: { keepBecause: 'it names no users' },
});

/** Who invited each member. Invitations from the command line have no inviter. */
const inviters = readModelTable({
  name: 'inviters',
  columns: { user_id: 'uuid not null', inviter_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id'],
  indexes: { inviters_by_inviter: '(inviter_id)' },
  addedBy: { InviterRecorded: ({ inviterId }, { user }) => ({ user_id: user, inviter_id: inviterId }) },
  unless: wasDeleted('new.inviter_id'),
  onAccountDeletion: { deleteBy: ['user_id', 'inviter_id'] },
});

export const invitationTables = [invitations, invitationUses, endedInvitations, inviters];
