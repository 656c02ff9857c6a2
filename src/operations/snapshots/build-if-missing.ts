import type { Node } from '../../node/node.ts';
import { repeat } from '../../platform/repeat.ts';
import { buildSnapshots, hasAllSnapshots, type BuildPorts } from './build.ts';

/** The delay before the first check, which lets the nodes of a cluster find each other. */
const firstMs = 5_000;
/** A failed build reads the whole log again, so it is not retried soon. */
const intervalMs = 600_000;
/** How often a node checks whether the task has passed to it. */
const standbyMs = 30_000;

/** Runs on every actor node, but only the owner of the first shard builds. Returns a function that stops it. */
export function startSnapshotBuilder(node: BuildPorts & Pick<Node, 'membership' | 'logger'>): () => Promise<void> {
  const failure = 'the actor snapshots could not be built, so the first write of each user is slower until a later attempt succeeds';
  return repeat(node, { firstMs, intervalMs, failure }, async (signal) => {
    if (!node.membership.owns(0)) return standbyMs;
    if (await hasAllSnapshots(node)) return undefined;
    const snapshots = await buildSnapshots(node, { signal, report: () => undefined });
    if (snapshots > 0) node.logger.info({ snapshots }, 'built the actor snapshots');
    return undefined;
  });
}
