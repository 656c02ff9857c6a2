import { positionParameter } from '../../../events/position.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';
import { parseHandleInput } from '../../model/lookups.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, type Result } from '../../model/result.ts';
import { createChallengeStore } from '../accounts/challenges.ts';
import { parseName } from '../accounts/names.ts';
import { completeLogin, openSession, type OpenedSession, type SessionResult } from '../accounts/open-session.ts';
import { requireReauthentication, recordReauthentication } from '../accounts/reauthentication.ts';
import { findCredentials } from '../accounts/queries.ts';
import { sendSecurityNotice } from '../accounts/security-notices.ts';
import { findApplicationState } from '../registration/applications.ts';
import { signUpWithIdentity, linkIdentity } from './assign.ts';
import { beginFlow, finishFlow, type BeginInput, type BeginResult, type ProviderResponse } from './flow.ts';
import { nameFor, proposeHandle } from './proposal.ts';
import { findLinkState } from './queries.ts';

interface JoinInput {
  readonly ticket: string;
  readonly handle: string;
  readonly name?: string | null;
  readonly invitation?: string | null;
  readonly reason?: string | null;
}

/** Someone whom the provider has authenticated, and who has no account yet. */
interface SignUpOffer {
  readonly ticket: string;
  readonly handle: string | undefined;
  readonly name: string | undefined;
  readonly admitted: boolean;
  readonly application: string | undefined;
}

type LoginResult = Result<Partial<OpenedSession> & { readonly newcomer?: SignUpOffer }> & { readonly logoutUrl?: string | undefined };

const pendingSignUps = createChallengeStore<{ identity: string }>('newcomer');

export function beginProviderLogin(context: Context, input: BeginInput): Promise<BeginResult> {
  return beginFlow('login', input, context);
}

export async function loginByProvider(context: Context, input: ProviderResponse): Promise<LoginResult> {
  const { services } = context;
  const providerUser = await finishFlow('login', input, context);
  if ('error' in providerUser) return providerUser;
  const { owner, identity, logoutUrl } = providerUser;
  const credentials = owner && (await findCredentials(services.database, owner));
  // Otherwise logging in through an old session at the provider would get around reauthentication.
  const authenticatedAt = providerUser.authenticatedAt && Math.min(providerUser.authenticatedAt, services.clock.now());
  if (credentials) return { ...(await completeLogin(context, credentials, authenticatedAt)), logoutUrl };
  const application = await findApplicationState(services, identity);
  const claims = await providerUser.claims();
  const [ticket, handle] = await Promise.all([pendingSignUps.create(context, { identity }), proposeHandle(services, claims)]);
  return {
    newcomer: { ticket, handle, name: nameFor(claims), admitted: services.provider!.admitsAll, application },
    logoutUrl,
    ok: true,
  };
}

export async function joinByProvider(context: Context, input: JoinInput): Promise<SessionResult> {
  const identity = (await pendingSignUps.peek(context, input.ticket))?.identity;
  if (identity === undefined) return fail('login-expired');
  const handle = parseHandleInput(input.handle);
  if (handle === undefined) return fail('handle-invalid', 'handle');
  const name = parseName(input.name ?? '') ?? handle;
  const result = await signUpWithIdentity(context, identity, { ...input, handle, name });
  if (!result.ok) return result;
  await pendingSignUps.consume(context, input.ticket);
  return { ...result, ...openSession(context, result.userId, positionParameter(result.position)) };
}

export async function beginProviderLink(context: Context, input: BeginInput): Promise<BeginResult> {
  return (await requireReauthentication(context)) ?? beginFlow('link', input, context);
}

export async function linkProvider(context: Context, input: ProviderResponse): Promise<Result> {
  const providerUser = await finishFlow('link', input, context);
  return 'error' in providerUser ? providerUser : linkIdentity(context, providerUser.identity);
}

export async function unlinkProvider(context: Context): Promise<Result> {
  const failure = await requireReauthentication(context);
  if (failure) return failure;
  await waitForLogTail(context.services);
  const wasLinked = await hasLinkedProvider(context);
  const result = await sendCommand(context, { type: 'UnlinkIdentity' }, null);
  if (result.accepted && wasLinked) await sendSecurityNotice(context.services, viewerOf(context), { kind: 'method-removed' });
  return result.accepted ? { ok: true } : fail(result.rejection);
}

export async function hasLinkedProvider(context: Context): Promise<boolean> {
  return (await findLinkState(context.services.database, viewerOf(context))) === 'linked';
}

export function beginProviderReauthentication(context: Context, input: BeginInput): Promise<BeginResult> {
  return beginFlow('proof', input, context);
}

export async function reauthenticateByProvider(context: Context, input: ProviderResponse): Promise<Result> {
  const providerUser = await finishFlow('proof', input, context);
  if ('error' in providerUser) return providerUser;
  return providerUser.owner === context.viewerId ? recordReauthentication(context) : fail('provider-refused');
}
