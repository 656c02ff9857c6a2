import { limits } from '../../config/limits.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Member, Membership } from './members.ts';
import { heartbeatMs } from './membership.ts';
import { oldestSupported } from './oldest-supported.ts';

// This version cannot run beside a node that is older than `oldestSupported`. Whichever of the two starts later has to give way: this
// version refuses to join, and an older one does so too (see `check-version.ts`). Old command-line jobs and version 0.1.0 lack that check,
// so a running node also reports an unsupported node that stays.

/** The cluster has a node that is too old to run beside this version. */
export class ClusterOutdated extends Error {
  readonly code = 'CLUSTER_OUTDATED';
  override readonly name = 'ClusterOutdated';
}

/** By then, a node that was killed has been removed, and one that was refusing to join has left. */
const departureMs = limits.memberSilentMs + 2 * heartbeatMs;

/**
 * Call this once the membership has settled, and before this node writes anything.
 * @throws {ClusterOutdated}
 */
export async function assertNoUnsupportedNode(membership: Pick<Membership, 'members'>, clock: Clock): Promise<void> {
  if (!membership.members().some(isUnsupported)) return;
  await clock.sleep(departureMs);
  const found = describeUnsupported(membership.members());
  if (found === undefined) return;
  throw new ClusterOutdated(
    `${found}. Nothing was changed. Stop all nodes, upgrade them, and start them again. ` +
      `To stay online instead, first do a rolling upgrade to ${oldestSupported.release}. See docs/running/upgrading.md`,
  );
}

/** Returns the warning for a cluster that an unsupported node has joined, or an empty list. */
export function unsupportedNodeWarnings(members: readonly Member[]): string[] {
  const found = describeUnsupported(members);
  if (found === undefined) return [];
  return [`${found}. Stop every such node, and upgrade it before you start it again. See docs/running/upgrading.md`];
}

/** Logs an error once for each unsupported node that appears. Returns a function that stops it. */
export function reportUnsupportedNodes(membership: Pick<Membership, 'members' | 'onChange'>, logger: Logger): () => void {
  let reported = new Set<string>();
  return membership.onChange(() => {
    // A joining node may yet refuse to start.
    const present = membership.members().filter((member) => isUnsupported(member) && member.phase !== 'joining');
    for (const warning of unsupportedNodeWarnings(present.filter(({ id }) => !reported.has(id)))) logger.error({}, warning);
    reported = new Set(present.map(({ id }) => id));
  });
}

function isUnsupported({ understands }: Member): boolean {
  return understands.events < oldestSupported.events || understands.messages < oldestSupported.messages;
}

function describeUnsupported(members: readonly Member[]): string | undefined {
  const names = members.filter(isUnsupported).map(({ id, name = id, pid }) => (pid === undefined ? name : `${name} (pid ${pid})`));
  if (names.length === 0) return undefined;
  return `a version of Starling older than ${oldestSupported.release} is running on ${names.join(', ')}, and cannot share a cluster with this version`;
}
