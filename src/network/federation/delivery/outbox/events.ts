import type { StreamName } from '../../../../events/ids.ts';
import { defineEvent, type EventOf } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';

export const deliveryProgressStream = 'delivery-progress' as StreamName;

type Backlog = readonly [host: string, since: number];

const isBacklog = (value: unknown): value is Backlog => Array.isArray(value) && typeof value[0] === 'string' && Number.isFinite(value[1]);

export const outboxEvents = {
  /**
   * Every retraction and change of state that was committed before `until` has left the queue, except for the servers in `behind`. These are
   * times rather than positions, because a copy of the log can have other positions.
   */
  RetractionsDelivered: defineEvent('RetractionsDelivered', {
    generation: 6,
    fields: { until: field.finiteNumber, behind: field.matching(isBacklog).list() },
    affects: [],
    ifUndone: 'harmless',
  }),
};

export type RetractionsDelivered = EventOf<typeof outboxEvents, 'RetractionsDelivered'>;
