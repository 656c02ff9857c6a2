import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { removedRows } from '../../model/declarations/loss-rule.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { isRequestedDetails, type PostDetails, hasChannelOrTopics, needsGeneration9 } from '../posts/details.ts';
import { eraseContent, isErasedPost } from '../posts/redaction.ts';
import { parseScheduleId, type ScheduleId } from './schedule-id.ts';
import { withAddedField } from '../../../events/added-field.ts';
import type { CarryOver } from '../../model/declarations/undo-rule.ts';

const scheduleKey = ({ scheduleId }: { readonly scheduleId: ScheduleId }) => `scheduled ${scheduleId}`;

/** A post that was changed, canceled or published after the point must not go out in its earlier form. Its author gets it as a draft. */
const keepUnpublished: CarryOver = {
  keeps: 'changes to scheduled posts, which wait for their authors',
  carryOver(undone, kept) {
    const latest = new Map(kept.map((event) => [event['scheduleId'], event.type]));
    const waiting = [...new Set(undone.map((event) => event['scheduleId']))].filter((id) => latest.get(id) === 'PostScheduled');
    return waiting.map((scheduleId) => ({ type: 'ScheduledPostFailed', scheduleId, code: 'schedule-interrupted' }));
  },
};

function oldestScheduled({ details, withServerKey }: { readonly details?: PostDetails; readonly withServerKey?: true }) {
  if (needsGeneration9(details)) return { version: 3, generation: 9 };
  if (withServerKey || hasChannelOrTopics(details)) return { version: 2, generation: 6 };
  return { version: 1, generation: 5 };
}

const latestScheduled = defineEvent('PostScheduled', {
  version: 3,
  generation: 9,
  oldest: oldestScheduled,
  // Version 1 had no `withServerKey`, channel or topics, and version 2 no `resolvedNames` or changeable poll.
  upcasters: { 1: (stored) => [...stored, null], 2: (stored) => stored },
  fields: {
    scheduleId: field.id(parseScheduleId),
    revision: field.integer,
    /** Milliseconds since the epoch. */
    scheduledAt: field.integer,
    text: field.text.personal(),
    parentId: field.id(parsePostId).optional().personal(),
    /** A poll's `endsAt` is calculated again when the post is published. */
    details: field.matching(isRequestedDetails).optional().personal(),
    /** The post is published with the same credential. */
    withServerKey: field.flag,
  },
  affects: [],
  ifUndone: keepUnpublished,
  // The replaced revision must not be published. The query of `ScheduledPostCanceled` finds it.
  ifLost: { recreate: [] },
  redaction: {
    ends: scheduleKey,
    rules: [
      {
        fields: ['text', 'parentId', 'details'],
        until: scheduleKey,
        repair: (post) => isErasedPost(post) && { type: 'ScheduledPostCanceled', scheduleId: post.scheduleId },
        redact: ({ details, parentId: _parentId, ...post }) => ({ ...post, ...eraseContent(details) }),
      },
    ],
  },
});

/** Version 1 is written without the last field. */
const postScheduled: typeof latestScheduled = {
  ...latestScheduled,
  toFields: (event) => latestScheduled.toFields(event).slice(0, oldestScheduled(event).version === 1 ? -1 : undefined),
  // It must also accept what `toFields` returns.
  fromFields: (stored) => latestScheduled.fromFields([...stored, null]),
};

export const scheduledPostEvents = {
  /** Replaces any earlier revision. */
  PostScheduled: postScheduled,
  ScheduledPostCanceled: defineEvent('ScheduledPostCanceled', {
    generation: 5,
    fields: { scheduleId: field.id(parseScheduleId) },
    affects: [],
    ifUndone: keepUnpublished,
    ifLost: { recreate: [removedRows('scheduled_posts', 'author_id as owner, id as "scheduleId", revision')] },
    redaction: { ends: scheduleKey },
  }),
  /** Follows `PostCreated` in the same commit. */
  ScheduledPostPublished: defineEvent('ScheduledPostPublished', {
    generation: 5,
    fields: { scheduleId: field.id(parseScheduleId) },
    affects: [],
    ifUndone: keepUnpublished,
    ifLost: 'harmless',
    redaction: { ends: scheduleKey },
  }),
  /** The author keeps the draft. `code` is the code of a user error. `ruleMessage` is the reason that `beforePost` gave, which may quote the post. */
  ScheduledPostFailed: withAddedField(
    5,
    defineEvent('ScheduledPostFailed', {
      version: 2,
      generation: 6,
      fields: { scheduleId: field.id(parseScheduleId), code: field.text, ruleMessage: field.text.optional().personal() },
      redaction: {
        rules: [{ fields: ['ruleMessage'], until: scheduleKey, repair: { noneBecause: 'the usual message of the code replaces it' } }],
      },
      affects: [],
      ifUndone: keepUnpublished,
      ifLost: 'precaution',
    }),
  ),
};
