import { toEnum } from '../../model/graphql/enums.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import {
  cancelEmailChange,
  changeEmail,
  confirmEmail,
  getAccountLink,
  getEmail,
  listOwnLinks,
  removeEmail,
  setEmailLanguage,
  undoEmailChange,
} from './service.ts';

export const resolvers = {
  Query: {
    email: (_, __, context) => getEmail(context),
    sendsMail: (_, __, { services }) => services.mail.enabled,
    async unconfirmedEmail(_, __, context) {
      const [link] = await listOwnLinks(context, 'confirm');
      return link && { ...link.recipient!, refused: link.refused };
    },
    async accountLink(_, { token }, context) {
      const link = await getAccountLink(context, token);
      return link && { purpose: toEnum(link.purpose), handle: link.handle, address: link.recipient?.address };
    },
  },

  Mutation: {
    changeEmail: (_, { input }, context) => toPayload(changeEmail(context, input)),
    cancelEmailChange: (_, __, context) => toPayload(cancelEmailChange(context)),
    confirmEmail: (_, { input }, context) => toPayload(confirmEmail(context, input)),
    removeEmail: (_, { input }, context) => toPayload(removeEmail(context, input)),
    undoEmailChange: (_, { input }, context) => toPayload(undoEmailChange(context, input)),
    setEmailLanguage: (_, { input }, context) => toPayload(setEmailLanguage(context, input)),
  },

  WaysIn: {
    emailUndoLinks: async (_, __, context) =>
      (await listOwnLinks(context, 'undo')).map(({ recipient, expiresAt }) => ({ address: recipient!.address, expiresAt })),
  },
} satisfies Resolvers;
