import { accept, defineCommand } from '../../../actors/decider.ts';
import { admissionFields } from './events.ts';

/** The gateway has checked that `by` is a staff member. */
const recordAdmission = defineCommand('RecordAdmission', {
  rateLimit: 'unlimited',
  format: 7,
  fields: admissionFields,
  // The fingerprint omits `by`, so that two moderators who approve the same application create one entry.
  fingerprint: ['kind', 'count', 'until'],
  decide: ({ kind, by, count, until }) => accept({ type: 'AdmissionRecorded', kind, by, count, until }),
});

export const admissionCommands = { initial: {}, rejections: [], commands: [recordAdmission], handlers: {} } as const;
