import { defineEvent } from '../../../events/event-types.ts';
import { field, type ValuesOf } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';
import { registrationModes, type RegistrationMode } from './mode-cache.ts';
import { keepStricter } from '../../model/declarations/undo-rule.ts';

/** Holds nothing but changes of the registration mode, so its last event is the current mode. */
export const registrationStream = 'registration' as StreamName;

const modesByStrictness: readonly unknown[] = ['OPEN', 'APPROVAL', 'INVITED', 'CLOSED'] satisfies RegistrationMode[];
const keepStricterMode = keepStricter('the stricter registration mode', (event) => modesByStrictness.indexOf(event?.['mode'] ?? 'OPEN'));

export const registrationEvents = {
  RegistrationModeChanged: defineEvent('RegistrationModeChanged', {
    generation: 5,
    fields: { mode: field.oneOf(registrationModes) },
    affects: ['cache'],
    ifUndone: keepStricterMode,
    ifLost: 'precaution',
  }),
};

export const admissionKinds = ['INVITATION_CREATED', 'INVITATION_REVOKED', 'APPLICATION_APPROVED', 'APPLICATIONS_REFUSED'] as const;

/** A decision about who may join. It holds no invitation code, and nothing about applicants who got no account. */
export const admissionFields = {
  kind: field.oneOf(admissionKinds),
  by: field.userId,
  /** How many uses an invitation allowed, or how many applications were rejected. */
  count: field.integer.orNull(),
  /** When an invitation was due to expire, in milliseconds since the epoch. */
  until: field.integer.orNull(),
};

export type Admission = ValuesOf<typeof admissionFields>;

export const admissionEvents = {
  /** An entry for the moderation record. An approval is in the new member's stream, and the other kinds are in that of `by`. */
  AdmissionRecorded: defineEvent('AdmissionRecorded', { generation: 5, fields: admissionFields, affects: ['cache'], ifUndone: 'harmless' }),
};
