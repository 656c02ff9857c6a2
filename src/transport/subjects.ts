import { hash } from 'node:crypto';

/** The number of shards that users are partitioned into. It must never change, because subjects and placement depend on it. */
export const shardCount = 256;

/** A user's shard is the first byte of the SHA-256 of their id, which is evenly distributed and the same on every node. */
export function shardOf(userId: string): number {
  return hash('sha256', userId, 'binary').charCodeAt(0);
}

/** `space` separates sites that share a NATS cluster. */
export const commandSubject = (space: string, nodeId: string, shard: number | '*') => `starling.${space}.commands.${nodeId}.${shard}`;
export const membersSubject = (space: string) => `starling.${space}.members`;
export const metersSubject = (space: string) => `starling.${space}.meters`;
export const tracedCommitsSubject = (space: string) => `starling.${space}.traced-commits`;
export const waitersSubject = (space: string) => `starling.${space}.waiters`;
export const damageSubject = (space: string) => `starling.${space}.damage`;
