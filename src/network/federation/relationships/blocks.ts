import { blockUser, unblockUser } from '../../graph/blocks/service.ts';
import type { Reversible } from '../ledger/reversible.ts';
import { findFederatedUserByUri } from '../server/local-users.ts';

export const block: Reversible = {
  kind: 'Block',
  types: ['Block'],
  isExclusive: true,
  findTarget: async (services, uri) => (await findFederatedUserByUri(services, uri))?.handle,
  set: (context, handle, isOn) => (isOn ? blockUser : unblockUser)(context, { handle }),
};
