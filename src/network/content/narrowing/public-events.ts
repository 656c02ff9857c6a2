import { publicEvent } from '../../model/declarations/public-event.ts';
import { audienceNameOf } from '../posts/details.ts';
import { contentFields } from '../posts/public-events.ts';

export const narrowingPublicEvents = [
  publicEvent({
    type: 'post.narrowed',
    from: 'PostNarrowed',
    description:
      "A migration gave one of the user's posts fewer readers. With `CHANNEL`, its channel has become private. With `FOLLOWERS`, this also deletes its reposts.",
    fields: { postId: contentFields.postId, visibility: contentFields.visibility, channelId: contentFields.channelId },
    toData: ({ postId, visibility, channelId }) => ({ postId, visibility: audienceNameOf({ visibility }), channelId }),
  }),
];
