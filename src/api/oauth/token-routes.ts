import { unescape } from 'node:querystring';
import { findApp, createAppToken, type App } from '../../network/identity/oauth/apps.ts';
import { redeemCode, type IssuedToken } from '../../network/identity/oauth/codes.ts';
import { parseScopes } from '../../network/identity/oauth/scopes.ts';
import { revokeToken } from '../../network/identity/oauth/service.ts';
import type { Context } from '../../network/model/context.ts';
import { route, type Call } from '../mastodon/route.ts';
import { MastodonError } from '../mastodon/transport/errors.ts';

export const tokenRoutes = [
  route('POST /oauth/token', null, async (call) => {
    const type = call.params.text('grant_type');
    if (type === 'authorization_code') return toTokenResponse(await grantByCode(call, await authenticate(call)), call.context);
    if (type === 'client_credentials') return toTokenResponse(await grantToApp(call, await authenticate(call)), call.context);
    throw oauthError(400, 'unsupported_grant_type', '"grant_type" must be authorization_code or client_credentials.');
  }),

  route('POST /oauth/revoke', null, async (call) => {
    const { context, params } = call;
    const app = await authenticate(call);
    const token = params.text('token');
    if (token === undefined) throw oauthError(400, 'invalid_request', '"token" is missing.');
    if (!(await revokeToken(context, app, token))) throw oauthError(403, 'unauthorized_client', 'An app can revoke only its own tokens.');
    return {};
  }),
];

export function toTokenResponse({ token, scopes }: IssuedToken, { services }: Context) {
  return { access_token: token, token_type: 'Bearer', scope: scopes.join(' '), created_at: Math.floor(services.clock.now() / 1_000) };
}

async function grantByCode({ context, params }: Call, app: App): Promise<IssuedToken> {
  const granted = await redeemCode(context, {
    code: params.text('code')?.trim() ?? '',
    appId: app.id,
    redirectUri: params.text('redirect_uri'),
    verifier: params.text('code_verifier'),
  });
  if (granted) return granted;
  throw oauthError(
    400,
    'invalid_grant',
    'The code has expired, was already used, or does not match this app, redirect_uri or code_verifier. Log in again.',
  );
}

async function grantToApp({ context, params }: Call, app: App): Promise<IssuedToken> {
  const scopes = parseScopes(params.text('scope') ?? app.scopes.join(' '), app.scopes);
  if (scopes === undefined) throw oauthError(400, 'invalid_scope', `The app is registered only for these scopes: ${app.scopes.join(' ')}.`);
  return { token: await createAppToken(context, { ...app, scopes }), scopes };
}

/** Authenticates the app with HTTP Basic, or else with the `client_id` and `client_secret` parameters. */
async function authenticate({ context, params, request, reply }: Call): Promise<App> {
  const basic = /^basic +(\S+)$/i.exec(request.headers.authorization ?? '')?.[1];
  const [id, secret] = basic
    ? unescape(Buffer.from(basic, 'base64').toString()).split(':')
    : [params.text('client_id'), params.text('client_secret')];
  const app = id && secret && (await findApp(context, id, secret));
  if (app) return app;
  // The challenge must name the scheme that the client used (RFC 6749, 5.2). Other clients get no Basic challenge, which makes browsers prompt.
  if (basic) reply.header('www-authenticate', 'Basic realm="OAuth"');
  throw oauthError(401, 'invalid_client', 'Invalid client_id or client_secret. Register the app again.');
}

function oauthError(status: number, code: string, description: string): MastodonError {
  return new MastodonError(status, code, { error_description: description });
}
