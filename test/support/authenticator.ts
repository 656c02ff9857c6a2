import { createPublicKey, generateKeyPairSync, hash, randomBytes, sign } from 'node:crypto';
import { isoCBOR } from '@simplewebauthn/server/helpers';

type Cbor = Parameters<typeof isoCBOR.encode>[0];

interface Behavior {
  readonly origin: string;
  readonly isVerified?: boolean;
  readonly counter?: number;
}

/** A software passkey, which can produce responses that no browser would. Options and responses are JSON strings. */
export function createAuthenticator(
  privateKey = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey,
  id = randomBytes(16),
  userHandle = '',
) {
  const credentialOf = (parts: Readonly<Record<string, Uint8Array>>) => {
    const response = Object.fromEntries(Object.entries(parts).map(([name, bytes]) => [name, Buffer.from(bytes).toString('base64url')]));
    const text = id.toString('base64url');
    return JSON.stringify({ id: text, rawId: text, type: 'public-key', response: { ...response, userHandle } });
  };

  return {
    create(options: string, behavior: Behavior): string {
      userHandle = JSON.parse(options).user.id;
      const { x, y } = createPublicKey(privateKey).export({ format: 'jwk' });
      const key = new Map<number, Cbor>()
        .set(1, 2)
        .set(3, -7)
        .set(-1, 1)
        .set(-2, Buffer.from(x!, 'base64url'))
        .set(-3, Buffer.from(y!, 'base64url'));
      const authData = Buffer.concat([headOf(behavior, 0x40), Buffer.alloc(16), Buffer.of(0, id.length), id, isoCBOR.encode(key)]);
      const attestationObject = isoCBOR.encode(
        new Map<string, Cbor>().set('fmt', 'none').set('attStmt', new Map()).set('authData', authData),
      );
      return credentialOf({ clientDataJSON: clientDataOf('create', options, behavior), attestationObject });
    },

    get(options: string, behavior: Behavior): string {
      const [authenticatorData, clientDataJSON] = [headOf(behavior, 0), clientDataOf('get', options, behavior)];
      const signature = sign('sha256', Buffer.concat([authenticatorData, hash('sha256', clientDataJSON, 'buffer')]), privateKey);
      return credentialOf({ clientDataJSON, authenticatorData, signature });
    },
  };
}

const clientDataOf = (type: string, options: string, { origin }: Behavior) =>
  Buffer.from(JSON.stringify({ type: `webauthn.${type}`, challenge: JSON.parse(options).challenge, origin }));

const headOf = ({ origin, isVerified = true, counter = 0 }: Behavior, flags: number) =>
  Buffer.concat([hash('sha256', new URL(origin).hostname, 'buffer'), Buffer.of(flags | (isVerified ? 5 : 1), 0, 0, 0, counter)]);
