import type { Call, Endpoint } from '../endpoint.ts';

export const trackerEndpoints: readonly Endpoint[] = [
  {
    method: 'POST',
    path: '/launch',
    description: 'Launches a tracker: from now on it keeps each public post with one of these words.',
    signedIn: true,
    input: { track: { description: 'Words, phrases or hashtags.', required: true, isList: true, example: 'moth' } },
    example: { process_started: true },
    async run({ graphql, lists, commandId }) {
      await graphql('mutation ($input: LaunchTrackerInput!) { launchTracker(input: $input) { userErrors { code message } } }', {
        input: { track: lists['track'], commandId },
      });
      return { process_started: true };
    },
  },
  {
    method: 'GET',
    path: '/statistics',
    description: 'How many messages all of your trackers have kept, in how many seconds, and how fast.',
    signedIn: true,
    example: { amount: 1_200, speed: 0.5, elapsed_time: 2_400 },
    async run(call) {
      const { amount, seconds } = await sumOfTrackers(call);
      return { amount, speed: seconds === 0 ? 0 : amount / seconds, elapsed_time: seconds };
    },
  },
];

async function sumOfTrackers({ graphql }: Call): Promise<{ amount: number; seconds: number }> {
  let [amount, seconds, after] = [0, 0, null as string | null];
  for (;;) {
    const { trackers } = await graphql(
      `
        query ($after: String) {
          trackers(first: 100, after: $after) {
            edges {
              node {
                amount
                elapsedSeconds
              }
            }
            pageInfo {
              hasNextPage
              endCursor
            }
          }
        }
      `,
      { after },
    );
    for (const { node } of trackers.edges as readonly { node: { amount: number; elapsedSeconds: number } }[]) {
      amount += node.amount;
      seconds += node.elapsedSeconds;
    }
    if (!trackers.pageInfo.hasNextPage) return { amount, seconds };
    after = trackers.pageInfo.endCursor as string;
  }
}
