import { emptyPublicEvent, publicEvent } from '../../model/declarations/public-event.ts';
import { reportOutcome } from './events.ts';

export const decisionPublicEvents = [
  publicEvent({
    type: 'report.resolved',
    from: 'ModerationDecided',
    description:
      'A moderator decided reports about the user. Effects such as `post.deleted` and `user.suspended` follow as separate events.',
    when: ({ reportIds }) => reportIds.length > 0,
    fields: {
      reportIds: ['string[]', 'The reports that the decision closes.'],
      outcome: ["'ACTED' | 'DISMISSED'", 'Whether the moderator took action.'],
    },
    toData: ({ reportIds, measures }) => ({ reportIds, outcome: reportOutcome(measures) }),
  }),
  emptyPublicEvent('user.limited', 'AccountLimited', 'A moderator limited the user. Only their followers can now read their posts.'),
  emptyPublicEvent('user.limit_removed', 'AccountUnlimited', 'The user is no longer limited.'),
];
