import { defineEvent, defineIdEvent, isId, isText } from '../../../../events/event-types.ts';
import type { StreamName, UserId } from '../../../../events/ids.ts';
import type { Issuer } from '../../accounts/issuers.ts';

export const invitationStreamOf = (invitationId: string): StreamName => `invitation-${invitationId}` as StreamName;

/** Times are in milliseconds since the epoch. */
export type InvitationCreated = {
  readonly type: 'InvitationCreated';
  /** A hash of the code, so that an ended invitation is still recognized after its code has been erased. */
  readonly invitationId: string;
  readonly code: string;
  readonly note: string;
  readonly uses: number;
  readonly createdAt: number;
  readonly expiresAt: number;
  readonly issuer: Issuer;
};

/** A use is recorded before its account is created, so a user in this list may not exist. */
export type InvitationUsed = { readonly type: 'InvitationUsed'; readonly invitationId: string; readonly userIds: readonly UserId[] };

/** The invitation was revoked, has expired, or has lost its issuer. This is the last event of its stream, and may be the only one. */
export type InvitationEnded = { readonly type: 'InvitationEnded'; readonly invitationId: string };

/** In the new member's stream, in the commit that creates the account. It outlasts the invitation. */
export type InviterRecorded = { readonly type: 'InviterRecorded'; readonly inviterId: UserId };

type CreatedFields = [string, string, string, number, number, number, Issuer['id'], Issuer['role'], Issuer['term']];

const invitationKey = () => 'invitation';

export const invitationEvents = {
  InvitationCreated: defineEvent<InvitationCreated, CreatedFields>({
    version: 1,
    generation: 5,
    personal: ['code', 'note'],
    redaction: { rules: [{ fields: ['code', 'note'], until: invitationKey }] },
    toFields: ({ invitationId, code, note, uses, createdAt, expiresAt, issuer }) => [
      invitationId,
      code,
      note,
      uses,
      createdAt,
      expiresAt,
      issuer.id,
      issuer.role,
      issuer.term,
    ],
    fits: ([invitationId, code, note, uses, createdAt, expiresAt, id, role, term, ...rest]) =>
      [invitationId, role].every(isId) &&
      [code, note].every(isText) &&
      [uses, createdAt, expiresAt].every(Number.isSafeInteger) &&
      (id === null || isId(id)) &&
      (term === null || Number.isSafeInteger(term)) &&
      rest.length === 0,
    fromFields: ([invitationId, code, note, uses, createdAt, expiresAt, id, role, term]) => ({
      type: 'InvitationCreated',
      invitationId,
      code,
      note,
      uses,
      createdAt,
      expiresAt,
      issuer: { id, role, term },
    }),
  }),

  InvitationUsed: defineEvent<InvitationUsed, [string, readonly UserId[]]>({
    version: 1,
    generation: 5,
    personal: ['userIds'],
    redaction: { rules: [{ fields: ['userIds'], until: invitationKey, redact: (event) => ({ ...event, userIds: [] }) }] },
    toFields: ({ invitationId, userIds }) => [invitationId, userIds],
    fits: ([invitationId, userIds, ...rest]) => isId(invitationId) && Array.isArray(userIds) && userIds.every(isId) && rest.length === 0,
    fromFields: ([invitationId, userIds]) => ({ type: 'InvitationUsed', invitationId, userIds }),
  }),

  InvitationEnded: defineIdEvent<InvitationEnded>('InvitationEnded', 'invitationId', 5, { ends: invitationKey }),

  InviterRecorded: defineIdEvent<InviterRecorded>('InviterRecorded', 'inviterId', 5, { placeholder: true }),
};
