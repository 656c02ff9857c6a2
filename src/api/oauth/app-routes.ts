import { limits } from '../../config/limits.ts';
import { messageOf } from '../../network/errors.ts';
import { findAppToken, registerApp, type App } from '../../network/identity/oauth/apps.ts';
import { isRedirectUri } from '../../network/identity/oauth/request.ts';
import { covers, knownScopes, parseScopes } from '../../network/identity/oauth/scopes.ts';
import { getAppByToken, registerThroughApp } from '../../network/identity/oauth/service.ts';
import type { Context } from '../../network/model/context.ts';
import type { UserError, UserErrorCode } from '../../network/model/user-errors.ts';
import { route } from '../mastodon/route.ts';
import { readAccessToken } from '../mastodon/transport/bearer.ts';
import type { Params } from '../mastodon/transport/params.ts';
import { invalid, invalidToken, MastodonError } from '../mastodon/transport/errors.ts';
import { toTokenResponse } from './token-routes.ts';

/** Routes that an app uses before a user has authorized it. */
export const appRoutes = [
  route('POST apps', null, async ({ context, params }) => {
    const app = await registerApp(context, parseApp(params));
    return { ...(await toApplication(app, context)), client_id: app.id, client_secret: app.secret, client_secret_expires_at: 0 };
  }),

  route('GET apps/verify_credentials', null, async (call) => {
    const { context } = call;
    const app = await getAppByToken(context, readAccessToken(call));
    if (!app) throw invalidToken();
    return toApplication(app, context);
  }),

  route('POST accounts', null, async (call) => {
    const { context, params } = call;
    const app = await findAppToken(context, readAccessToken(call));
    if (!app) throw invalidToken();
    if (!covers(app.scopes, 'write:accounts'))
      throw new MastodonError(403, 'This action is outside the authorized scopes: it needs "write:accounts".');
    if (!params.flag('agreement')) throw invalidField('agreement', 'ERR_ACCEPTED', 'You must accept the server rules.');
    const input = {
      handle: params.text('username') ?? '',
      password: params.text('password') ?? '',
      email: params.text('email') ?? null,
      language: params.text('locale') ?? null,
      reason: params.text('reason') ?? null,
      invitation: params.text('invite_code') ?? null,
    };
    const result = await registerThroughApp(context, app, input);
    if (!result.ok) throw registrationError(result.error);
    return toTokenResponse({ token: (await result.session).token!, scopes: app.scopes }, context);
  }),
];

function parseApp(params: Params): Omit<App, 'id'> {
  const { appNameLengthMax, appAddressesLengthMax } = limits;
  const name = params
    .text('client_name')
    ?.replaceAll(/[\s\p{Cc}\p{Bidi_Control}]+/gu, ' ')
    .trim();
  if (!name || name.length > appNameLengthMax) throw invalid(`"client_name" must be 1 to ${appNameLengthMax} characters long.`);
  const website = params.text('website') ?? null;
  const redirectUris = params.list('redirect_uris').flatMap((text) => text.match(/\S+/g) ?? []);
  if ([website, ...redirectUris].join(' ').length > appAddressesLengthMax)
    throw invalid(`"website" and "redirect_uris" can have at most ${appAddressesLengthMax} characters in total.`);
  if (redirectUris.length === 0 || !redirectUris.every(isRedirectUri))
    throw invalid('"redirect_uris" must contain absolute web or app URIs without a fragment, or urn:ietf:wg:oauth:2.0:oob.');
  const scopes = parseScopes(params.list('scopes').join(' '));
  if (scopes === undefined) throw invalid(`"scopes" must be one or more of: ${knownScopes.join(' ')}.`);
  return { name, website, redirectUris, scopes };
}

async function toApplication({ id, name, website, scopes, redirectUris }: App, { services }: Context) {
  const redirects = { redirect_uris: redirectUris, redirect_uri: redirectUris.join('\n') };
  return { id, name, website, scopes, ...redirects, vapid_key: await services.webPush.publicKey() };
}

/** Apps show these beside the field. */
const fieldErrors: Partial<Record<UserErrorCode, readonly [field: string, error: string]>> = {
  'handle-taken': ['username', 'ERR_TAKEN'],
  'handle-invalid': ['username', 'ERR_INVALID'],
  'password-too-short': ['password', 'ERR_TOO_SHORT'],
  'reason-needed': ['reason', 'ERR_BLANK'],
};

function registrationError(error: UserError): MastodonError {
  const [fieldError, message] = [fieldErrors[error.code], messageOf(error)];
  return fieldError ? invalidField(...fieldError, message) : new MastodonError(403, message);
}

function invalidField(field: string, error: string, description: string): MastodonError {
  return new MastodonError(422, invalid(description).message, { details: { [field]: [{ error, description }] } });
}
