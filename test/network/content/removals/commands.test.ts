import { describe, test } from 'vitest';
import { annRegistered, ann, given, post1 as postId } from '../../../support/given.ts';
import type { RemovalAuthority } from '../../../../src/network/content/removals/authority.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { removalEvents } from '../../../../src/network/content/removals/commands.ts';

const posted: UserEvent[] = [annRegistered, { type: 'PostCreated', postId, text: 'hello' }];
const removedBy = (authority: RemovalAuthority) => [...posted, ...removalEvents({ postId, authority })];
const command = (type: 'RemovePost' | 'RestorePost', authority: RemovalAuthority) =>
  ({ type, postId, authority, byOperator: true }) as const;
const restored = (authority: RemovalAuthority): UserEvent => ({ type: 'PostRestored', postId, authority });
const purged: UserEvent = { type: 'PostPurged', postId };

describe('RemovePost', () => {
  test('records a restorable deletion, even for a suspended author', () =>
    given(...posted, { type: 'AccountSuspended' })
      .when(command('RemovePost', 'MANAGER'))
      .isAcceptedWith(
        { type: 'PostRemoved', postId, authority: 'MANAGER' },
        { type: 'PostDeleted', postId, byOperator: true, restorable: true },
      ));
  test('takes over a removal of a lower rank', () =>
    given(...removedBy('MANAGER'))
      .when(command('RemovePost', 'SERVER'))
      .isAcceptedWith({ type: 'PostRemoved', postId, authority: 'SERVER' }));
  test.for(['SERVER', 'STAFF'] as const)('leaves a removal by %s alone', (authority) =>
    given(...removedBy(authority))
      .when(command('RemovePost', 'SERVER'))
      .isAcceptedWithNothingToRecord(),
  );
});

describe('RestorePost', () => {
  const restore = command('RestorePost', 'MANAGER');
  test('ignores a live post', () =>
    given(...posted)
      .when(restore)
      .isAcceptedWithNothingToRecord());
  test('refuses what staff removed', () =>
    given(...removedBy('STAFF'))
      .when(restore)
      .isRejectedWith('removed-by-staff'));
  test('forgets who made an earlier removal', () =>
    given(...removedBy('STAFF'), restored('STAFF'), ...removalEvents({ postId, authority: 'MANAGER' }))
      .when(restore)
      .isAcceptedWith(restored('MANAGER')));
  test('refuses a purged post', () =>
    given(...removedBy('MANAGER'), purged)
      .when(restore)
      .isRejectedWith('post-not-restorable'));
  test('refuses what was removed before 0.6.0', () =>
    given(...posted, { type: 'ChannelPostRemoved', postId }, { type: 'PostDeleted', postId, byOperator: true })
      .when(restore)
      .isRejectedWith('post-not-restorable'));
});

test('DeletePost purges a removed post', () =>
  given(...removedBy('STAFF'))
    .when({ type: 'DeletePost', postId, authorId: ann })
    .isAcceptedWith(purged));

test('PurgePost spares a post that was restored', () =>
  given(...removedBy('MANAGER'), restored('MANAGER'))
    .when({ type: 'PurgePost', postId, byOperator: true })
    .isRejectedWith('post-not-removed'));
