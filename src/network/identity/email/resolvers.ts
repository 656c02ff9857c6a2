import { networkOf } from '../../../gateway/attempts/client-network.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { allowAttempt } from '../accounts/check-password.ts';
import { demandProof } from '../accounts/proof.ts';
import { findWaysUpTo } from '../accounts/queries.ts';
import type { WaysIn } from '../accounts/ways-in-resolvers.ts';
import { noPassword } from '../accounts/ways-in.ts';
import { loadViewer } from '../../model/viewer.ts';
import { waitForLogTail, waitForPosition } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { countMail } from '../../instance/mail/allowance.ts';
import { dropLinks, findLink, findOpenLinks } from './links.ts';
import { nearestLanguage, parseRecipient } from '../../instance/mail/recipient.ts';
import { refused } from '../../model/payloads.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { proposeAddress, replaceAddress, restoreAddress } from './confirm.ts';
import { findAddress, storeLanguage } from './table.ts';

interface ChangeEmailInput {
  readonly address: string;
  readonly language?: string | null;
  readonly password?: string | null;
}

type WithToken = { readonly input: { readonly token: string } };

const done: Payload = { userErrors: [] };
const linkInvalid = refused('link-invalid', 'input', 'token');

export const addresses = {
  Query: {
    email: (_: unknown, __: unknown, context: Context) => findAddress(context.services.database, viewerOf(context)),

    async unconfirmedEmail(_: unknown, __: unknown, context: Context) {
      const [link] = await findOpenLinks(context.services, viewerOf(context), 'confirm');
      return link && { ...link.recipient, refused: link.refused };
    },
  },

  WaysIn: {
    async emailUndoLinks({ userId }: WaysIn, _: unknown, { services }: Context) {
      const links = await findOpenLinks(services, userId, 'undo');
      return links.map(({ recipient, expiresAt }) => ({ address: recipient!.address, expiresAt }));
    },
  },

  Mutation: {
    async changeEmail(_: unknown, { input }: { input: ChangeEmailInput }, context: Context): Promise<Payload> {
      const { services, clientInfo } = context;
      const viewer = await loadViewer({ ...context, viewerId: viewerOf(context) });
      const recipient = parseRecipient(input.address, input.language);
      if (viewer === null) return refused('account-suspended');
      if (!services.mail.on) return refused('no-mail');
      const refusal = await demandProof(context, input.password);
      if (refusal) return refusal;
      allowAttempt(await countMail(services, 'requests of client', networkOf(clientInfo.address)));
      await proposeAddress(services, viewer, recipient);
      return done;
    },

    async cancelEmailChange(_: unknown, __: unknown, context: Context): Promise<Payload> {
      await dropLinks(context.services.database, viewerOf(context), ['confirm']);
      return done;
    },

    async confirmEmail(_: unknown, { input }: WithToken, { services }: Context): Promise<Payload> {
      await waitForLogTail(services);
      const link = await findLink(services, input.token);
      if (link?.purpose !== 'confirm' || link.outdated) return linkInvalid;
      return (await replaceAddress(services, link.userId, link)) ? done : linkInvalid;
    },

    async removeEmail(_: unknown, { input }: { input: Pick<ChangeEmailInput, 'password'> }, context: Context): Promise<Payload> {
      const viewerId = viewerOf(context);
      const refusal = await demandProof(context, input.password);
      if (refusal) return refusal;
      await replaceAddress(context.services, viewerId, null);
      return done;
    },

    async undoEmailChange(_: unknown, { input }: WithToken, context: Context): Promise<Payload & { resetToken?: string }> {
      const { services } = context;
      await waitForLogTail(services);
      const link = await findLink(services, input.token);
      if (link?.purpose !== 'undo') return linkInvalid;
      const older = await findWaysUpTo(services.database, link.userId, link.place);
      // First, so that the link is still good if this fails. The password ends too, or a thief would come back before the new one is chosen.
      const ended = await sendCommand(context, { type: 'ResetWaysIn', passwordHash: noPassword, ...older }, null, link.userId);
      if (!ended.accepted) return refused(ended.rejection);
      await services.sessions.endAll(link.userId, ended.position);
      await waitForPosition(services, ['network'], ended.position);
      const resetToken = await restoreAddress(services, link);
      return resetToken === undefined ? linkInvalid : { ...done, resetToken };
    },

    async setEmailLanguage(_: unknown, { input }: { input: { language: string } }, context: Context): Promise<Payload> {
      await storeLanguage(context.services.database, viewerOf(context), nearestLanguage(input.language));
      return done;
    },
  },
};
