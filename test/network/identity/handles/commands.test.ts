import { describe, test } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import type { Handle } from '../../../../src/platform/handle.ts';
import { ann, annRegistered, bob, given, registerAnn } from '../../../support/given.ts';

const nameId = '0c0c0c0c-0000-5000-8000-000000000003' as UserId;
const names = { handle: 'anna' as Handle, nameId, former: 'ann' as Handle, formerId: ann };
const change = (version: number) => ({ type: 'ChangeHandle', version, ...names }) as const;
const changed = { type: 'HandleChanged', version: 1, ...names } as const;
const voided = { type: 'HandleClaimsVoided', version: 1 } as const;
const claim = (number: number, more: object = {}) =>
  ({ type: 'ClaimHandle', userId: bob, version: 0, number, isKey: false, ...more }) as const;
const claimed = { type: 'HandleClaimed', userId: bob, version: 0, number: 1 } as const;

describe('ClaimHandle', () => {
  test('claims an unused name', () => given().when(claim(1)).isAcceptedWith(claimed));
  test('records nothing for a repeated claim', () => given(claimed).when(claim(1)).isAcceptedWithNothingToRecord());
  test('loses to a faster claim', () =>
    given(claimed)
      .when(claim(1, { userId: nameId }))
      .isRejectedWith('handle-taken'));
  test('does not share a claim that has another version', () =>
    given(claimed)
      .when(claim(1, { version: 1 }))
      .isRejectedWith('handle-taken'));
  test('loses to a faster sign-up', () => given(annRegistered).when(claim(1)).isRejectedWith('handle-taken'));
  test('claims the key of a deleted account', () =>
    given(annRegistered, { type: 'AccountDeleted' })
      .when(claim(1, { isKey: true }))
      .isAcceptedWith(claimed));
});

describe('RegisterUser', () => {
  test('loses to a faster claim', () => given(claimed).when(registerAnn).isRejectedWith('handle-taken'));
  test('fails once its own claim was voided', () => given(voided).when(registerAnn).isRejectedWith('handle-taken'));
});

describe('ChangeHandle', () => {
  test('changes the handle', () => given(annRegistered).when(change(0)).isAcceptedWith(changed));
  test('fails once its claim was voided', () => given(annRegistered, voided).when(change(0)).isRejectedWith('handle-taken'));
  test('fails after another change', () => given(annRegistered, changed).when(change(0)).isRejectedWith('handle-taken'));
  test('is refused to a suspended member', () =>
    given(annRegistered, { type: 'AccountSuspended' }).when(change(0)).isRejectedWith('account-suspended'));
});

test('a completed claim cannot be voided', () =>
  given(annRegistered, changed).when({ type: 'VoidHandleClaims', version: 0 }).isRejectedWith('handle-taken'));

test('a handle that may have been taken back is not forgotten', () =>
  given(annRegistered, changed).when({ type: 'ForgetHandle', version: 0, nameId: ann }).isRejectedWith('handle-taken'));
