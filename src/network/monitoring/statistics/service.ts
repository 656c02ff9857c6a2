import { limits } from '../../../config/limits.ts';
import { Edge, toConnection, pageRange, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import type { Context } from '../../model/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import { findRunsById, readRuns, readTotals, type RunRow } from '../../../projections/statistics/queries.ts';
import type { RunId } from '../../../events/ids.ts';
import type { ThroughputStream } from '../../../gateway/live/throughput.ts';
import { mergePrivateRates, type Rate } from './private-rates.ts';

export interface Totals {
  readonly amount: number;
  readonly elapsedSeconds: number;
}

export async function getStatistics(context: Context, { atLeast }: AtLeast): Promise<Totals> {
  await waitForAtLeast(context, ['statistics'], atLeast ?? context.loaders.minPosition);
  return readTotals(context.services.database, context.services.logId);
}

export async function listRuns({ services: { database, logId } }: Context, args: PageArguments): Promise<Connection<RunRow>> {
  const page = await readRuns(database, logId, pageRange(args, 'runs', logId));
  return toConnection(page, logId, (run) => new Edge('runs', run.position, run.id, run));
}

export async function getRun({ services: { database, logId } }: Context, id: RunId): Promise<RunRow | null> {
  return (await findRunsById(database, logId, [id]))[0] ?? null;
}

export function watchThroughput({ services }: Context, everyMs: number): ThroughputStream {
  const { throughputEveryMsMin, throughputEveryMsMax } = limits;
  if (everyMs < throughputEveryMsMin || everyMs > throughputEveryMsMax)
    throw badUserInput(`"everyMs" must be from ${throughputEveryMsMin} to ${throughputEveryMsMax}, not ${everyMs}.`);
  return services.throughput.open(everyMs);
}

/** Only operators see the rate of each private event type. */
export function visibleRates({ services, viewerId }: Context, rates: readonly Rate[]): readonly Rate[] {
  return services.operators.has(viewerId) ? rates : mergePrivateRates(rates);
}
