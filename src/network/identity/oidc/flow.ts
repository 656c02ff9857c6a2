import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { parseUrl } from '../../../text/parse-url.ts';
import type { Context } from '../../model/context.ts';
import { fail, type Failure, type Result } from '../../model/result.ts';
import { createChallengeStore, newSecret } from '../accounts/challenges.ts';
import { currentOwner } from './ownership.ts';
import type { Flow, ProviderUser } from './provider.ts';

// A flow begins with a ticket, which stays in the browser and appears in no URL. The provider's response is valid only together with it, so a leaked
// response cannot log anyone in or be planted on someone else.

export interface BeginInput {
  readonly redirectUri?: string | null;
}

export type BeginResult = Result<{ readonly url: string; readonly ticket: string }>;

export interface ProviderResponse {
  readonly ticket: string;
  readonly answer: string;
}

type Purpose = 'login' | 'link' | 'proof';

const redirectUriLengthMax = 500;

export async function beginFlow(purpose: Purpose, input: BeginInput, context: Context): Promise<BeginResult> {
  const flows = createFlowStore(purpose, context);
  const { provider } = context.services;
  if (provider === undefined) return fail('no-provider');
  const site = context.clientInfo.publicUrl;
  const redirectUri = parseRedirectUri(input.redirectUri ?? `${site}/provider`, [new URL(site).origin, ...provider.origins]);
  const flow: Flow = {
    redirectUri,
    state: newSecret(context),
    nonce: newSecret(context),
    verifier: newSecret(context),
    ...(purpose === 'proof' && { maxAge: limits.providerAuthenticationAgeMs / 1_000 }),
  };
  return { ok: true, url: await provider.authorizationUrl(flow, purpose !== 'login'), ticket: await flows.create(context, flow) };
}

export async function finishFlow(
  purpose: Purpose,
  input: ProviderResponse,
  context: Context,
): Promise<Failure | (ProviderUser & { readonly owner: UserId | undefined })> {
  // Consume the ticket first, because a provider that receives a code twice revokes the tokens that it issued for it.
  const flow = await createFlowStore(purpose, context).consume(context, input.ticket);
  if (flow === undefined) return fail('login-expired');
  const providerUser = await context.services.provider?.authenticate(flow, input.answer);
  return providerUser ? { ...providerUser, owner: await currentOwner(context.services, providerUser.identity) } : fail('provider-refused');
}

/**
 * Linking and reauthentication flows are bound to the session that started them.
 * @throws UNAUTHENTICATED
 */
function createFlowStore(purpose: Purpose, context: Context) {
  return createChallengeStore<Flow>(
    purpose === 'login' ? 'provider' : `provider-${purpose}-${viewerOf(context)}-${context.session!.sessionId}`,
  );
}

function parseRedirectUri(text: string, origins: readonly string[]): string {
  const url = text.length <= redirectUriLengthMax && !/[?#]/.test(text) ? parseUrl(text) : undefined;
  if (url && (origins.includes('*') || origins.includes(`${url.protocol}//${url.host}`))) return url.href;
  throw badUserInput('"redirectUri" must be a URL on this site or on an origin listed in --origins, without a query or fragment.');
}
