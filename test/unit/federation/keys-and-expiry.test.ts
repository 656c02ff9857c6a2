import { describe, expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { readKeys } from '../../../src/network/federation/protocol/keys.ts';
import { readSignature } from '../../../src/network/federation/protocol/signatures/verify.ts';

const actor = 'https://sender.example/ada';
const keyId = `${actor}#main-key`;

describe("an actor's key", () => {
  const keysWith = (change: object) => readKeys({ id: actor, publicKey: { id: keyId, owner: actor, publicKeyPem: 'PEM', ...change } });

  test('need not name its owner', () => {
    for (const owner of [actor, undefined]) expect(keysWith({ owner })).toEqual([{ id: keyId, pem: 'PEM' }]);
  });

  test('is ignored if its id belongs to another server', () => {
    expect(keysWith({ id: 'https://other.example/ada#main-key' })).toEqual([]);
  });

  test('is ignored if it names another owner', () => {
    expect(keysWith({ owner: 'https://sender.example/ben' })).toEqual([]);
  });
});

const created = 1_800_000_000;
// The same tolerance applies to both times, so the expiry decides only if it is the earlier one.
const expires = created - 10;

test.for([
  [
    'cavage',
    {
      signature: `keyId="${keyId}",created=${created},expires=${expires},headers="(request-target) host (created) (expires)",signature="AAAA"`,
    },
  ],
  [
    'rfc9421',
    {
      signature: 'sig1=:AAAA:',
      'signature-input': `sig1=("@method" "@target-uri");keyid="${keyId}";created=${created};expires=${expires}`,
    },
  ],
] as const)('a %s signature is refused after it expires, although its date is recent enough', ([, headers]) => {
  const request = { method: 'GET', origin: 'https://receiver.example', target: '/outbox', headers };
  const lastValid = expires * 1_000 + limits.federationClockSkewMsMax;
  expect(readSignature(request, lastValid)).toMatchObject({ keyId });
  expect(() => readSignature(request, lastValid + 1)).toThrow('is not valid at');
});
