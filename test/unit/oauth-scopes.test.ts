import { expect, test } from 'vitest';
import { covers, knownScopes } from '../../src/network/identity/oauth/scopes.ts';

const coveredBy = (granted: string) => knownScopes.filter((needed) => covers([granted], needed));

test('the scope "follow" grants only follows, blocks and mutes', () => {
  const relationships = ['read', 'write'].flatMap((action) => ['blocks', 'follows', 'mutes'].map((subject) => `${action}:${subject}`));
  expect(coveredBy('follow')).toEqual(['follow', ...relationships]);
});

test('"read" grants no write, and "write" grants no read', () => {
  expect(coveredBy('read').filter((scope) => !scope.startsWith('read'))).toEqual(['profile']);
  expect(coveredBy('write').filter((scope) => !scope.startsWith('write'))).toEqual([]);
});

test('a narrow scope grants nothing else', () => {
  for (const scope of ['profile', 'push', 'read:statuses', 'write:accounts']) expect(coveredBy(scope)).toEqual([scope]);
  expect(coveredBy('read:accounts')).toEqual(['profile', 'read:accounts']);
});
