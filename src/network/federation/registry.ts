import { profilePublisher } from './documents/publisher.ts';
import type { Publisher, Reaction } from './outbox/publisher.ts';
import { postPublisher } from './posts/publisher.ts';
import { repostPublisher } from './reactions/repost-publisher.ts';
import { answerPublisher } from './relationships/followers.ts';
import { leaveFediverseTask, leaveWhenLocalOnly } from './relationships/local-only.ts';
import type { Task } from './tasks/task.ts';
import { fetchProfileTask, fetchRepliesTask } from './fetches/backfill.ts';
import { completeNoteTask, syncPostTask } from './fetches/tasks.ts';
import { relationPublisher } from './ledger/publisher.ts';
import { messagePublisher } from './messages/publisher.ts';
import { fetchRepostTask } from './reactions/incoming.ts';
import { repeatFollowTask, watchPendingFollow } from './relationships/following.ts';

export const publishers: readonly Publisher<unknown>[] = [
  profilePublisher,
  postPublisher,
  repostPublisher,
  answerPublisher,
  relationPublisher,
  messagePublisher,
];

export const reactions: readonly Reaction[] = [leaveWhenLocalOnly, watchPendingFollow];

export const tasks: readonly Task<unknown>[] = [
  leaveFediverseTask,
  completeNoteTask,
  syncPostTask,
  fetchRepliesTask,
  fetchProfileTask,
  fetchRepostTask,
  repeatFollowTask,
];
