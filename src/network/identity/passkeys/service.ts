import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { describeDevice } from '../../../gateway/sessions/device.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Context } from '../../model/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, toResult, type Failure, type Result } from '../../model/result.ts';
import { createChallengeStore } from '../accounts/challenges.ts';
import { parseDigest } from '../accounts/commands.ts';
import { parseName } from '../accounts/names.ts';
import { completeLogin, type SessionResult } from '../accounts/open-session.ts';
import { requireReauthentication, recordReauthentication } from '../accounts/reauthentication.ts';
import { findCredentials } from '../accounts/queries.ts';
import { sendSecurityNotice } from '../accounts/security-notices.ts';
import { unlinkDuplicateIdentity } from '../oidc/ownership.ts';
import { addPasskey } from './commands.ts';
import type { Passkey } from './events.ts';
import { findPasskeys } from './queries.ts';
import { creationOptions, hasValidSignature, parseCredential, requestOptions, verifyCreation, type ParsedCredential } from './webauthn.ts';

interface CredentialInput {
  /** The browser's response, as JSON. */
  readonly credential: string;
  readonly name?: string | null;
}

/** WebAuthn options for the browser, as JSON. */
type OptionsResult = Result<{ readonly options: string }>;

const creations = createChallengeStore<{ sessionId: string }>('new passkey');
const requests = createChallengeStore('passkey');

const wrongPasskey: Failure = {
  ok: false,
  error: { code: 'wrong-credentials', message: serverMessage('error.passkeyRejected'), field: null },
};

export function listPasskeys(context: Context): Promise<readonly Passkey[]> {
  return findPasskeys(context.services.database, viewerOf(context));
}

export async function beginPasskey(context: Context): Promise<OptionsResult> {
  const failure = await requireReauthentication(context);
  if (failure) return failure;
  const { userId, sessionId } = context.session!;
  const existing = await currentKeys(context, userId);
  // Check early, so that the authenticator does not create a key that would be rejected.
  if (existing.length >= limits.passkeysMax) return fail('too-many-passkeys');
  const viewer = await context.loaders.users.load(userId);
  if (viewer === null) return fail('user-not-found');
  return {
    options: creationOptions(context.clientInfo.publicUrl, await creations.create(context, { sessionId }), viewer, existing),
    ok: true,
  };
}

export async function registerPasskey(context: Context, input: CredentialInput): Promise<Result> {
  viewerOf(context);
  const { clientInfo, session } = context;
  const name = parseName(input.name ?? '') ?? describeDevice(clientInfo.userAgent) ?? 'Passkey';
  const parsed = parseCredential(input.credential);
  if ((await creations.consume(context, parsed.challenge))?.sessionId !== session!.sessionId) return wrongPasskey;
  const key = await verifyCreation(clientInfo.publicUrl, parsed);
  const command = key && addPasskey.parse({ ...key, name });
  if (command === undefined) return wrongPasskey;
  const result = await sendCommand(context, command, null);
  if (result.accepted) await sendSecurityNotice(context.services, viewerOf(context), { kind: 'passkey-added' });
  return toResult(result, 'credential');
}

export async function removePasskey(context: Context, input: { readonly id: string }): Promise<Result> {
  const failure = await requireReauthentication(context);
  if (failure) return failure;
  const keyId = parseDigest(input.id);
  const existing = await currentKeys(context, viewerOf(context));
  if (keyId === undefined || !existing.some((key) => key.keyId === keyId)) return { ok: true };
  await unlinkDuplicateIdentity(context);
  const result = await sendCommand(context, { type: 'RemovePasskey', keyId }, null);
  if (result.accepted) await sendSecurityNotice(context.services, viewerOf(context), { kind: 'method-removed' });
  return toResult(result, 'id');
}

export function beginPasskeyLogin(context: Context): Promise<OptionsResult> {
  return beginAssertion(context, []);
}

export async function loginByPasskey(context: Context, input: CredentialInput): Promise<SessionResult> {
  const { database, metrics } = context.services;
  const parsed = parseCredential(input.credential);
  const { userId } = parsed;
  const credentials = userId && (await verifyAssertion(context, userId, parsed)) && (await findCredentials(database, userId));
  metrics.logInAttempts.inc({ outcome: credentials ? 'succeeded' : 'wrong-credentials' });
  return credentials ? completeLogin(context, credentials) : wrongPasskey;
}

export async function beginPasskeyReauthentication(context: Context): Promise<OptionsResult> {
  return beginAssertion(context, await currentKeys(context, viewerOf(context)));
}

export async function reauthenticateByPasskey(context: Context, input: CredentialInput): Promise<Result> {
  return (await verifyAssertion(context, viewerOf(context), parseCredential(input.credential)))
    ? recordReauthentication(context)
    : wrongPasskey;
}

async function beginAssertion(context: Context, allowed: readonly Passkey[]): Promise<OptionsResult> {
  return { ok: true, options: requestOptions(context.clientInfo.publicUrl, await requests.create(context, {}), allowed) };
}

async function verifyAssertion(context: Context, userId: UserId, parsed: ParsedCredential): Promise<boolean> {
  if ((await requests.consume(context, parsed.challenge)) === undefined) return false;
  return hasValidSignature(context.clientInfo.publicUrl, parsed, await currentKeys(context, userId));
}

/** Waits for the read model, so that a passkey that was just removed cannot be used. */
async function currentKeys({ services }: Context, userId: UserId): Promise<readonly Passkey[]> {
  await waitForLogTail(services);
  return findPasskeys(services.database, userId);
}
