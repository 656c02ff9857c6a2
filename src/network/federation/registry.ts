import { profilePublisher } from './documents/publisher.ts';
import type { Publisher, Reaction } from './outbox/publisher.ts';
import { postPublisher } from './posts/publisher.ts';
import { repostPublisher } from './reactions/repost-publisher.ts';
import { answerPublisher } from './relationships/followers.ts';
import { leaveFediverseTask, leaveWhenLocalOnly } from './relationships/local-only.ts';
import type { Task } from './tasks/task.ts';

export const publishers: readonly Publisher<unknown>[] = [profilePublisher, postPublisher, repostPublisher, answerPublisher];

export const reactions: readonly Reaction[] = [leaveWhenLocalOnly];

export const tasks: readonly Task<unknown>[] = [leaveFediverseTask];
