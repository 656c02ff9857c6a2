import { emptyPublicEvent, publicEvent } from '../../model/declarations/public-event.ts';
import { isRemoteHandle } from '../../../text/addresses.ts';
import { decodeData } from '../../model/values/data.ts';

export const accountPublicEvents = [
  publicEvent({
    type: 'user.created',
    from: 'UserRegistered',
    description: 'The account was created. It is public, and has an empty bio and no images.',
    when: ({ handle }) => !isRemoteHandle(handle),
    fields: { handle: ['string', 'The first handle. Empty if it has been forgotten since.'], name: ['string', 'The display name.'] },
    toData: ({ handle: key, name }, { events }) => ({
      handle: events.find((event) => event.type === 'HandleChanged')?.handle ?? key,
      name,
    }),
  }),
  publicEvent({
    type: 'user.discovered',
    from: 'UserRegistered',
    description:
      'This site learned of an account on another server. It takes the place of `user.created`, and all later events apply as to a local user.',
    when: ({ handle }) => isRemoteHandle(handle),
    fields: { handle: ['string', 'The handle, `name@host`, which never changes.'], name: ['string', 'The display name.'] },
    toData: ({ handle, name }) => ({ handle, name }),
  }),
  publicEvent({
    type: 'user.updated',
    from: 'ProfileChanged',
    description: "The user's profile changed. Absent fields are unchanged.",
    fields: {
      name: ['string | undefined', 'The display name.'],
      bio: ['string | undefined', 'The bio.'],
      fields: ['{ name: string; value: string }[] | undefined', 'All profile fields.'],
      bot: ['boolean | undefined', 'Whether the account is marked as automated.'],
      data: ['Record<string, unknown> | null | undefined', "Your product's data, or null if it was removed."],
      avatarId: ['string | null | undefined', 'The id of the avatar, or null if it was removed.'],
      headerId: ['string | null | undefined', 'The id of the header image, or null if it was removed.'],
    },
    toData: ({ name, bio, fields, bot, data, avatar, header }) => ({
      name,
      bio,
      fields,
      bot,
      data: data === undefined ? undefined : decodeData(data),
      avatarId: avatar && avatar.id,
      headerId: header && header.id,
    }),
  }),
  emptyPublicEvent(
    'user.suspended',
    'AccountSuspended',
    'A moderator suspended the user. Hide the user and their posts, follows, likes, reposts and records, but keep them for `user.restored`.',
  ),
  emptyPublicEvent('user.restored', 'AccountRestored', 'The suspension ended. Everything that it hid is visible again.'),
  publicEvent({
    type: 'user.deleted',
    from: 'AccountDeleted',
    description:
      "The account was deleted permanently. This also deletes the user's posts (as `post.deleted` does), likes, reposts and records, and all follows, follow requests and blocks from or to the user. Reports remain.",
    fields: { byModerator: ['boolean', 'Whether an operator deleted it, rather than the user.'] },
    toData: ({ byOperator = false }) => ({ byModerator: byOperator }),
  }),
];
