import { hash } from 'node:crypto';
import { isUri } from './document.ts';

// FEP-8fcf: a delivery carries a digest of its sender's followers on the receiving server, which fetches them if it counts others.

export const followerSyncHeader = 'collection-synchronization';

export interface FollowerDigest {
  readonly collectionId: string;
  readonly url: string;
  readonly digest: string;
}

/** Mastodon uses the same path. */
export const followerSyncUri = (actor: string): string => `${actor}/followers_synchronization`;

/** It does not depend on the order of the URIs. */
export function digestFollowers(uris: readonly string[]): string {
  const combined = uris.reduce((all, uri) => all ^ BigInt(`0x${hash('sha256', uri)}`), 0n);
  return combined.toString(16).padStart(64, '0');
}

export function writeFollowerDigest(actor: string, followers: readonly string[]): string {
  return `collectionId="${actor}/followers", url="${followerSyncUri(actor)}", digest="${digestFollowers(followers)}"`;
}

export function readFollowerDigest(header: string): FollowerDigest | undefined {
  const parameters = new Map(Array.from(header.matchAll(/\s*(\w+)="([^"]*)"\s*(?:,|$)/gy), ([, name, value]) => [name, value]));
  const [collectionId, url, digest] = ['collectionId', 'url', 'digest'].map((name) => parameters.get(name));
  return collectionId && isUri(url) && digest ? { collectionId, url, digest: digest.toLowerCase() } : undefined;
}
