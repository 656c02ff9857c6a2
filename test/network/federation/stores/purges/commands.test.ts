import { test } from 'vitest';
import type { ReportId } from '../../../../../src/network/model/values/report-id.ts';
import { annRegistered, bob as authorId, given, post1 as postId } from '../../../../support/given.ts';

const registered = { ...annRegistered, handle: 'ann@remote.example' } as typeof annRegistered;
const reportId = postId as string as ReportId;
const purgeLike = { type: 'PurgeReaction', postId, authorId, isRepost: false } as const;

test('purges the like of a suspended account', () =>
  given(registered, { type: 'AccountSuspended' }).when(purgeLike).isAcceptedWith({ type: 'PostUnliked', postId, authorId }));

test('purges and closes the open report of a deleted account', () =>
  given(registered, { type: 'AccountDeleted' })
    .when({ type: 'PurgeReport', reportId, isOpen: true })
    .isAcceptedWith({ type: 'ReportPurged', reportId }, { type: 'ReportClosed', reportId }));

test('never purges a local account', () => given(annRegistered).when(purgeLike).isRejectedWith('user-not-found'));
