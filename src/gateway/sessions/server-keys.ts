import { hash, timingSafeEqual } from 'node:crypto';

/** The keys with which a product's server authenticates. */
export interface ServerKeys {
  includes(token: string): boolean;
}

/** Returns undefined if there are no keys. */
export function createServerKeys(keys: readonly string[]): ServerKeys | undefined {
  if (keys.length === 0) return undefined;
  // Digests have equal lengths, so the comparison reveals neither the contents nor the length of a key.
  const digests = keys.map(digestOf);
  return {
    includes(token) {
      const digest = digestOf(token);
      return digests.some((known) => timingSafeEqual(known, digest));
    },
  };
}

const digestOf = (key: string): Buffer => hash('sha256', key, 'buffer');
