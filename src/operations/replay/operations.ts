import { findLastCommit } from '../../events/confirmed-end.ts';
import { unpackCommitNumber } from '../../events/position.ts';
import { dropExtensionTables, extensionProjectionName, findOtherSchemas } from '../../network/extension/tables/schemas.ts';
import { projections as builtInProjections } from '../../network/tables.ts';
import type { Node } from '../../node/node.ts';
import { replay, rollback } from '../../projections/replay/replay.ts';
import { openBackground } from '../runtime/background.ts';
import { booleanArg, defineOperation, oneOf, optional, requireReadSide } from '../runtime/operation.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { acceptLostCommits } from '../recover/accept-lost-commits.ts';
import { clearDamage } from '../../network/instance/damage/record.ts';

export const projectionNames = [...builtInProjections.map(({ name }) => name), extensionProjectionName];

const projectionArg = optional(oneOf(projectionNames));

export const replayOperation = defineOperation(
  'replay',
  { projection: projectionArg, force: booleanArg },
  async (node, { projection, force }, context) => {
    const { replayEvents } = node.metrics;
    const options = buildReplayOptions(node, projection, context);
    const kept = force ? await acceptLostCommits(node, context) : undefined;
    const background = await openBackground(node);
    const report = await replay({
      ...options,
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
    if (projection === undefined && report.projections.every(({ swapped }) => swapped))
      await clearDamage(options.database, ['read-model', 'database'], 0);
    return { ...report, ...(kept && { kept }), omittedSchemas: projection === undefined ? await settleOtherSchemas(node, force) : [] };
  },
);

export const rollbackOperation = defineOperation('rollback', { projection: projectionArg }, (node, { projection }, context) =>
  rollback(buildReplayOptions(node, projection, context)),
);

function buildReplayOptions(node: Node, only: string | undefined, { signal }: OperationContext) {
  const { projections, database } = requireReadSide(node);
  // "replay network" includes the search index, as its help says.
  const chosen = projections.filter(({ name }) => only === undefined || name === only || (only === 'network' && name === 'search'));
  if (chosen.length === 0)
    throw new OperationFailed(
      'BAD_REQUEST',
      'no extension with tables is loaded: pass --extension to the server, or to this command if the server is not running',
    );
  const { log, clock, logger, throttle } = node;
  return { projections: chosen, log, database, clock, logger, throttle, signal };
}

/**
 * Returns the extension schemas that this node has no module for. `force` drops those that contain commits that the log has lost,
 * because that cannot be detected once the log has grown again.
 */
async function settleOtherSchemas(node: Node, force: boolean): Promise<string[]> {
  const { database, projections } = requireReadSide(node);
  const kept: string[] = [];
  for (const { schema, place } of await findOtherSchemas(database, projections)) {
    const commit = unpackCommitNumber(place ?? '0');
    if (!force || commit <= (await findLastCommit(node.log, commit))) kept.push(schema);
    else await dropExtensionTables(database, (stored) => stored.schema === schema);
  }
  return kept;
}
