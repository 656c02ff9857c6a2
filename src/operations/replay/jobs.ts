import { projectionNames, projections } from '../../network/tables.ts';
import type { Node } from '../../node/node.ts';
import { replay, rollback } from '../../projections/replay/replay.ts';
import { openBackground } from '../jobs/background.ts';
import { booleanArg, defineJob, oneOf, optional, requireReadSide } from '../jobs/job.ts';
import type { JobContext } from '../jobs/context.ts';

const projectionArg = optional(oneOf(projectionNames));

export const replayJob = defineJob(
  'replay',
  { projection: projectionArg, force: booleanArg },
  async (node, { projection, force }, context) => {
    const { replayEvents } = node.metrics;
    const background = await openBackground(node);
    return replay({
      ...buildReplayOptions(node, projection, context),
      force,
      background,
      onProgress: ({ phase, eventsDone, eventsTotal }) => {
        replayEvents.set({ are: 'done' }, eventsDone);
        replayEvents.set({ are: 'total' }, eventsTotal);
        if (phase === 'loading') context.report({ phase: 'rebuilding', done: eventsDone, total: eventsTotal, unit: 'events' });
        else if (phase !== 'done') context.report({ phase, done: 0, total: 0, unit: 'events' });
      },
    }).finally(() => {
      replayEvents.reset();
      return background?.database.close();
    });
  },
);

export const rollbackJob = defineJob('rollback', { projection: projectionArg }, (node, { projection }, context) =>
  rollback(buildReplayOptions(node, projection, context)),
);

function buildReplayOptions(node: Node, only: string | undefined, { signal }: JobContext) {
  const chosen = projections.filter(({ name }) => only === undefined || name === only);
  const { log, clock, logger, throttle } = node;
  return { projections: chosen, log, database: requireReadSide(node).database, clock, logger, throttle, signal };
}
