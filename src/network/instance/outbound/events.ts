import { withAddedField } from '../../../events/added-field.ts';
import { defineEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';
import { originalField } from './original.ts';

export const outboundStream = 'outbound' as StreamName;

export const outboundEvents = {
  /** Only `starling recover` writes this, before any node can open the log. */
  OutboundBlocked: withAddedField(
    5,
    defineEvent('OutboundBlocked', {
      version: 2,
      generation: 9,
      fields: { original: originalField.optional() },
      affects: ['cache'],
      ifUndone: 'harmless',
    }),
  ),
  /** Up to 0.6.0, the source of `starling move` wrote this if it was started again. */
  SiteMovedAway: defineEvent('SiteMovedAway', { generation: 6, fields: {}, affects: [], ifUndone: 'harmless' }),
  OutboundAllowed: defineEvent('OutboundAllowed', { generation: 5, fields: {}, affects: ['cache'], ifUndone: 'harmless' }),
};
