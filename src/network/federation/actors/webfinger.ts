import type { Handle } from '../../../platform/handle.ts';
import { hostOfHandle, normalizeAddress } from '../../../text/addresses.ts';
import type { FederationClient } from '../protocol/client.ts';
import { documentsOf, stringOf, uriOf } from '../protocol/document.ts';
import { FetchFailed } from '../protocol/fetch-failed.ts';

export function webFingerUrl(client: FederationClient, address: string): string {
  const resource = encodeURIComponent(`acct:${address}`).replaceAll('%3A', ':').replace('%40', '@');
  return `${client.originOf(hostOfHandle(address)!)}/.well-known/webfinger?resource=${resource}`;
}

/**
 * Asks an address's domain for its actor. `subject` is the address that the domain prefers.
 * @throws {FetchFailed}
 */
export async function lookUpAddress(client: FederationClient, address: string): Promise<{ uri: string; subject: string | undefined }> {
  const response = await client.fetchJson(webFingerUrl(client, address));
  const link = documentsOf(response['links']).find(
    ({ rel, type }) => rel === 'self' && /^application\/(?:activity|ld)\+json/.test(stringOf(type) ?? ''),
  );
  const uri = uriOf(link?.['href']);
  if (uri === undefined) throw new FetchFailed('missing', 'the address has no ActivityPub actor');
  return { uri, subject: normalizeAddress(stringOf(response['subject']) ?? '') };
}

/**
 * A server at social.example.org may give its users addresses at example.org. That counts only if both hosts confirm it. Otherwise the address on
 * the actor's own host is used, for which the actor needs nobody's consent.
 * @throws {FetchFailed} if a host is unavailable, because the handle could never be corrected.
 */
export async function findPreferredAddress(client: FederationClient, uri: string, ownAddress: Handle): Promise<Handle> {
  try {
    const { subject } = await lookUpAddress(client, ownAddress);
    if (subject === undefined || subject.includes('~') || hostOfHandle(subject) === hostOfHandle(ownAddress)) return ownAddress;
    return (await lookUpAddress(client, subject)).uri === uri ? (subject as Handle) : ownAddress;
  } catch (error) {
    if (error instanceof FetchFailed && error.kind !== 'unavailable') return ownAddress;
    throw error;
  }
}
