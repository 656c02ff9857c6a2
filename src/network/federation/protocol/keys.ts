import { createPublicKey, type KeyObject } from 'node:crypto';
import { documentsOf, haveSameOrigin, stringOf, uriOf, type Document } from './document.ts';

export interface PublicKey {
  readonly id: string;
  readonly pem: string;
}

const keysMax = 4;
/** Fits an RSA key of 8,192 bits. Larger keys make verification expensive. */
const pemLengthMax = 1_600;
const rsaBitsMin = 2_048;

/** The keys that an actor lists as its own. */
export function readKeys(actor: Document): PublicKey[] {
  const owner = uriOf(actor['id']);
  return documentsOf(actor['publicKey'])
    .slice(0, keysMax)
    .flatMap((key) => {
      const [id, pem = ''] = [uriOf(key['id']), stringOf(key['publicKeyPem'])];
      const isOwn = id !== undefined && owner !== undefined && haveSameOrigin(id, owner) && (uriOf(key['owner']) ?? owner) === owner;
      return isOwn && pem.length <= pemLengthMax && /^[ -~\r\n]+$/.test(pem) ? { id, pem } : [];
    });
}

/** The key that must be fetched because an actor names it only by its URI. */
export function findKeyReference(actor: Document & { readonly id: string }): string | undefined {
  if (actor['inbox'] === undefined || documentsOf(actor['publicKey']).some((key) => key['publicKeyPem'] !== undefined)) return undefined;
  const id = uriOf(actor['publicKey']);
  return id !== undefined && haveSameOrigin(id, actor.id) ? id : undefined;
}

/** Returns undefined for a malformed, weak or unsupported key. */
export function importKey(pem: string): KeyObject | undefined {
  try {
    const key = createPublicKey(pem);
    const isStrongRsa = key.asymmetricKeyType === 'rsa' && (key.asymmetricKeyDetails?.modulusLength ?? 0) >= rsaBitsMin;
    return isStrongRsa || key.asymmetricKeyType === 'ed25519' ? key : undefined;
  } catch {
    return undefined;
  }
}
