import { profilePublisher } from './activities/profiles/publisher.ts';
import type { Publisher, Trigger } from './delivery/outbox/publisher.ts';
import { postPublisher } from './activities/posts/publisher.ts';
import { repostPublisher } from './activities/interactions/repost-publisher.ts';
import { answerPublisher } from './activities/relationships/followers.ts';
import { leaveFediverseTask, leaveWhenLocalOnly } from './activities/relationships/local-only.ts';
import type { Task } from './delivery/tasks/task.ts';
import { fetchProfileTask, fetchRepliesTask } from './activities/fetches/backfill.ts';
import { backfillTask } from './activities/fetches/backfill/task.ts';
import { restorePostTask } from './activities/fetches/restore.ts';
import { groupReplyPublisher } from './activities/groups/reply-publisher.ts';
import { forwardPublisher } from './activities/posts/forwarding.ts';
import { completeNoteTask, syncPostTask } from './activities/fetches/tasks.ts';
import { catchUpAccountTask, catchUpMemberTask, catchUpWhenRestored } from './inbox/restored-accounts.ts';
import { relationPublisher } from './delivery/ledger/publisher.ts';
import { listImportTask } from './activities/list-import/task.ts';
import { messagePublisher } from './activities/messages/publisher.ts';
import { fetchRepostTask } from './activities/interactions/likes-and-reposts.ts';
import { repeatFollowTask, watchPendingFollow } from './activities/relationships/following.ts';
import { verifyMoveTask } from './activities/moves/incoming.ts';
import { movePublisher, transferAfterMove } from './activities/moves/outgoing.ts';
import { syncRedirectTask, watchRedirect } from './activities/moves/redirects.ts';
import { transferTask } from './activities/moves/transfer.ts';
import { sendTotalsAfterVote, sendTotalsTask, votePublisher } from './activities/posts/poll-publisher.ts';
import { quotePublisher } from './activities/quotes/publisher.ts';
import { requestRemotePreview } from './activities/posts/preview-request.ts';
import { previewTask } from './activities/posts/preview-task.ts';
import { reportPublisher } from './activities/reports/publisher.ts';
import { checkInboxTask } from './delivery/outbox/missing-inbox.ts';
import { recheckActorTask } from './activities/profiles/updates.ts';
import { fetchPinTask, recheckPinsTask } from './activities/profiles/pins.ts';
import { deletedFollowerPublisher } from './activities/relationships/deleted-followers.ts';
import { recheckWhenRestored, recheckAccountTask, checkFollowersTask } from './activities/agreement/recheck.ts';
import { restatedFollowPublisher } from './activities/agreement/restated-follows.ts';
import { endFollowsWhenSuspended, endFollowsTask } from './delivery/outbox/suspended-followers.ts';
import { endBlockedFollowsTask, endFollowsWhenDomainBlocked } from './activities/relationships/blocked-domains.ts';
import { recheckPostTask } from './activities/fetches/recheck.ts';
import { approvedPublisher, heldUntilApproved } from './activities/interactions/approvals.ts';
import { restrictionPublisher } from './activities/interactions/restrictions.ts';
import { recheckQuoteTask, verifyQuoteTask } from './activities/posts/quote-approvals.ts';
import { replyAnswerPublisher, verifyReplyTask } from './activities/posts/reply-approvals.ts';
import { suspensionPublisher } from './activities/suspensions/publisher.ts';

export const publishers: readonly Publisher<unknown>[] = [
  profilePublisher,
  suspensionPublisher,
  movePublisher,
  heldUntilApproved(postPublisher),
  groupReplyPublisher,
  forwardPublisher,
  heldUntilApproved(repostPublisher),
  approvedPublisher,
  replyAnswerPublisher,
  restrictionPublisher,
  answerPublisher,
  deletedFollowerPublisher,
  relationPublisher,
  restatedFollowPublisher,
  messagePublisher,
  votePublisher,
  quotePublisher,
  reportPublisher,
];

export const triggers: readonly Trigger[] = [
  catchUpWhenRestored,
  recheckWhenRestored,
  endFollowsWhenSuspended,
  leaveWhenLocalOnly,
  endFollowsWhenDomainBlocked,
  transferAfterMove,
  watchRedirect,
  watchPendingFollow,
  sendTotalsAfterVote,
  requestRemotePreview,
];

export const tasks: readonly Task<unknown>[] = [
  leaveFediverseTask,
  endBlockedFollowsTask,
  verifyMoveTask,
  syncRedirectTask,
  transferTask,
  completeNoteTask,
  syncPostTask,
  listImportTask,
  backfillTask,
  restorePostTask,
  fetchRepliesTask,
  fetchProfileTask,
  fetchRepostTask,
  recheckActorTask,
  recheckPostTask,
  verifyQuoteTask,
  recheckQuoteTask,
  verifyReplyTask,
  fetchPinTask,
  recheckPinsTask,
  repeatFollowTask,
  sendTotalsTask,
  checkInboxTask,
  catchUpAccountTask,
  catchUpMemberTask,
  previewTask,
  endFollowsTask,
  recheckAccountTask,
  checkFollowersTask,
];
