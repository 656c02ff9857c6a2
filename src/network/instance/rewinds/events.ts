import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

export const rewindEvents = {
  /** The log may once have had other commits from this position on. An empty database counts, because it hides whether the log is older. */
  SiteRewound: defineEvent('SiteRewound', {
    generation: 6,
    fields: { cause: field.oneOf(['restore', 'recovery', 'lost-commits', 'lost-database']) },
    affects: [],
    ifUndone: 'harmless',
  }),
  /** The first moment after a rewind at which the site could publish anything. */
  SiteResumed: defineEvent('SiteResumed', { generation: 6, fields: {}, affects: [], ifUndone: 'harmless' }),
};
