import { test } from 'vitest';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import { annRegistered, given } from '../../../support/given.ts';

const postId = '01890000-0000-7000-8000-000000000001' as PostId;
const created = { type: 'PostCreated', postId, text: 'Hello' } as const;
const narrowed = { type: 'PostNarrowed', postId, visibility: 'followers' } as const;

test('a followers-only post is neither narrowed again nor made unlisted', () => {
  for (const visibility of ['followers', 'unlisted'] as const)
    given(annRegistered, created, narrowed)
      .when({ type: 'NarrowPost', postId, visibility, byOperator: true })
      .isAcceptedWithNothingToRecord();
});

test('an edit that was prepared before a narrowing gets the narrower audience', () => {
  const edit = { postId, number: 1, text: 'Secret', formerHandles: [] };
  given(annRegistered, created, narrowed)
    .when({ type: 'EditPost', ...edit, details: {}, asked: '', changesNothing: false })
    .isAcceptedWith({ type: 'PostEdited', ...edit, details: { visibility: 'followers' } });
});
