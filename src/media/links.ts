import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Clock } from '../platform/clock.ts';

const dayMs = 24 * 3_600_000;

/** For links to what not everybody may see. A signature holds until tomorrow ends, and is the same all day: so caches and shared pushes work. */
export function createSignatures(secret: string, clock: Clock) {
  const signatureOf = (id: string, lastDay: number) =>
    `${lastDay}.${createHmac('sha256', secret).update(`link to picture ${id} ${lastDay}`).digest('base64url')}`;
  const today = () => Math.floor(clock.now() / dayMs);
  return {
    sign: (id: string): string => signatureOf(id, today() + 1),
    holds(id: string, signature: unknown): boolean {
      if (typeof signature !== 'string') return false;
      const lastDay = Number.parseInt(signature, 10);
      const [given, right] = [Buffer.from(signature), Buffer.from(signatureOf(id, lastDay))];
      return lastDay >= today() && given.length === right.length && timingSafeEqual(given, right);
    },
  };
}
