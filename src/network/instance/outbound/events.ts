import { defineEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const outboundStream = 'outbound' as StreamName;

export const outboundEvents = {
  /** Only `starling recover` writes this, before any node can open the log. */
  OutboundBlocked: defineEvent('OutboundBlocked', { generation: 5, fields: {}, affects: ['cache'], ifUndone: 'harmless' }),
  /** The source of `starling move` writes this if it is started again. */
  SiteMovedAway: defineEvent('SiteMovedAway', { generation: 6, fields: {}, affects: [], ifUndone: 'harmless' }),
  OutboundAllowed: defineEvent('OutboundAllowed', { generation: 5, fields: {}, affects: ['cache'], ifUndone: 'harmless' }),
};
