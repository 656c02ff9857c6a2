import { describe, expect, it } from 'vitest';
import { decider } from '../../../../src/network/commands.ts';
import { given, annRegistered } from '../../../support/given.ts';

describe('RecordEmailAddress', () => {
  const fields = { revision: 1, address: 'ada@example.org', language: 'de', trustedSince: null } as const;
  const record = { type: 'RecordEmailAddress', ...fields, byOperator: true } as const;
  const set = { type: 'EmailAddressSet', ...fields } as const;
  const removed = { type: 'EmailAddressRemoved', revision: 3 } as const;

  it('records an address and its removal, even if revisions were skipped', () => {
    given(annRegistered).when(record).isAcceptedWith(set);
    given(annRegistered, set)
      .when({ ...record, revision: 3, address: '' })
      .isAcceptedWith(removed);
  });

  it('ignores a repeated or older revision, also after erasure', () => {
    given(annRegistered, set).when(record).isAcceptedWithNothingToRecord();
    given(annRegistered, { ...set, address: '' }, removed)
      .when({ ...record, revision: 2 })
      .isAcceptedWithNothingToRecord();
  });

  it('applies to a suspended account, but not to a deleted one', () => {
    given(annRegistered, { type: 'AccountSuspended' }).when(record).isAcceptedWith(set);
    given(annRegistered, { type: 'AccountDeleted' }).when(record).isRejectedWith('user-not-found');
  });

  it.for([{ revision: 0 }, { address: 'a\0' }, { language: 'xx' }, { trustedSince: '1' }])('does not parse %j', (wrong) => {
    expect(decider.definitions.get(record.type)!.parse({ ...record, ...wrong })).toBeUndefined();
  });
});
