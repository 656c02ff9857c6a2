import { toPayload } from '../../model/graphql/payload.ts';
import { relationshipPayloadFields, type RelationshipPayload } from '../../model/graphql/relationship-payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getPrivateNote, setPrivateNote } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    PrivateNotePayload: RelationshipPayload;
  }
}

export const resolvers = {
  Mutation: {
    setPrivateNote: (_, { input }, context) => toPayload(setPrivateNote(context, input)),
  },

  PrivateNotePayload: { user: relationshipPayloadFields.user },

  User: {
    privateNote: ({ id }, _, context) => getPrivateNote(context, id),
  },

  SuspendedAccount: {
    privateNote: ({ id }, _, context) => getPrivateNote(context, id),
  },
} satisfies Resolvers;
