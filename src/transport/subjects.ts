import { hash } from 'node:crypto';

/** Users are spread over so many shards. Subjects and placement depend on the number, so it never changes. */
export const shardCount = 256;

/** The first byte of SHA-256 of the user's id: an even spread, and the same on every node. */
export function shardOf(userId: string): number {
  return hash('sha256', userId, 'binary').charCodeAt(0);
}

/** `space` separates systems that share one NATS. */
export const commandSubject = (space: string, nodeId: string, shard: number | '*') => `starling.${space}.commands.${nodeId}.${shard}`;
export const membersSubject = (space: string) => `starling.${space}.members`;
export const metersSubject = (space: string) => `starling.${space}.meters`;
