import { limits } from '../../config/limits.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Membership } from './members.ts';

const pollMs = 50;

/**
 * A node that has just joined assumes the oldest version for the nodes that it may have missed. Wait for this before work that cannot be
 * retried and needs a newer version. It gives up if the node is partitioned.
 */
export async function waitForCompleteView(membership: Pick<Membership, 'supportedVersions'>, clock: Clock): Promise<void> {
  const deadline = clock.monotonicMs() + 3 * limits.memberSilentMs;
  // An incomplete view has no version of the read models.
  while (membership.supportedVersions().tables === undefined && clock.monotonicMs() < deadline) await clock.sleep(pollMs);
}
