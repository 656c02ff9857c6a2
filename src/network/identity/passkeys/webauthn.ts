import { hash } from 'node:crypto';
import type { AuthenticationResponseJSON, RegistrationResponseJSON } from '@simplewebauthn/server';
import { parseUserId, type UserId } from '../../../events/ids.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import type { Passkey } from './events.ts';

// `site` is the public URL. The library signals failure by returning false or by throwing. It does not track challenges, so callers must.

/** The COSE identifiers of Ed25519, ES256 and RS256. */
const algorithms = [-8, -7, -257];

/** The browser's response, not yet verified. */
export interface ParsedCredential {
  readonly response: AuthenticationResponseJSON & RegistrationResponseJSON;
  readonly challenge: string;
  readonly userId: UserId | undefined;
}

export const domainOf = (site: string): string => new URL(site).hostname;

export function creationOptions(
  site: string,
  challenge: string,
  user: { readonly id: UserId; readonly handle: string; readonly name: string },
  existing: readonly Passkey[],
): string {
  return JSON.stringify({
    challenge,
    rp: { id: domainOf(site), name: domainOf(site) },
    user: { id: Buffer.from(user.id).toString('base64url'), name: user.handle, displayName: user.name },
    pubKeyCredParams: algorithms.map((alg) => ({ type: 'public-key', alg })),
    excludeCredentials: existing.map(toDescriptor),
    authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' },
    attestation: 'none',
    timeout: limits.challengeMs,
  });
}

/** If `allowed` is empty, the browser offers all of its passkeys for the site. */
export function requestOptions(site: string, challenge: string, allowed: readonly Passkey[]): string {
  const allowCredentials = allowed.map(toDescriptor);
  return JSON.stringify({ challenge, rpId: domainOf(site), allowCredentials, userVerification: 'required', timeout: limits.challengeMs });
}

/** @throws BAD_USER_INPUT */
export function parseCredential(text: string): ParsedCredential {
  try {
    const response = JSON.parse(text) as ParsedCredential['response'];
    const { challenge } = JSON.parse(decodeText(response.response.clientDataJSON)) as { challenge: unknown };
    if (typeof challenge === 'string') return { response, challenge, userId: parseUserId(decodeText(response.response.userHandle ?? '')) };
  } catch {
    // All malformed input gets the same error.
  }
  throw badUserInput('"credential" must be the credential that navigator.credentials returned, serialized as JSON.');
}

/** Verifies a registration response. Returns the new passkey, or undefined if it is invalid. */
export async function verifyCreation(site: string, parsed: ParsedCredential): Promise<Omit<Passkey, 'name'> | undefined> {
  const { verifyRegistrationResponse } = await import('@simplewebauthn/server');
  const { decodeAttestationObject } = await import('@simplewebauthn/server/helpers');
  try {
    // Reject attestation certificates, which we did not request. To verify them, the library would fetch revocation lists from
    // client-supplied URLs.
    const attestation = decodeAttestationObject(decodeBytes(parsed.response.response.attestationObject));
    if (!['none', 'packed'].includes(attestation.get('fmt')) || attestation.get('attStmt').get('x5c')) return undefined;
    const { registrationInfo } = await verifyRegistrationResponse({
      ...verificationOptions(site, parsed),
      supportedAlgorithmIDs: algorithms,
    });
    if (registrationInfo === undefined) return undefined;
    const { id, publicKey } = registrationInfo.credential;
    return {
      keyId: hash('sha256', id, 'base64url'),
      credentialId: id,
      publicKey: Buffer.from(publicKey).toString('base64url'),
      domain: domainOf(site),
    };
  } catch {
    return undefined;
  }
}

/** Whether one of `keys` signed this assertion for this site. */
export async function hasValidSignature(site: string, parsed: ParsedCredential, keys: readonly Passkey[]): Promise<boolean> {
  const key = keys.find(({ credentialId, domain }) => credentialId === parsed.response.id && domain === domainOf(site));
  if (key === undefined) return false;
  const { verifyAuthenticationResponse } = await import('@simplewebauthn/server');
  // Signature counters are not stored, because those of synced passkeys can decrease.
  const credential = { id: key.credentialId, publicKey: decodeBytes(key.publicKey), counter: 0 };
  return verifyAuthenticationResponse({ ...verificationOptions(site, parsed), credential }).then(
    ({ verified }) => verified,
    () => false,
  );
}

function verificationOptions(site: string, { response, challenge }: ParsedCredential) {
  const { origin, host } = new URL(site);
  // Also accept HTTPS: without a configured public URL, we cannot tell whether a proxy terminates TLS.
  return { response, expectedChallenge: challenge, expectedOrigin: [origin, `https://${host}`], expectedRPID: domainOf(site) };
}

const toDescriptor = ({ credentialId }: Passkey) => ({ type: 'public-key', id: credentialId });
const decodeText = (text: unknown) => Buffer.from(decodeBytes(text)).toString();

function decodeBytes(text: unknown) {
  // `Buffer.from` would also accept an object with an arbitrarily large `length`.
  if (typeof text !== 'string') throw new TypeError('expected a base64url string');
  return new Uint8Array(Buffer.from(text, 'base64url'));
}
