import type { GatewayContext } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { AppGrant } from '../../../gateway/sessions/sessions.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { parseUrl } from '../../../text/parse-url.ts';
import { findApp } from './apps.ts';
import { parseScopes } from './scopes.ts';

/** An OAuth authorization request (RFC 6749, 4.1.1). */
export interface AppRequest {
  readonly app: AppGrant;
  readonly redirectUri: string;
  readonly state: string | null;
  /** The PKCE code challenge (RFC 7636). */
  readonly challenge: string | null;
}

/** With this redirect URI, the user copies the code by hand. */
const outOfBand = 'urn:ietf:wg:oauth:2.0:oob';

/**
 * Errors never redirect to the app. Anyone can register one, so that would be an open redirect.
 * @throws BAD_USER_INPUT
 */
export async function parseRequest(context: GatewayContext, query: string): Promise<AppRequest> {
  const params = new URLSearchParams(query);
  const app = await findApp(context, params.get('client_id') ?? '');
  if (app === undefined) throw badUserInput(serverMessage('error.appNotRegistered'));
  const redirectUri = params.get('redirect_uri') ?? '';
  if (!app.redirectUris.some((registered) => matchesRedirectUri(registered, redirectUri)))
    throw badUserInput('"redirect_uri" must exactly match one of the URIs that the app registered.');
  if (params.get('response_type') !== 'code') throw badUserInput('"response_type" must be "code".');
  if ((params.get('response_mode') || 'query') !== 'query') throw badUserInput('"response_mode" must be "query".');
  const scopes = parseScopes(params.get('scope'), app.scopes);
  if (scopes === undefined) throw badUserInput(`"scope" can only contain scopes that the app registered: ${app.scopes.join(' ')}.`);
  const [challenge, method] = [params.get('code_challenge') || null, params.get('code_challenge_method')];
  if ((challenge || method) && !(method === 'S256' && /^[\w-]{43}$/.test(challenge ?? '')))
    throw badUserInput('"code_challenge" must be 43 base64url characters, and "code_challenge_method" must be "S256".');
  return { app: { id: app.id, name: app.name, scopes }, redirectUri, state: params.get('state'), challenge };
}

/** The match is exact, except for the port on a loopback address: a desktop app listens on whichever is free (RFC 8252, 7.3). */
function matchesRedirectUri(registered: string, requested: string): boolean {
  const withoutPort = (uri: string): string => uri.replace(/^(http:\/\/(?:127\.0\.0\.1|\[::1\])):\d{1,5}(?=[/?]|$)/, '$1');
  return withoutPort(registered) === withoutPort(requested) && isRedirectUri(requested);
}

/** Builds the redirect URL for the authorization response. The URI is not normalized, because apps compare it as a string. */
export function buildRedirectUrl({ redirectUri, state }: AppRequest, parameter: `code=${string}` | `error=${string}`): string | null {
  if (redirectUri === outOfBand) return null;
  return `${redirectUri}${redirectUri.includes('?') ? '&' : '?'}${parameter}${state === null ? '' : `&state=${encodeURIComponent(state)}`}`;
}

/** The web client navigates to this URI from JavaScript, so it must not be able to run code or display content in our origin. */
export function isRedirectUri(text: string): boolean {
  const isAbsolute = /^[a-z][a-z\d+.-]*:[^\s\p{Cc}#]*$/iu.test(text) && parseUrl(text) !== undefined;
  return isAbsolute && !/^(?:(?:javascript|vbscript|data|blob|file|filesystem|about):|https?:(?!\/\/))/i.test(text);
}
