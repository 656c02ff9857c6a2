import type { DeliveryPorts } from './options.ts';

/** The server deletes a consumer that has had no pull requests for this long. */
const consumerIdleMs = 60_000;

/**
 * Attempts to place a consumer on the server that this node is connected to. With three servers, each attempt has a one-in-three chance.
 */
export const placementAttemptsMax = 6;

/**
 * Creates a consumer and returns its name. JetStream places consumers randomly, and one on another server adds a network hop to every
 * message. For an unfiltered consumer, it is worth retrying to avoid that.
 */
export async function createConsumer(
  { connection, api, stream, random }: DeliveryPorts,
  { from, subject }: { readonly from: number; readonly subject?: string },
): Promise<string> {
  const config = {
    deliver_policy: 'by_start_sequence',
    opt_start_seq: from,
    ack_policy: 'none',
    replay_policy: 'instant',
    ...(subject !== undefined && { filter_subject: subject }),
    mem_storage: true,
    num_replicas: 1,
    inactive_threshold: consumerIdleMs * 1e6,
  };
  for (let attempts = 1; ; attempts++) {
    const name = `starling-${Buffer.from(random.bytes(9)).toString('base64url')}`;
    const { cluster } = await api.createConsumer(stream, name, config);
    const isLocal = cluster?.leader === undefined || cluster.leader === connection.info?.server_name;
    if (isLocal || subject !== undefined || attempts === placementAttemptsMax) return name;
    api.deleteConsumer(stream, name).catch(() => {});
  }
}
