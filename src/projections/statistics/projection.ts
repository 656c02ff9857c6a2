import type { Projection } from '../projection.ts';
import { runs, eventsOfRuns, findRunBefore, startAndEndRuns, noteLastEvents } from './runs.ts';
import { seconds, countEvents, types } from './event-counts.ts';

/** How many events of which type in which second, by the events' own times, so that a replay gives the same figures. */
export const statisticsProjection: Projection = {
  name: 'statistics',
  schema: 'statistics',
  version: 1,
  // Nobody reads statistics so soon.
  restMs: { min: 20, max: 100, unawaited: 250 },
  tables: [runs, seconds, types],
  write: async (session, schema, commits) => {
    const events = eventsOfRuns(commits, await findRunBefore(session, schema, commits[0]!.commit));
    await startAndEndRuns(session, schema, commits);
    if (events.length === 0) return;
    await noteLastEvents(session, schema, events);
    await countEvents(session, schema, events);
  },
};
