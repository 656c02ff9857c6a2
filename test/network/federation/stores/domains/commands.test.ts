import { test } from 'vitest';
import type { DomainMeasure } from '../../../../../src/network/federation/stores/domains/events.ts';
import { annRegistered, given } from '../../../../support/given.ts';

const registered = { ...annRegistered, handle: 'ann@remote.example' } as typeof annRegistered;
const apply = (measure: DomainMeasure) => ({ type: 'ApplyDomainMeasure', measure, byOperator: true }) as const;
const applied = (measure: DomainMeasure) => ({ type: 'DomainMeasureApplied', measure }) as const;
const suspended = [applied('suspend'), { type: 'AccountSuspended' }] as const;

test('suspends a remote account once', () => {
  given(registered)
    .when(apply('suspend'))
    .isAcceptedWith(...suspended);
  given(registered, ...suspended)
    .when(apply('suspend'))
    .isAcceptedWithNothingToRecord();
});

test('lifts the former measure when the rule changes', () =>
  given(registered, ...suspended)
    .when(apply('limit'))
    .isAcceptedWith({ type: 'AccountRestored' }, applied('limit'), { type: 'AccountLimited' }));

test('neither takes over nor lifts a suspension by staff', () => {
  for (const measure of ['suspend', 'none'] as const)
    given(registered, { type: 'AccountSuspended' }).when(apply(measure)).isAcceptedWithNothingToRecord();
});

test('staff cannot restore a single account of a suspended domain', () =>
  given(registered, ...suspended)
    .when({ type: 'RestoreAccount', byOperator: true })
    .isRejectedWith('restricted-by-domain'));

test('never affects a local account', () => given(annRegistered).when(apply('suspend')).isAcceptedWithNothingToRecord());
