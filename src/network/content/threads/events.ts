import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { repeatForPost } from '../../model/declarations/withdrawal.ts';

// A thread's id is the id of its first post. "Answer" in the stored event names means a reply.

const replyRules = ['everybody', 'followed', 'mentioned', 'nobody'] as const;
/** Who can reply in a thread, besides the user who started it. `followed` includes `mentioned`. */
export type ReplyRule = (typeof replyRules)[number];

export const parseReplyRule = (value: unknown): ReplyRule | undefined => replyRules.find((rule) => rule === value);

const fields = { postId: field.id(parsePostId) };

export const threadEvents = {
  AnswerRuleChanged: defineEvent('AnswerRuleChanged', {
    generation: 4,
    fields: { postId: field.id(parsePostId), rule: field.parsedBy(parseReplyRule) },
    affects: ['subscriptions'],
    ifUndone: repeatForPost('reply rule'),
  }),
  AnswerHidden: defineEvent('AnswerHidden', {
    generation: 4,
    fields,
    affects: ['cache', 'subscriptions'],
    ifUndone: repeatForPost('hidden thread post'),
    redaction: { placeholder: true },
  }),
  AnswerUnhidden: defineEvent('AnswerUnhidden', {
    generation: 4,
    fields,
    affects: ['cache', 'subscriptions'],
    ifUndone: repeatForPost(),
    redaction: { placeholder: true },
  }),
  ThreadLeft: defineEvent('ThreadLeft', {
    generation: 4,
    fields,
    affects: ['subscriptions'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  ThreadRejoined: defineEvent('ThreadRejoined', {
    generation: 4,
    fields,
    affects: ['subscriptions'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
};
