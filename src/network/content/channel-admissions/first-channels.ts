import { toCommandResult } from '../../../gateway/send-command.ts';
import type { FirstChannels } from '../../identity/registration/first-channels.ts';
import type { NetworkServices } from '../../model/context.ts';
import { findChannels } from '../channels/queries.ts';
import { findDefaultChannels } from '../default-channels/setting.ts';
import { admitGuest, type AdmissionServices } from './complete.ts';
import { findOfferedChannels, findStillOffered } from './invitations.ts';

export function createFirstChannels(services: AdmissionServices & Pick<NetworkServices, 'systemStreams'>): FirstChannels {
  const { database } = services;
  return {
    findDefaults: () => findDefaultChannels(services),
    findOffered: (issuerId, ids) => findOfferedChannels(database, issuerId, ids),
    findStillOffered: (issuerId, ids, code) => findStillOffered(database, issuerId, ids, code),
    async useLink(channelId, code, userId) {
      const { reply, commandId } = await services.commands.send(channelId, { type: 'UseChannelLink', userId, code }, {});
      return toCommandResult(reply, commandId).accepted;
    },
    async hasPrivate(ids) {
      const channels = await findChannels(database, ids);
      return ids.some((id) => channels.get(id)?.access !== 'OPEN');
    },
    admitGuest: (userId) => admitGuest(services, userId),
  };
}
