import { publicEvent } from '../../model/declarations/public-event.ts';

export const threadLockPublicEvents = (
  [
    ['locked', 'ThreadLocked', 'A thread was locked against replies. This repeats if a higher authority takes the lock over.'],
    ['unlocked', 'ThreadUnlocked', 'A thread was unlocked, unless a higher `authority` has locked it too.'],
  ] as const
).map(([name, from, description]) =>
  publicEvent({
    type: `thread.${name}`,
    from,
    ofChannels: 'too',
    description: `${description} \`userId\` and \`externalId\` are those of its channel, or of the author of one of its posts.`,
    fields: {
      threadId: ['string', 'The id of the first post, which may have been deleted.'],
      authority: ['string', 'In whose name it was done. In rising rank: `MANAGER`, `SERVER` or `STAFF`.'],
      channelId: ['string | null', 'The channel of the thread.'],
    },
    toData: ({ threadId, authority, channelId = null }) => ({ threadId, authority, channelId }),
  }),
);
