import { defineEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const outboundStream = 'outbound' as StreamName;

export const outboundEvents = {
  /** Only `starling recover` writes this, before any node can open the log. */
  OutboundBlocked: defineEvent('OutboundBlocked', { generation: 5, fields: {}, affects: ['cache'] }),
  OutboundAllowed: defineEvent('OutboundAllowed', { generation: 5, fields: {}, affects: ['cache'] }),
};
