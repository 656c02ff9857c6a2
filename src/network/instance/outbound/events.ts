import { defineEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const outboundStream = 'outbound' as StreamName;

export const outboundEvents = {
  /** Only `starling recover` writes this, before any node can open the log. */
  OutboundBlocked: defineEvent('OutboundBlocked', { generation: 5, fields: {}, affects: ['cache'], ifUndone: 'harmless' }),
  /** Up to 0.6.0, the source of `starling move` wrote this if it was started again. */
  SiteMovedAway: defineEvent('SiteMovedAway', { generation: 6, fields: {}, affects: [], ifUndone: 'harmless' }),
  OutboundAllowed: defineEvent('OutboundAllowed', { generation: 5, fields: {}, affects: ['cache'], ifUndone: 'harmless' }),
};
