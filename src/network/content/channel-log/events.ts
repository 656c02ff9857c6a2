import { withAddedField } from '../../../events/added-field.ts';
import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field, type ValuesOf } from '../../../events/fields.ts';

export const channelLogGeneration = 8;

/** What a manager can change, in the order of a revert. Intruders leave before posts return, and posts return before they are pinned. */
export const subjectKinds = [
  'ACCESS',
  'POSTING',
  'NOTIFY_DEFAULT',
  'NAME',
  'DESCRIPTION',
  'PICTURE',
  'ROLE',
  'POST',
  'PIN',
  'LOCK',
] as const;
export type SubjectKind = (typeof subjectKinds)[number];

/** `targetId` is the id of the user or post, and otherwise of the channel. */
export const subjectFields = { kind: field.oneOf(subjectKinds), targetId: field.nonEmptyText };
export type Subject = ValuesOf<typeof subjectFields>;

const resultFields = {
  kind: subjectFields.kind,
  outcome: field.oneOf(['REVERTED', 'SUPERSEDED', 'UNAVAILABLE'] as const),
  count: field.integer,
};
export type RevertResult = ValuesOf<typeof resultFields>;

export const progressFields = {
  revertId: field.nonEmptyText,
  /** The number of batches so far. */
  batches: field.integer,
  /** The last subject that was handled. It is absent once the revert has finished. */
  cursor: field.record(subjectFields).optional(),
  /** The totals so far. */
  results: field.record(resultFields).list(),
};

// The events that these describe or cause have their own rules for a recovery.
const common = { generation: channelLogGeneration, affects: [], ifUndone: 'harmless' } as const;

export const channelLogEvents = {
  /** Follows a change in the same commit of the channel's stream, and says who made it. `by` is absent for a server key. */
  ChannelActionLogged: defineEvent('ChannelActionLogged', {
    ...common,
    fields: {
      ...subjectFields,
      /** A role, a rule, `ON` or `OFF`. A name, description or picture is not copied, so that it can be erased. */
      before: field.nonEmptyText.optional(),
      after: field.nonEmptyText.optional(),
      by: field.userId.optional(),
    },
  }),
  /** Like `ChannelActionLogged`, for a change that takes back the subject's last `undoes` actions. */
  ChannelActionReverted: defineEvent('ChannelActionReverted', { ...common, fields: { ...subjectFields, undoes: field.integer } }),
  /** `since` is in milliseconds since the epoch. */
  ChannelRevertRequested: withAddedField(
    channelLogGeneration,
    defineEvent('ChannelRevertRequested', {
      ...common,
      version: 2,
      generation: 9,
      fields: {
        revertId: field.nonEmptyText,
        managerId: field.userId,
        since: field.integer,
        by: field.userId.optional(),
        keepsAdmissions: field.flag,
      },
    }),
  ),
  ChannelRevertAdvanced: defineEvent('ChannelRevertAdvanced', { ...common, fields: progressFields }),
};

export type ChannelActionLogged = EventOf<typeof channelLogEvents, 'ChannelActionLogged'>;
