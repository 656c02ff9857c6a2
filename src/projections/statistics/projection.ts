import type { Projection } from '../projection.ts';
import { runs, assignEventsToRuns, findRunBefore, startAndEndRuns, recordEventTimes } from './runs.ts';
import { seconds, countEvents, types } from './event-counts.ts';

export const statisticsSchema = 'statistics2';

/** Counts events by type and second. It uses the events' own timestamps, so a replay produces the same figures. */
export const statisticsProjection: Projection = {
  name: 'statistics',
  schema: statisticsSchema,
  formerSchemas: ['statistics'],
  version: 2,
  // Statistics can tolerate more lag than other read models.
  pauseMs: { min: 20, max: 100, withoutWaiters: 1_000 },
  tables: [runs, seconds, types],
  write: async (db, schema, commits) => {
    const events = assignEventsToRuns(commits, await findRunBefore(db, schema, commits[0]!.commit));
    await startAndEndRuns(db, schema, commits);
    if (events.length === 0) return;
    // The writes come after the last read, so that they share one round trip with the commit.
    await countEvents(db, schema, events);
    await recordEventTimes(db, schema, events);
  },
};
