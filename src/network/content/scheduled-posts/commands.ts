import { accept, defineCommand, reject, type Decision, type EventHandlers } from '../../../actors/decider.ts';
import { field, type ValuesOf } from '../../../events/fields.ts';
import { limits } from '../../../config/limits.ts';
import { postCharges, withoutBystanders } from '../posts/charges.ts';
import { createPost, postFields, type CreatePost, type postCommands, type PostingState } from '../posts/commands.ts';
import { parseScheduleId } from './schedule-id.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import { formatOfDetails } from '../posts/details.ts';

// Any number of gateways may try to publish a post, and their read models may be stale. Each names the revision that it has read. The
// author's actor accepts only the current revision, and records the post and the end of its schedule in one commit. A post is therefore
// published once, and never after it was changed or canceled.

interface ScheduleState {
  /** The current revision of each scheduled post. The initial object is shared, so replace it instead of changing it. */
  scheduledPosts: Readonly<Record<string, number>>;
}

const revisionFields = { scheduleId: field.id(parseScheduleId), revision: field.anyNumber };

const scheduleFields = {
  ...postFields,
  scheduleId: field.id(parseScheduleId),
  scheduledAt: field.integer,
  /** The time has passed on the sender's clock, so only a retry is accepted. */
  isPast: field.boolean.orElse(false),
  withServerKey: field.flag,
};

const rejections = ['scheduled-post-not-found', 'too-many-scheduled-posts', 'schedule-in-past', 'edited-meanwhile'] as const;
type Reason = (typeof rejections | typeof postCommands.rejections)[number];
type State = ScheduleState & PostingState;

/** The sender proposes `scheduleId`. A retry returns the original id. */
const schedulePost = defineCommand('SchedulePost', {
  format: 8,
  requiredFormat: formatOfDetails,
  fields: scheduleFields,
  fingerprint: (command) => [command.scheduledAt, ...createPost.fingerprintFields(asCreatePost(command))],
  decide(command, state: State) {
    if (command.scheduleId in state.scheduledPosts) return accept();
    if (Object.keys(state.scheduledPosts).length >= limits.scheduledPostsMax) return reject('too-many-scheduled-posts');
    return decideRevision(command, state, 1);
  },
  replyFields: ({ scheduleId }, recorded) => ({
    scheduleId: recorded.find((event) => event.type === 'PostScheduled')?.scheduleId ?? scheduleId,
  }),
});

const updateScheduledPost = defineCommand('UpdateScheduledPost', {
  format: 8,
  requiredFormat: formatOfDetails,
  fields: {
    ...scheduleFields,
    /** The revision that the gateway has changed. Every gateway sends it, but it was released as optional. */
    basedOn: field.integer.optional(),
    /** A hash of the author's input, if it has more than a time and a text. */
    asked: field.nonEmptyText.optional(),
  },
  fingerprint: ({ scheduleId, scheduledAt, text, asked }) => (asked ? [scheduleId, asked] : [scheduleId, scheduledAt, text]),
  decide(command, state: State) {
    const revision = state.scheduledPosts[command.scheduleId];
    if (revision === undefined) return reject('scheduled-post-not-found');
    return (command.basedOn ?? revision) === revision ? decideRevision(command, state, revision + 1) : reject('edited-meanwhile');
  },
});

/** Decides as if the post were published now, which checks its text and fixes its visibility. */
function decideRevision(command: ValuesOf<typeof scheduleFields>, state: State, revision: number): Decision<Reason> {
  if (command.isPast) return reject('schedule-in-past');
  const decision = createPost.decide(asCreatePost(command), state);
  if (!decision.accepted || decision.events[0]?.type !== 'PostCreated') return decision;
  const { text, inReplyTo, details } = decision.events[0];
  const { scheduleId, scheduledAt, withServerKey } = command;
  const optional = {
    ...(inReplyTo && { parentId: inReplyTo.postId }),
    ...(details && { details }),
    ...(withServerKey && { withServerKey }),
  };
  return accept({ type: 'PostScheduled', scheduleId, revision, scheduledAt, text, ...optional });
}

const cancelScheduledPost = defineCommand('CancelScheduledPost', {
  rateLimit: 'unlimited',
  format: 7,
  fields: { scheduleId: field.id(parseScheduleId) },
  fingerprint: ['scheduleId'],
  // Success must mean that the post was not published, so an unknown id is an error.
  decide: ({ scheduleId }, { scheduledPosts }: State) =>
    scheduleId in scheduledPosts ? accept({ type: 'ScheduledPostCanceled', scheduleId }) : reject('scheduled-post-not-found'),
});

const publishScheduledPost = defineCommand('PublishScheduledPost', {
  // Charging at this point keeps an account from saving up posts for one burst.
  rateLimit: { charges: postCharges, without: withoutBystanders },
  format: 7,
  requiredFormat: formatOfDetails,
  fields: { ...postFields, ...revisionFields },
  fingerprint: ['scheduleId', 'revision'],
  decide(command, state: State) {
    const { scheduleId, revision } = command;
    if (state.scheduledPosts[scheduleId] !== revision) return reject('scheduled-post-not-found');
    const decision = createPost.decide(asCreatePost(command), state);
    return decision.accepted ? accept(...decision.events, { type: 'ScheduledPostPublished', scheduleId }) : decision;
  },
});

/** `byOperator` lets the command reach a suspended account. */
const failScheduledPost = defineCommand('FailScheduledPost', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { ...revisionFields, code: field.nonEmptyText, ruleMessage: field.nonEmptyText.optional(), byOperator: operatorOnly },
  fingerprint: ['scheduleId', 'revision'],
  decide: ({ scheduleId, revision, code, ruleMessage }, { scheduledPosts }: State) =>
    scheduledPosts[scheduleId] === revision
      ? accept({ type: 'ScheduledPostFailed', scheduleId, code, ...(ruleMessage && { ruleMessage }) })
      : reject('scheduled-post-not-found'),
});

const asCreatePost = (content: ValuesOf<typeof postFields>): CreatePost => ({ ...content, type: 'CreatePost' });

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
