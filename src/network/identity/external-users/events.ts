import { defineEvent, isText } from '../../../events/event-types.ts';

/** `externalId` is the user's id in the product that uses Starling. It is empty once it has been erased. */
export type ExternalIdLinked = { readonly type: 'ExternalIdLinked'; readonly externalId: string };

export const externalUserEvents = {
  ExternalIdLinked: defineEvent<ExternalIdLinked, [string]>({
    version: 1,
    generation: 5,
    personal: ['externalId'],
    redaction: { rules: [{ fields: ['externalId'] }] },
    toFields: ({ externalId }) => [externalId],
    fits: (fields) => fields.length === 1 && isText(fields[0]),
    fromFields: ([externalId]) => ({ type: 'ExternalIdLinked', externalId }),
  }),
};
