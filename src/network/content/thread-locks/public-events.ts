import { publicEvent } from '../../model/declarations/public-event.ts';

export const threadLockPublicEvents = (
  [
    ['locked', 'ThreadLocked', 'A thread was locked, so nobody can reply in it. This repeats if a higher authority takes the lock over.'],
    ['unlocked', 'ThreadUnlocked', 'A thread was unlocked.'],
  ] as const
).map(([name, from, description]) =>
  publicEvent({
    type: `thread.${name}`,
    from,
    ofChannels: 'too',
    description: `${description} \`userId\` and \`externalId\` are those of its channel, or else of the author of one of its posts.`,
    fields: {
      threadId: ['string', 'The id of the first post, which may have been deleted.'],
      channelId: ['string | null', 'The channel of the thread.'],
    },
    toData: ({ threadId, channelId = null }) => ({ threadId, channelId }),
  }),
);
