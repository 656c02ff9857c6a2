import { test } from 'vitest';
import { annRegistered, given, post1 as postId } from '../../../../support/given.ts';

const registered = { ...annRegistered, handle: 'ann@remote.example' } as typeof annRegistered;
const created = { type: 'PostCreated', postId, text: 'Hello' } as const;
const deleted = { type: 'PostDeleted', postId } as const;
const expire = { type: 'ExpirePost', postId } as const;

test('expires a remote post, even while its author is suspended', () =>
  given(registered, created, { type: 'AccountSuspended' }).when(expire).isAcceptedWith(deleted, { type: 'PostExpired', postId }));

test('does not mark a deleted post as expired, which would let it be fetched again', () =>
  given(registered, created, deleted).when(expire).isAcceptedWithNothingToRecord());

test('never expires a local post', () => given(annRegistered, created).when(expire).isAcceptedWithNothingToRecord());
