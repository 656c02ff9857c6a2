import { defineEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const creationStream = 'creation' as StreamName;

export const newSiteEvents = {
  /** The first commit of a log. The logs of 0.6.0 and earlier lack it. */
  SiteCreated: defineEvent('SiteCreated', { generation: 9, fields: {}, affects: [], ifUndone: 'harmless' }),
};
