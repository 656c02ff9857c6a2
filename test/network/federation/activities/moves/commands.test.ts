import { test } from 'vitest';
import { limits } from '../../../../../src/config/limits.ts';
import type { UserId } from '../../../../../src/events/ids.ts';
import { annRegistered, bob, given } from '../../../../support/given.ts';

const alias = { aliasId: bob, handle: 'bob@remote.example', uri: 'https://remote.example/bob' };
const add = { type: 'AddAlias', ...alias } as const;
const added = { type: 'AliasAdded', ...alias } as const;

test('adds and removes an alias once', () => {
  given(annRegistered).when(add).isAcceptedWith(added);
  given(annRegistered, added).when(add).isAcceptedWithNothingToRecord();
  given(annRegistered, added).when({ type: 'RemoveAlias', aliasId: bob }).isAcceptedWith({ type: 'AliasRemoved', aliasId: bob });
  given(annRegistered).when({ type: 'RemoveAlias', aliasId: bob }).isAcceptedWithNothingToRecord();
});

test('limits the number of aliases', () => {
  const others = Array.from({ length: limits.aliasesMax }, (_, index) => ({
    ...added,
    aliasId: `0c0c0c0c-0000-5000-8000-${String(index).padStart(12, '0')}` as UserId,
  }));
  given(annRegistered, ...others)
    .when(add)
    .isRejectedWith('too-many-aliases');
});

test('records a move and its cancellation once', () => {
  const moved = { type: 'AccountMoved', targetId: bob } as const;
  given(annRegistered).when({ type: 'MoveAccount', targetId: bob }).isAcceptedWith(moved);
  given(annRegistered, moved).when({ type: 'MoveAccount', targetId: bob }).isAcceptedWithNothingToRecord();
  given(annRegistered, moved).when({ type: 'MoveAccount', targetId: null }).isAcceptedWith({ type: 'AccountMoveCanceled' });
  given(annRegistered).when({ type: 'MoveAccount', targetId: null }).isAcceptedWithNothingToRecord();
});
