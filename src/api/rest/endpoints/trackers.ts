import { limits } from '../../../config/limits.ts';
import type { Context } from '../../../network/model/context.ts';
import { launchTracker } from '../../../network/monitoring/trackers/service/manage.ts';
import { listTrackers } from '../../../network/monitoring/trackers/service/read.ts';
import { defineEndpoint, type Endpoint } from '../endpoint.ts';
import { unwrap } from '../errors.ts';

export const trackerEndpoints: readonly Endpoint[] = [
  defineEndpoint({
    method: 'POST',
    path: '/launch',
    description: 'Starts a tracker, which collects every new public post that contains one of the keywords.',
    requiresLogin: true,
    input: { track: { description: 'Words, phrases or hashtags.', required: true, isList: true, example: 'moth' } },
    example: { process_started: true },
    async run(context, { input, commandId }) {
      await unwrap(launchTracker(context, { track: input.track, source: 'STARLING', commandId }));
      return { process_started: true };
    },
  }),
  defineEndpoint({
    method: 'GET',
    path: '/statistics',
    description: 'Returns totals for all your trackers: messages collected, running time in seconds, and messages per second.',
    requiresLogin: true,
    example: { amount: 1_200, speed: 0.5, elapsed_time: 2_400 },
    async run(context) {
      const { amount, seconds } = await sumTrackers(context);
      return { amount, speed: seconds === 0 ? 0 : amount / seconds, elapsed_time: seconds };
    },
  }),
];

async function sumTrackers(context: Context): Promise<{ amount: number; seconds: number }> {
  const sum = { amount: 0, seconds: 0 };
  let after: string | null = null;
  for (;;) {
    const { edges, pageInfo } = await listTrackers(context, { first: limits.pageSizeMax, after });
    for (const { node } of edges) {
      sum.amount += node.amount;
      sum.seconds += node.elapsedSeconds;
    }
    if (!pageInfo.hasNextPage) return sum;
    after = pageInfo.endCursor;
  }
}
