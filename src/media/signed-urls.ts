import { createHmac, timingSafeEqual } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { limits } from '../config/limits.ts';
import type { Clock } from '../platform/clock.ts';

const dayMs = 24 * 3_600_000;
const permanentDay = 9_999_999;
const cachedSignaturesMax = 10_000;

/**
 * Signs URLs of non-public media. A signature is valid until the end of the next UTC day. It is constant throughout a day, so that URLs can
 * be cached and subscription events shared.
 */
export function createUrlSigner(secret: string, clock: Clock) {
  const signatureOf = (id: string, lastDay: number) =>
    `${lastDay}.${createHmac('sha256', secret).update(`link to picture ${id} ${lastDay}`).digest('base64url')}`;
  const today = () => Math.floor(clock.now() / dayMs);
  const period = (): number => Math.floor(today() / limits.memberMediaUrlDays);
  // A page has dozens of images, and most pages have the same ones.
  const cache = new LRUCache<string, { readonly lastDay: number; readonly signature: string }>({ max: cachedSignaturesMax });
  return {
    sign: (id: string): string => signatureOf(id, today() + 1),
    /** For other servers, which may keep the URL instead of a copy. It works until the image is deleted. */
    signPermanently: (id: string): string => signatureOf(id, permanentDay),
    /** Does not verify the signature. */
    isPermanent: (signature: unknown): boolean => Number.parseInt(String(signature), 10) === permanentDay,
    /** Changes when the results of `signForPeriod` do. */
    period,
    /** Like `sign`, but constant for `limits.memberMediaUrlDays`, and valid for one more such period. */
    signForPeriod(id: string): string {
      const lastDay = (period() + 2) * limits.memberMediaUrlDays - 1;
      let cached = cache.get(id);
      if (cached?.lastDay !== lastDay) cache.set(id, (cached = { lastDay, signature: signatureOf(id, lastDay) }));
      return cached.signature;
    },
    verify(id: string, signature: unknown): boolean {
      if (typeof signature !== 'string') return false;
      const lastDay = Number.parseInt(signature, 10);
      const [actual, expected] = [Buffer.from(signature), Buffer.from(signatureOf(id, lastDay))];
      return lastDay >= today() && actual.length === expected.length && timingSafeEqual(actual, expected);
    },
  };
}
