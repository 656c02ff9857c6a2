import { defineEvent, isText, type EventOf } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

/** `intervalMs` is null if erasure runs only on request. */
export type ErasureScheduled = { readonly type: 'ErasureScheduled'; readonly intervalMs: number | null; readonly graceMs: number };
/** `attempt` counts the runs since the last completed one, from 1. `deletedBy` lets the next run finish this one's work. */
export type ErasureStarted = { readonly type: 'ErasureStarted'; readonly attempt: number; readonly deletedBy: number };
export type ErasureFailed = {
  readonly type: 'ErasureFailed';
  readonly attempt: number;
  readonly deletedBy: number;
  readonly reason: string;
};
/** Everything that was deleted up to the commit `cutoff` and the time `deletedBy` has been erased, apart from a number of `holds`. */
export type ErasureCompleted = {
  readonly type: 'ErasureCompleted';
  readonly cutoff: number;
  readonly deletedBy: number;
  readonly holds: number;
};

/** With separate streams, the current state is three lookups however long the history is. */
export const erasureStreams = {
  ErasureScheduled: 'erasure-schedule' as StreamName,
  ErasureStarted: 'erasure-attempts' as StreamName,
  ErasureFailed: 'erasure-attempts' as StreamName,
  ErasureCompleted: 'erasure-results' as StreamName,
} as const;

export const isErasureEvent = (event: { readonly type: string }): event is EventOf<typeof erasureEvents> => event.type in erasureStreams;

export const erasureEvents = {
  ErasureScheduled: defineEvent<ErasureScheduled, [number | null, number]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ intervalMs, graceMs }) => [intervalMs, graceMs],
    fits: ([intervalMs, graceMs, ...rest]) =>
      (intervalMs === null || Number.isFinite(intervalMs)) && Number.isFinite(graceMs) && rest.length === 0,
    fromFields: ([intervalMs, graceMs]) => ({ type: 'ErasureScheduled', intervalMs, graceMs }),
  }),

  ErasureStarted: defineEvent<ErasureStarted, [number, number]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ attempt, deletedBy }) => [attempt, deletedBy],
    fits: (fields) => fields.length === 2 && fields.every(Number.isFinite),
    fromFields: ([attempt, deletedBy]) => ({ type: 'ErasureStarted', attempt, deletedBy }),
  }),

  ErasureFailed: defineEvent<ErasureFailed, [number, number, string]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ attempt, deletedBy, reason }) => [attempt, deletedBy, reason],
    fits: ([attempt, deletedBy, reason, ...rest]) => [attempt, deletedBy].every(Number.isFinite) && isText(reason) && rest.length === 0,
    fromFields: ([attempt, deletedBy, reason]) => ({ type: 'ErasureFailed', attempt, deletedBy, reason }),
  }),

  ErasureCompleted: defineEvent<ErasureCompleted, [number, number, number]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ cutoff, deletedBy, holds }) => [cutoff, deletedBy, holds],
    fits: (fields) => fields.length === 3 && fields.every(Number.isFinite),
    fromFields: ([cutoff, deletedBy, holds]) => ({ type: 'ErasureCompleted', cutoff, deletedBy, holds }),
  }),
};
