import { test } from 'vitest';
import { annRegistered, given, post1 as postId } from '../../../support/given.ts';

const registered = { ...annRegistered, handle: 'ann@remote.example' } as typeof annRegistered;
const created = { type: 'PostCreated', postId, text: 'Hello' } as const;
const policy = { reply: { allowed: [], onRequest: ['followers'] } } as const;
const setPolicy = { type: 'SetInteractionPolicy', postId, policy } as const;

test("records the policy of the author's own post", () =>
  given(registered, created).when(setPolicy).isAcceptedWith({ type: 'InteractionPolicyChanged', postId, policy }));

test("records no policy for someone else's post", () => given(registered).when(setPolicy).isAcceptedWithNothingToRecord());

test('records no policy for a deleted post', () =>
  given(registered, created, { type: 'PostDeleted', postId }).when(setPolicy).isAcceptedWithNothingToRecord());
