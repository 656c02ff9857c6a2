import { defineEvent, isId } from '../../../events/event-types.ts';
import type { StreamName, UserId } from '../../../events/ids.ts';
import { registrationModes, type RegistrationMode } from './mode-cache.ts';

/** Holds nothing but changes of the registration mode, so its last event is the current mode. */
export const registrationStream = 'registration' as StreamName;

export type RegistrationModeChanged = { readonly type: 'RegistrationModeChanged'; readonly mode: RegistrationMode };

export const registrationEvents = {
  RegistrationModeChanged: defineEvent<RegistrationModeChanged, [RegistrationMode]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ mode }) => [mode],
    fits: ([mode, ...rest]) => registrationModes.includes(mode as RegistrationMode) && rest.length === 0,
    fromFields: ([mode]) => ({ type: 'RegistrationModeChanged', mode }),
  }),
};

export const admissionKinds = ['INVITATION_CREATED', 'INVITATION_REVOKED', 'APPLICATION_APPROVED', 'APPLICATIONS_REFUSED'] as const;

/** A staff decision about who may join. It holds no invitation code, and nothing about applicants who got no account. */
export interface Admission {
  readonly kind: (typeof admissionKinds)[number];
  readonly by: UserId;
  /** How many uses an invitation allowed, or how many applications were rejected. */
  readonly count: number | null;
  /** When an invitation was due to expire, in milliseconds since the epoch. */
  readonly until: number | null;
}

/** An entry for the moderation record. An approval is in the new member's stream, and the other kinds are in the staff member's. */
export type AdmissionRecorded = { readonly type: 'AdmissionRecorded' } & Admission;

export const admissionEvents = {
  AdmissionRecorded: defineEvent<AdmissionRecorded, [Admission['kind'], UserId, number | null, number | null]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ kind, by, count, until }) => [kind, by, count, until],
    fits: ([kind, by, count, until, ...rest]) => isAdmission({ kind, by, count, until }) && rest.length === 0,
    fromFields: ([kind, by, count, until]) => ({ type: 'AdmissionRecorded', kind, by, count, until }),
  }),
};

export function isAdmission(fields: Record<keyof Admission, unknown>): fields is Admission {
  const { kind, by, count, until } = fields;
  return admissionKinds.some((known) => known === kind) && isId(by) && [count, until].every((n) => n === null || Number.isSafeInteger(n));
}
