import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';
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
    ifLost: {
      recreate: [
        `select starter as owner, thread_id as "postId", rule
          from (select distinct on (thread_id) * from live.answer_rules order by thread_id, place desc) a
          where exists (select from rebuilt.posts where id = a.thread_id)
            and not exists (select from rebuilt.answer_rules b where (b.thread_id, b.place) = (a.thread_id, a.place))`,
      ],
    },
  }),
  AnswerHidden: defineEvent('AnswerHidden', {
    generation: 4,
    fields,
    affects: ['cache', 'subscriptions'],
    ifUndone: repeatForPost('hidden thread post'),
    ifLost: { recreate: [addedRows('hidden_answers', 'user_id as owner, post_id as "postId"', 'hides')] },
    redaction: { placeholder: true },
  }),
  AnswerUnhidden: defineEvent('AnswerUnhidden', {
    generation: 4,
    fields,
    affects: ['cache', 'subscriptions'],
    ifUndone: repeatForPost(),
    ifLost: 'harmless',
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
