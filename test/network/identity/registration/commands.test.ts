import { describe, test } from 'vitest';
import { ann, annRegistered, bob, given } from '../../../support/given.ts';

describe('RecordAdmission', () => {
  test.each([
    { kind: 'INVITATION_CREATED', by: ann, count: 5, until: 60_000 },
    { kind: 'INVITATION_REVOKED', by: ann, count: 5, until: 60_000 },
    { kind: 'APPLICATION_APPROVED', by: bob, count: null, until: null },
    { kind: 'APPLICATIONS_REFUSED', by: ann, count: 2, until: null },
  ] as const)('always records $kind', (admission) => {
    const record = { type: 'RecordAdmission', ...admission } as const;
    const recorded = { type: 'AdmissionRecorded', ...admission } as const;
    given(annRegistered).when(record).isAcceptedWith(recorded);
    given(annRegistered, recorded).when(record).isAcceptedWith(recorded);
  });
});
