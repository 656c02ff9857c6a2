import type { AccountKey } from '../../../../platform/handle.ts';
import { hostOfHandle, normalizeAddress } from '../../../../text/addresses.ts';
import type { FederationClient } from '../../protocol/client.ts';
import { documentsOf, stringOf, uriOf, type Document } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import { hasRelation, readLinkTags } from '../../protocol/links.ts';

export function webFingerUrl(client: FederationClient, address: string): string {
  return `${client.originOf(hostOfHandle(address)!)}/.well-known/webfinger?resource=${resourceOf(address)}`;
}

const resourceOf = (address: string): string => encodeURIComponent(`acct:${address}`).replaceAll('%3A', ':').replace('%40', '@');

/** A static site cannot redirect WebFinger with its query, so it names another URL in `host-meta`. */
async function fetchWebFinger(client: FederationClient, address: string): Promise<Document> {
  const url = webFingerUrl(client, address);
  try {
    return await client.fetchJson(url);
  } catch (error) {
    if (!(error instanceof FetchFailed && error.kind === 'missing')) throw error;
    const headers = () => ({ accept: 'application/xrd+xml, application/xml, text/xml' });
    const hostMeta = await client.get(new URL('/.well-known/host-meta', url).href, { headers }).catch(() => undefined);
    const link = readLinkTags(hostMeta?.body.toString() ?? '').find((each) => hasRelation(each, 'lrdd'));
    const delegated = uriOf(link?.['template']?.replace('{uri}', () => resourceOf(address)));
    if (delegated === undefined || delegated === url) throw error;
    return client.fetchJson(delegated);
  }
}

/**
 * Asks an address's domain for its actor. `subject` is the address that the domain prefers.
 * @throws {FetchFailed}
 */
export async function lookUpAddress(client: FederationClient, address: string): Promise<{ uri: string; subject: string | undefined }> {
  const response = await fetchWebFinger(client, address);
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
export async function findPreferredAddress(client: FederationClient, uri: string, ownAddress: AccountKey): Promise<AccountKey> {
  try {
    const { subject } = await lookUpAddress(client, ownAddress);
    if (subject === undefined || subject.includes('~') || hostOfHandle(subject) === hostOfHandle(ownAddress)) return ownAddress;
    return (await lookUpAddress(client, subject)).uri === uri ? (subject as AccountKey) : ownAddress;
  } catch (error) {
    if (error instanceof FetchFailed && error.kind !== 'unavailable') return ownAddress;
    throw error;
  }
}
