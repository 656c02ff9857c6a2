import { accept, parseString, type CommandDefinition } from '../../../actors/decider.ts';
import { parseUserId } from '../../../events/ids.ts';
import { isAdmission, type Admission } from './events.ts';

/** The gateway has checked that `by` is a staff member. */
const recordAdmission: CommandDefinition<{ readonly type: 'RecordAdmission' } & Admission, object, never> = {
  type: 'RecordAdmission',
  rateLimit: 'unlimited',
  format: 7,
  parse({ kind, by, count, until }) {
    const fields = { kind, by: parseString(by, parseUserId), count, until };
    return isAdmission(fields) ? { type: 'RecordAdmission', ...fields } : undefined;
  },
  // The fingerprint omits `by`, so that two moderators who approve the same application create one entry.
  fingerprintFields: ({ kind, count, until }) => [kind, count, until],
  conflictKey: () => undefined,
  decide: ({ kind, by, count, until }) => accept({ type: 'AdmissionRecorded', kind, by, count, until }),
};

export const admissionCommands = { initial: {}, rejections: [], commands: [recordAdmission], handlers: {} } as const;
