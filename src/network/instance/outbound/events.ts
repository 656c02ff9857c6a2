import { defineEmptyEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const outboundStream = 'outbound' as StreamName;

/** Only `starling recover` writes this, before any node can open the log. */
export type OutboundBlocked = { readonly type: 'OutboundBlocked' };
export type OutboundAllowed = { readonly type: 'OutboundAllowed' };

export const outboundEvents = {
  OutboundBlocked: defineEmptyEvent<OutboundBlocked>('OutboundBlocked', 5),
  OutboundAllowed: defineEmptyEvent<OutboundAllowed>('OutboundAllowed', 5),
};
