import { publicEvent } from '../../model/declarations/public-event.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';
import { contentFields, toContentData } from '../posts/public-events.ts';
import { editedElsewhereAt } from '../posts/history.ts';

export const editPublicEvents = [
  publicEvent({
    type: 'post.edited',
    from: 'PostEdited',
    description: 'The user edited a post. Every field has its new value, whether or not it changed.',
    fields: {
      ...contentFields,
      editedAt: ['string', "When it was edited. For an imported or remote edit, this is before the event's `time`."],
      migrated: [
        'boolean | undefined',
        'True if a migration made the change, which marks the post as edited only if its row has `editedAt`. Otherwise absent.',
      ],
    },
    toData: (event, { time }) => ({
      ...toContentData(event),
      editedAt: toIsoTime(editedElsewhereAt(event, time) ?? time),
      migrated: event.isCorrection,
    }),
  }),
];
