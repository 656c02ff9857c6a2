import { expect, test } from 'vitest';
import { budgetDomainOf } from '../../../src/network/federation/stores/budgets/domain.ts';
import { isRetractionOrAnswer } from '../../../src/network/federation/inbox/admit.ts';

test.for([
  ['a.b.example.org:8443', 'example.org'],
  ['example.org.', 'example.org'],
  ['social.example.co.uk', 'example.co.uk'],
  ['social.example.de', 'example.de'],
  ['192.0.2.1:4001', '192.0.2.1'],
  ['[2001:db8::1]:4001', '2001:db8:0::/48'],
  ['[2001:db8:0:5:1:2:3:4]', '2001:db8:0::/48'],
])('%s uses the budget of %s', ([host, domain]) => {
  expect(budgetDomainOf(host!)).toBe(domain);
});

const actor = 'https://remote.example/bob';

test.for([
  [true, { type: 'Undo', object: { type: 'Follow' } }],
  [true, { type: 'Update', object: { type: 'Tombstone' } }],
  [true, { type: 'Update', object: { type: 'Person', id: actor, suspended: true } }],
  [false, { type: 'Update', object: { type: 'Note', id: `${actor}/1`, suspended: true } }],
  [false, { type: 'Update', object: { type: ['Note', 'Tombstone'] } }],
  [false, { type: ['Delete', 'Create'], object: { type: 'Note' } }],
  [false, { type: 'Undo', object: { type: 'Delete' } }],
] as const)('may use the reserve: %s for %j', ([expected, activity]) => {
  expect(isRetractionOrAnswer({ ...activity, actor }, 1_000)).toBe(expected);
});
