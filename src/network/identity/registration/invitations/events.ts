import { defineEvent, isId, isText, type EventOf } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import type { StreamName, UserId } from '../../../../events/ids.ts';
import type { Issuer } from '../../accounts/issuers.ts';
import { addedRows } from '../../../model/declarations/loss-rule.ts';
import type { CarryOver } from '../../../model/declarations/undo-rule.ts';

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
  /** The channels that its guests join. Absent if there are none. */
  readonly channelIds?: readonly UserId[];
};

type CreatedFields = [string, string, string, number, number, number, Issuer['id'], Issuer['role'], Issuer['term'], (readonly UserId[])?];

const invitationChannelsGeneration = 7;

const invitationKey = () => 'invitation';

/** A leaked invitation is often the reason for a recovery. One that was used up would otherwise admit other people than it did. */
const keepEnded: CarryOver = {
  keeps: 'the end of invitations that were revoked or used up',
  carryOver(undone, kept) {
    const [created] = kept;
    if (created === undefined || kept.at(-1)!.type === 'InvitationEnded') return [];
    const userIds = new Set([...kept, ...undone].flatMap((event) => event['userIds'] ?? []));
    const hasEnded = undone.at(-1)!.type === 'InvitationEnded' || userIds.size >= (created['uses'] as number);
    return hasEnded ? [{ type: 'InvitationEnded', invitationId: created['invitationId'] }] : [];
  },
};

export const invitationEvents = {
  InvitationCreated: defineEvent<InvitationCreated, CreatedFields>({
    version: 3,
    generation: invitationChannelsGeneration,
    // Version 2 adds the role `MEMBER`, and version 3 the channels.
    oldest({ issuer, channelIds }) {
      if (channelIds) return { version: 3, generation: invitationChannelsGeneration };
      return issuer.role === 'MEMBER' ? { version: 2, generation: 6 } : { version: 1, generation: 5 };
    },
    upcasters: { 1: (fields) => fields, 2: (fields) => fields },
    personal: ['code', 'note'],
    affects: [],
    ifUndone: 'harmless',
    redaction: {
      rules: [
        {
          fields: ['code', 'note'],
          until: invitationKey,
          repair: ({ code, invitationId }) => code === '' && { type: 'InvitationEnded', invitationId },
        },
      ],
    },
    toFields: ({ invitationId, code, note, uses, createdAt, expiresAt, issuer, channelIds }) => [
      invitationId,
      code,
      note,
      uses,
      createdAt,
      expiresAt,
      issuer.id,
      issuer.role,
      issuer.term,
      ...(channelIds ? ([channelIds] as const) : ([] as const)),
    ],
    fits: ([invitationId, code, note, uses, createdAt, expiresAt, id, role, term, channelIds = [], ...rest]) =>
      [invitationId, role].every(isId) &&
      [code, note].every(isText) &&
      [uses, createdAt, expiresAt].every(Number.isSafeInteger) &&
      (id === null || isId(id)) &&
      (term === null || Number.isSafeInteger(term)) &&
      Array.isArray(channelIds) &&
      channelIds.every(isId) &&
      rest.length === 0,
    fromFields: ([invitationId, code, note, uses, createdAt, expiresAt, id, role, term, channelIds]) => ({
      type: 'InvitationCreated',
      invitationId,
      code,
      note,
      uses,
      createdAt,
      expiresAt,
      issuer: { id, role, term },
      ...(channelIds && { channelIds }),
    }),
  }),

  /** A use is recorded before its account is created, so a user in this list may not exist. */
  InvitationUsed: defineEvent('InvitationUsed', {
    generation: 5,
    fields: { invitationId: field.nonEmptyText, userIds: field.userId.list().personal() },
    affects: [],
    ifUndone: keepEnded,
    ifLost: {
      recreate: [
        addedRows(
          'invitation_uses',
          `'invitation-' || invitation_id as stream, invitation_id as "invitationId", array[user_id] as "userIds"`,
          'invitation_id in (select id from rebuilt.invitations)',
        ),
      ],
    },
    redaction: {
      rules: [
        {
          fields: ['userIds'],
          until: invitationKey,
          repair: { noneBecause: 'uses are erased along with their invitation' },
          redact: (event) => ({ ...event, userIds: [] }),
        },
      ],
    },
  }),

  /** The invitation was revoked, has expired, or has lost its issuer. This is the last event of its stream, and may be the only one. */
  InvitationEnded: defineEvent('InvitationEnded', {
    generation: 5,
    fields: { invitationId: field.nonEmptyText },
    affects: [],
    ifUndone: keepEnded,
    ifLost: { recreate: [addedRows('ended_invitations', `'invitation-' || id as stream, id as "invitationId"`)] },
    redaction: { ends: invitationKey },
  }),

  /** In the new member's stream, in the commit that creates the account. It outlasts the invitation. */
  InviterRecorded: defineEvent('InviterRecorded', {
    generation: 5,
    fields: { inviterId: field.userId },
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
};

export type InvitationUsed = EventOf<typeof invitationEvents, 'InvitationUsed'>;
export type InvitationEnded = EventOf<typeof invitationEvents, 'InvitationEnded'>;
