import {
  accept,
  parseString,
  reject,
  storableText,
  type ActorState,
  type CommandDefinition,
  type Decision,
  type EventHandlers,
} from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import type { LockState } from '../../graph/follow-requests/commands.ts';
import { postCharges, withoutBystanders } from '../posts/charges.ts';
import { createPost, type CreatePost, type postCommands, type PostsState, type QuoteDefaultState } from '../posts/commands.ts';
import { parseScheduleId, type ScheduleId } from './schedule-id.ts';

// Any number of gateways may try to publish a post, and their read models may be stale. Each names the revision that it has read. The
// author's actor accepts only the current revision, and records the post and the end of its schedule in one commit. A post is therefore
// published once, and never after it was changed or canceled.

interface ScheduleState {
  /** The current revision of each scheduled post. The initial object is shared, so replace it instead of changing it. */
  scheduledPosts: Readonly<Record<string, number>>;
}

type Content = Omit<CreatePost, 'type'>;
type Revision = { readonly scheduleId: ScheduleId; readonly revision: number };
type Schedule = Content & {
  readonly scheduleId: ScheduleId;
  readonly scheduledAt: number;
  /** The time has passed on the sender's clock, so only a retry is accepted. */
  readonly isPast: boolean;
};

/** The sender proposes `scheduleId`. A retry returns the original id. */
type SchedulePost = { readonly type: 'SchedulePost' } & Schedule;
type UpdateScheduledPost = { readonly type: 'UpdateScheduledPost' } & Schedule;
type CancelScheduledPost = { readonly type: 'CancelScheduledPost'; readonly scheduleId: ScheduleId };
type PublishScheduledPost = { readonly type: 'PublishScheduledPost' } & Content & Revision;
/** `byOperator` lets the command reach a suspended account. */
type FailScheduledPost = { readonly type: 'FailScheduledPost'; readonly code: string; readonly byOperator: true } & Revision;

const rejections = ['scheduled-post-not-found', 'too-many-scheduled-posts', 'schedule-in-past'] as const;
type Reason = (typeof rejections | typeof postCommands.rejections)[number];
type State = ScheduleState & PostsState & LockState & QuoteDefaultState & ActorState;
type Definition<Command extends { readonly type: string }> = CommandDefinition<Command, State, Reason>;
type Body = Readonly<Record<string, unknown>>;

const schedulePost: Definition<SchedulePost> = {
  type: 'SchedulePost',
  format: 7,
  parse(body) {
    const schedule = parseSchedule(body);
    return schedule && { ...schedule, type: 'SchedulePost' };
  },
  fingerprintFields: (command) => [command.scheduledAt, ...createPost.fingerprintFields(asCreatePost(command))],
  conflictKey: () => undefined,
  decide(command, state) {
    if (command.scheduleId in state.scheduledPosts) return accept();
    if (Object.keys(state.scheduledPosts).length >= limits.scheduledPostsMax) return reject('too-many-scheduled-posts');
    return decideRevision(command, state, 1);
  },
  replyFields: ({ scheduleId }, recorded) => ({
    scheduleId: recorded.find((event) => event.type === 'PostScheduled')?.scheduleId ?? scheduleId,
  }),
};

const updateScheduledPost: Definition<UpdateScheduledPost> = {
  type: 'UpdateScheduledPost',
  format: 7,
  parse(body) {
    const schedule = parseSchedule(body);
    return schedule && { ...schedule, type: 'UpdateScheduledPost' };
  },
  fingerprintFields: ({ scheduleId, scheduledAt, text }) => [scheduleId, scheduledAt, text],
  conflictKey: () => undefined,
  decide(command, state) {
    const revision = state.scheduledPosts[command.scheduleId];
    return revision === undefined ? reject('scheduled-post-not-found') : decideRevision(command, state, revision + 1);
  },
};

/** Decides as if the post were published now, which checks its text and fixes its visibility. */
function decideRevision(command: Schedule, state: State, revision: number): Decision<Reason> {
  if (command.isPast) return reject('schedule-in-past');
  const decision = createPost.decide(asCreatePost(command), state);
  if (!decision.accepted || decision.events[0]?.type !== 'PostCreated') return decision;
  const { text, inReplyTo, details } = decision.events[0];
  const { scheduleId, scheduledAt } = command;
  const optional = { ...(inReplyTo && { parentId: inReplyTo.postId }), ...(details && { details }) };
  return accept({ type: 'PostScheduled', scheduleId, revision, scheduledAt, text, ...optional });
}

const cancelScheduledPost: Definition<CancelScheduledPost> = {
  type: 'CancelScheduledPost',
  rateLimit: 'unlimited',
  format: 7,
  parse(body) {
    const scheduleId = parseString(body['scheduleId'], parseScheduleId);
    return scheduleId && { type: 'CancelScheduledPost', scheduleId };
  },
  fingerprintFields: ({ scheduleId }) => [scheduleId],
  conflictKey: () => undefined,
  // Success must mean that the post was not published, so an unknown id is an error.
  decide: ({ scheduleId }, { scheduledPosts }) =>
    scheduleId in scheduledPosts ? accept({ type: 'ScheduledPostCanceled', scheduleId }) : reject('scheduled-post-not-found'),
};

const publishScheduledPost: Definition<PublishScheduledPost> = {
  type: 'PublishScheduledPost',
  // Charging at this point keeps an account from saving up posts for one burst.
  rateLimit: { charges: postCharges, without: withoutBystanders },
  format: 7,
  parse(body) {
    const [post, revision] = [createPost.parse(body), parseRevision(body)];
    return post && revision && { ...post, ...revision, type: 'PublishScheduledPost' };
  },
  fingerprintFields: ({ scheduleId, revision }) => [scheduleId, revision],
  conflictKey: () => undefined,
  decide(command, state) {
    const { scheduleId, revision } = command;
    if (state.scheduledPosts[scheduleId] !== revision) return reject('scheduled-post-not-found');
    const decision = createPost.decide(asCreatePost(command), state);
    return decision.accepted ? accept(...decision.events, { type: 'ScheduledPostPublished', scheduleId }) : decision;
  },
};

const failScheduledPost: Definition<FailScheduledPost> = {
  type: 'FailScheduledPost',
  rateLimit: 'unlimited',
  format: 7,
  parse(body) {
    const [revision, code] = [parseRevision(body), parseString(body['code'], storableText)];
    return revision && code ? { type: 'FailScheduledPost', ...revision, code, byOperator: true } : undefined;
  },
  fingerprintFields: ({ scheduleId, revision }) => [scheduleId, revision],
  conflictKey: () => undefined,
  decide: ({ scheduleId, revision, code }, { scheduledPosts }) =>
    scheduledPosts[scheduleId] === revision
      ? accept({ type: 'ScheduledPostFailed', scheduleId, code })
      : reject('scheduled-post-not-found'),
};

const asCreatePost = (content: Content): CreatePost => ({ ...content, type: 'CreatePost' });

function parseSchedule(body: Body): Schedule | undefined {
  const [post, scheduleId, scheduledAt] = [createPost.parse(body), parseString(body['scheduleId'], parseScheduleId), body['scheduledAt']];
  if (!post || !scheduleId || !Number.isSafeInteger(scheduledAt)) return undefined;
  return { ...post, scheduleId, scheduledAt: scheduledAt as number, isPast: body['isPast'] === true };
}

function parseRevision(body: Body): Revision | undefined {
  const [scheduleId, revision] = [parseString(body['scheduleId'], parseScheduleId), body['revision']];
  return scheduleId && typeof revision === 'number' ? { scheduleId, revision } : undefined;
}

function remove(state: ScheduleState, { scheduleId }: { readonly scheduleId: string }): void {
  const { [scheduleId]: _removed, ...others } = state.scheduledPosts;
  state.scheduledPosts = others;
}

const initial: ScheduleState = { scheduledPosts: {} };

const handlers: EventHandlers<ScheduleState> = {
  PostScheduled(state, { scheduleId, revision }) {
    state.scheduledPosts = { ...state.scheduledPosts, [scheduleId]: revision };
  },
  // Skipping a revision stops a gateway that has not seen the failure yet.
  ScheduledPostFailed(state, { scheduleId }) {
    state.scheduledPosts = { ...state.scheduledPosts, [scheduleId]: (state.scheduledPosts[scheduleId] ?? 0) + 1 };
  },
  ScheduledPostCanceled: remove,
  ScheduledPostPublished: remove,
};

export const scheduledPostCommands = {
  initial,
  rejections,
  commands: [schedulePost, updateScheduledPost, cancelScheduledPost, publishScheduledPost, failScheduledPost],
  handlers,
} as const;
