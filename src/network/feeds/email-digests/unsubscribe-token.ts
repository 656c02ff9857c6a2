import { createHmac, timingSafeEqual } from 'node:crypto';
import { parseUserId, type UserId } from '../../../events/ids.ts';

// The token can only turn digests off, so it never expires. As for media URLs, the key is the log's namespace, which survives a restore.

export function unsubscribeTokenOf(userId: UserId, namespace: string): string {
  return `${userId}.${createHmac('sha256', namespace).update(`unsubscribe ${userId}`).digest('hex').slice(0, 32)}`;
}

export function parseUnsubscribeToken(token: unknown, namespace: string): UserId | undefined {
  if (typeof token !== 'string') return undefined;
  const userId = parseUserId(token.split('.')[0]!);
  if (userId === undefined) return undefined;
  const [given, expected] = [Buffer.from(token), Buffer.from(unsubscribeTokenOf(userId, namespace))];
  return given.length === expected.length && timingSafeEqual(given, expected) ? userId : undefined;
}
