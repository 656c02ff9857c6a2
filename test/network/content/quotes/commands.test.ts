import { describe, test } from 'vitest';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { annRegistered, given, post1, post2 } from '../../../support/given.ts';

describe('RevokeQuote', () => {
  const posted: UserEvent = { type: 'PostCreated', postId: post1, text: 'hello' };
  const revoke = { type: 'RevokeQuote', postId: post2, quotedId: post1 } as const;
  const revoked: UserEvent = { type: 'QuoteRevoked', postId: post2 };

  test('revokes a quote of the user’s own post', () => given(annRegistered, posted).when(revoke).isAcceptedWith(revoked));
  test('ignores a revoked quote', () => given(annRegistered, posted, revoked).when(revoke).isAcceptedWithNothingToRecord());
  test('ignores a quote of a deleted post', () =>
    given(annRegistered, posted, { type: 'PostDeleted', postId: post1 }).when(revoke).isAcceptedWithNothingToRecord());
  test("rejects a quote of someone else's post", () => given(annRegistered).when(revoke).isRejectedWith('not-quoted'));
});
