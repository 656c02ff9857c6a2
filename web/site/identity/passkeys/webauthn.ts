import { t } from '../../../base/texts.ts';
import type { Operation, NoVariables } from '../../../base/operation.ts';
import { beginPasskeyMutation, addPasskeyMutation, type BeginPasskeyMutation } from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

// Binary fields are converted to and from base64url here, because older browsers and some password managers lack WebAuthn's JSON helpers.

/** A mutation that returns the options for the browser's WebAuthn call. */
type BeginCeremony = Operation<BeginPasskeyMutation, NoVariables>;

/** Passkeys need HTTPS or localhost, and do not work on an IP address. */
export const canUsePasskeys = 'PublicKeyCredential' in window && !/^[\d.]+$|:/.test(location.hostname);

/** @throws {Error} with a translated message. */
export async function createPasskey(): Promise<void> {
  const publicKey = await fetchOptions<PublicKeyCredentialCreationOptions>(beginPasskeyMutation);
  const credential = await navigator.credentials.create({ publicKey }).then(serialize, throwTranslated);
  await mutateOnce(addPasskeyMutation, { input: { credential } });
}

/**
 * Lets the user choose a passkey, and returns the signed assertion.
 * @throws {Error} with a translated message.
 */
export async function getPasskeyAssertion(begin: BeginCeremony, requestOptions: CredentialRequestOptions = {}): Promise<string> {
  const publicKey = await fetchOptions<PublicKeyCredentialRequestOptions>(begin);
  return navigator.credentials.get({ ...requestOptions, publicKey }).then(serialize, throwTranslated);
}

async function fetchOptions<Options>(begin: BeginCeremony): Promise<Options> {
  const { options } = await mutateOnce(begin);
  const { challenge, user, allowCredentials, excludeCredentials, ...plain } = JSON.parse(
    options!,
  ) as PublicKeyCredentialRequestOptionsJSON & Partial<PublicKeyCredentialCreationOptionsJSON>;
  return {
    ...plain,
    challenge: decodeBase64Url(challenge),
    user: user && withDecodedId(user),
    allowCredentials: allowCredentials?.map(withDecodedId),
    excludeCredentials: excludeCredentials?.map(withDecodedId),
  } as Options;
}

function serialize(credential: Credential | null): string {
  const { id, type, response } = credential as Credential & { response: Record<string, ArrayBuffer | null> };
  const parts = ['clientDataJSON', 'attestationObject', 'authenticatorData', 'signature', 'userHandle'].flatMap((name) =>
    response[name] ? [[name, encodeBase64Url(response[name])] as const] : [],
  );
  return JSON.stringify({ id, rawId: id, type, response: Object.fromEntries(parts) });
}

function throwTranslated({ name }: DOMException): never {
  throw new Error(name === 'InvalidStateError' ? t('passkeys.duplicate') : t('passkeys.failed'));
}

const withDecodedId = (named: { readonly id: string }) => ({ ...named, id: decodeBase64Url(named.id) });
const decodeBase64Url = (text: string) =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (byte) => byte.charCodeAt(0));
const encodeBase64Url = (bytes: ArrayBuffer) =>
  btoa(String.fromCharCode(...new Uint8Array(bytes)))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
