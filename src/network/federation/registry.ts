import { profilePublisher } from './documents/publisher.ts';
import type { Publisher, Reaction } from './outbox/publisher.ts';
import { postPublisher } from './posts/publisher.ts';
import { repostPublisher } from './reactions/repost-publisher.ts';
import { answerPublisher } from './relationships/followers.ts';
import { leaveFediverseTask, leaveWhenLocalOnly } from './relationships/local-only.ts';
import type { Task } from './tasks/task.ts';
import { fetchProfileTask, fetchRepliesTask } from './fetches/backfill.ts';
import { backfillTask } from './fetches/backfill/task.ts';
import { restorePostTask } from './fetches/restore.ts';
import { groupReplyPublisher } from './groups/reply-publisher.ts';
import { forwardPublisher } from './posts/forwarding.ts';
import { completeNoteTask, syncPostTask } from './fetches/tasks.ts';
import { catchUpAccountTask, catchUpWhenRestored } from './inbox/restored-accounts.ts';
import { relationPublisher } from './ledger/publisher.ts';
import { listImportTask } from './list-import/task.ts';
import { messagePublisher } from './messages/publisher.ts';
import { fetchRepostTask } from './reactions/incoming.ts';
import { repeatFollowTask, watchPendingFollow } from './relationships/following.ts';
import { verifyMoveTask } from './moves/incoming.ts';
import { movePublisher, transferAfterMove } from './moves/outgoing.ts';
import { syncRedirectTask, watchRedirect } from './moves/redirects.ts';
import { transferTask } from './moves/transfer.ts';
import { sendTotalsAfterVote, sendTotalsTask, votePublisher } from './polls/outgoing.ts';
import { quotePublisher } from './quotes/publisher.ts';
import { requestRemotePreview } from './previews/request.ts';
import { previewTask } from './previews/task.ts';
import { reportPublisher } from './reports/publisher.ts';
import { checkInboxTask } from './outbox/missing-inbox.ts';
import { recheckActorTask } from './updates/actors.ts';
import { fetchPinTask, recheckPinsTask } from './updates/pins.ts';
import { deletedFollowerPublisher } from './relationships/deleted-followers.ts';
import { recheckWhenRestored, recheckAccountTask, checkFollowersTask } from './agreement/recheck.ts';
import { restatedFollowPublisher } from './agreement/restated-follows.ts';
import { endFollowsWhenSuspended, endFollowsTask } from './outbox/suspended-followers.ts';
import { endBlockedFollowsTask, endFollowsWhenDomainBlocked } from './blocked-follows/enforce.ts';
import { recheckPostTask } from './fetches/recheck.ts';
import { approvedPublisher, heldUntilApproved } from './interactions/approvals.ts';
import { restrictionPublisher } from './interactions/restrictions.ts';
import { recheckQuoteTask, verifyQuoteTask } from './posts/quote-approvals.ts';
import { replyAnswerPublisher, verifyReplyTask } from './posts/reply-approvals.ts';
import { suspensionPublisher } from './suspensions/publisher.ts';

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

export const reactions: readonly Reaction[] = [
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
  previewTask,
  endFollowsTask,
  recheckAccountTask,
  checkFollowersTask,
];
