import { contentFields } from '../posts/public-events.ts';
import { publicEvent } from '../../model/declarations/public-event.ts';

export const removalPublicEvents = [
  publicEvent({
    type: 'post.restored',
    from: 'PostRestored',
    description:
      "One of the user's posts is back after a `post.deleted` with `restorable`, and so are its likes and reposts. If you deleted your copy, query the post again.",
    fields: { postId: contentFields.postId, channelId: ['string | undefined', 'The channel of the post, if it is in one.'] },
    toData: ({ postId, channelId }) => ({ postId, channelId }),
  }),
  publicEvent({
    type: 'post.purged',
    from: 'PostPurged',
    description: 'A post whose `post.deleted` had `restorable` is now deleted permanently. If you only hid your copy, delete it.',
    fields: { postId: contentFields.postId },
    toData: ({ postId }) => ({ postId }),
  }),
];
