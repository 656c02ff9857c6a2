import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { payloadOf } from '../../model/payloads.ts';
import { changePrivacyOf } from './commands.ts';
import { privacyChoices } from './events.ts';
import { hasChosen } from './table.ts';

const chosen = `select ${privacyChoices.map((choice) => `${hasChosen('$1', choice)} as "${choice}"`).join(', ')}`;

export const privacy = {
  Query: {
    async privacy(_: unknown, { atLeast }: AtLeast, context: Context) {
      const viewerId = viewerOf(context);
      await waitForAtLeast(context, ['network'], atLeast);
      return (await context.services.database.query({ name: 'privacy', text: chosen, values: [viewerId] }))[0];
    },
  },

  Mutation: {
    async changePrivacy(_: unknown, { input }: { input: { readonly commandId?: string | null } }, context: Context) {
      return payloadOf(await sendCommand(context, changePrivacyOf(input), input.commandId), 'commandId');
    },
  },
};
