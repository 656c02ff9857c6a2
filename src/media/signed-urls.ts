import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Clock } from '../platform/clock.ts';

const dayMs = 24 * 3_600_000;

/**
 * Signs URLs of non-public media. A signature is valid until the end of the next UTC day. It is constant throughout a day, so that URLs can
 * be cached and subscription events shared.
 */
export function createUrlSigner(secret: string, clock: Clock) {
  const signatureOf = (id: string, lastDay: number) =>
    `${lastDay}.${createHmac('sha256', secret).update(`link to picture ${id} ${lastDay}`).digest('base64url')}`;
  const today = () => Math.floor(clock.now() / dayMs);
  return {
    sign: (id: string): string => signatureOf(id, today() + 1),
    verify(id: string, signature: unknown): boolean {
      if (typeof signature !== 'string') return false;
      const lastDay = Number.parseInt(signature, 10);
      const [actual, expected] = [Buffer.from(signature), Buffer.from(signatureOf(id, lastDay))];
      return lastDay >= today() && actual.length === expected.length && timingSafeEqual(actual, expected);
    },
  };
}
