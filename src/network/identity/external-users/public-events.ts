import { publicEvent } from '../../model/declarations/public-event.ts';

export const externalUserPublicEvents = [
  publicEvent({
    type: 'user.linked',
    from: 'ExternalIdLinked',
    description: "`linkUser` gave an existing account an external id. It is the `externalId` of this event and of the user's later events.",
    // For a new account, `user.created` already has the id.
    when: (_, { firstVersion }) => firstVersion > 0,
    fields: {},
    toData: () => ({}),
  }),
];
