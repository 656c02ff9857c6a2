import { createHash } from 'node:crypto';
import { shardCount } from '../../transport/subjects.ts';

const weightBytes = 4;

/**
 * Returns the owner of each shard, or an empty array if there are no nodes.
 * A shard belongs to the node with the highest weight for it, so nodes with the same membership view agree on the placement. A node's
 * weights do not depend on other nodes, so when a node joins or leaves, only its own shards move.
 * Source: rendezvous hashing, Thaler and Ravishankar, "Using name-based mappings to increase hit rates", 1998.
 */
export function placeShards(nodeIds: readonly string[]): readonly string[] {
  const [first, ...others] = nodeIds.toSorted();
  if (first === undefined) return [];
  const owners = Array.from({ length: shardCount }, () => first);
  const highest = weightsOf(first);
  for (const id of others) {
    for (const [shard, weight] of weightsOf(id).entries()) {
      // A tie (one in four billion) goes to the id that sorts first.
      if (weight <= highest[shard]!) continue;
      highest[shard] = weight;
      owners[shard] = id;
    }
  }
  return owners;
}

/** Returns a deterministic pseudorandom weight for each shard. */
function weightsOf(nodeId: string): Uint32Array {
  const bytes = createHash('shake256', { outputLength: shardCount * weightBytes })
    .update(nodeId)
    .digest();
  return Uint32Array.from({ length: shardCount }, (_, shard) => bytes.readUInt32LE(shard * weightBytes));
}
