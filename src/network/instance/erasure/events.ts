import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';
import type { AnyEvent } from '../../model/declarations/undo-rule.ts';

/** With separate streams, the current state is three lookups however long the history is. */
export const erasureStreams = {
  ErasureScheduled: 'erasure-schedule' as StreamName,
  ErasureStarted: 'erasure-attempts' as StreamName,
  ErasureFailed: 'erasure-attempts' as StreamName,
  ErasureCompleted: 'erasure-results' as StreamName,
} as const;

export const erasureEvents = {
  /** `intervalMs` is null if erasure runs only on request. */
  ErasureScheduled: defineEvent('ErasureScheduled', {
    generation: 5,
    fields: { intervalMs: field.finiteNumber.orNull(), graceMs: field.finiteNumber },
    affects: ['cache'],
    ifUndone: { keeps: 'the erasure schedule', carryOver: (undone: readonly AnyEvent[]) => undone.slice(-1) },
    ifLost: 'precaution',
  }),

  /** `attempt` counts the runs since the last completed one, from 1. `deletedBy` lets the next run finish this one's work. */
  ErasureStarted: defineEvent('ErasureStarted', {
    generation: 5,
    fields: { attempt: field.finiteNumber, deletedBy: field.finiteNumber },
    affects: ['cache'],
    ifUndone: 'harmless',
  }),

  ErasureFailed: defineEvent('ErasureFailed', {
    generation: 5,
    fields: { attempt: field.finiteNumber, deletedBy: field.finiteNumber, reason: field.text },
    affects: ['cache'],
    ifUndone: 'harmless',
  }),

  /** Everything that was deleted up to the commit `cutoff` and the time `deletedBy` has been erased, apart from a number of `holds`. */
  ErasureCompleted: defineEvent('ErasureCompleted', {
    generation: 5,
    fields: { cutoff: field.finiteNumber, deletedBy: field.finiteNumber, holds: field.finiteNumber },
    affects: ['cache'],
    ifUndone: 'harmless',
  }),
};

export type ErasureStarted = EventOf<typeof erasureEvents, 'ErasureStarted'>;
export type ErasureFailed = EventOf<typeof erasureEvents, 'ErasureFailed'>;
export type ErasureCompleted = EventOf<typeof erasureEvents, 'ErasureCompleted'>;
