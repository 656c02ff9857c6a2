import { accept, defineCommand, type ActorState } from '../../../actors/decider.ts';
import { admissionFields } from './events.ts';
import { field } from '../../../events/fields.ts';

/** The gateway has checked that `by` is a staff member. */
const recordAdmission = defineCommand('RecordAdmission', {
  rateLimit: 'unlimited',
  format: 7,
  fields: admissionFields,
  // The fingerprint omits `by`, so that two moderators who approve the same application create one entry.
  fingerprint: ['kind', 'count', 'until'],
  decide: ({ kind, by, count, until }) => accept({ type: 'AdmissionRecorded', kind, by, count, until }),
});

/** Unlike staff, members have a rate limit. */
const recordMemberInvitation = defineCommand('RecordMemberInvitation', {
  rateLimit: 'profile',
  format: 8,
  fields: { count: field.integer, until: field.integer },
  fingerprint: ['count', 'until'],
  decide: ({ count, until }, { userId }: ActorState) =>
    accept({ type: 'AdmissionRecorded', kind: 'INVITATION_CREATED', by: userId, count, until }),
});

export const admissionCommands = {
  initial: {},
  rejections: [],
  commands: [recordAdmission, recordMemberInvitation],
  handlers: {},
} as const;
