import { blockUser, unblockUser } from '../../../graph/blocks/service.ts';
import { findActiveOrSuspended } from '../../../graph/relationships/suspended.ts';
import type { Reversible } from '../../delivery/ledger/reversible.ts';
import { parseActorUri } from '../../protocol/local-uris.ts';
import { contextFor } from '../../server/services.ts';
import { idOfKey } from '../../server/local-users.ts';

export const block: Reversible = {
  kind: 'Block',
  types: ['Block'],
  isExclusive: true,
  // A user who is suspended or local-only may return, and the Block is not sent again.
  async findTarget(services, uri) {
    const key = parseActorUri(services.federation.origin, uri);
    return key && (await findActiveOrSuspended(idOfKey(services, key)!, contextFor(services, null))) ? key : undefined;
  },
  set: (context, key, isOn) => (isOn ? blockUser : unblockUser)(context, { handle: idOfKey(context.services, key)! }),
};
