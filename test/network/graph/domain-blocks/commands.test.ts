import { test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { annRegistered, given } from '../../../support/given.ts';

const domain = 'spam.example';
const [block, unblock] = [
  { type: 'BlockDomain', domain },
  { type: 'UnblockDomain', domain },
] as const;
const [blocked, unblocked] = [
  { type: 'DomainBlocked', domain },
  { type: 'DomainUnblocked', domain },
] as const;

test('blocks a domain', () => given(annRegistered).when(block).isAcceptedWith(blocked));

test('records nothing for a domain that is blocked already', () =>
  given(annRegistered, blocked).when(block).isAcceptedWithNothingToRecord());

test('unblocks a blocked domain', () => given(annRegistered, blocked).when(unblock).isAcceptedWith(unblocked));

test('records nothing for a domain that is not blocked', () =>
  given(annRegistered, blocked, unblocked).when(unblock).isAcceptedWithNothingToRecord());

test('refuses a block beyond the limit', () => {
  const others = Array.from({ length: limits.blockedDomainsMax }, (_, index) => ({ ...blocked, domain: `${index}.example` }));
  return given(annRegistered, ...others)
    .when(block)
    .isRejectedWith('too-many-blocked-domains');
});
