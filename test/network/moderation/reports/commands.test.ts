import { describe, test } from 'vitest';
import { parseReportId } from '../../../../src/network/model/values/report-id.ts';
import { annRegistered, bob, given, post1, post2 } from '../../../support/given.ts';

const reportId = parseReportId(post2)!;
const report = { type: 'MakeReport', reportId, userId: bob, reason: 'Spam' } as const;
const reported = { ...report, type: 'ReportMade' } as const;

describe('MakeReport', () => {
  test('reports an account', () => {
    given(annRegistered).when(report).isAcceptedWith(reported);
  });

  test('reports some versions of a post', () => {
    const post = { postId: post1, versions: { first: 1, last: 2 } };
    given(annRegistered)
      .when({ ...report, ...post })
      .isAcceptedWith({ ...reported, ...post });
  });

  test('is rejected for a suspended reporter', () => {
    given(annRegistered, { type: 'AccountSuspended' }).when(report).isRejectedWith('account-suspended');
  });
});

test('CloseReport also closes the report of a suspended reporter', () => {
  const close = { type: 'CloseReport', reportId, byOperator: true } as const;
  given(annRegistered, reported).when(close).isAcceptedWith({ type: 'ReportClosed', reportId });
  given(annRegistered, reported, { type: 'AccountSuspended' }).when(close).isAcceptedWith({ type: 'ReportClosed', reportId });
});
