import { viewerOf } from '../../gateway/context.ts';
import { loadViewer } from '../../network/model/viewer.ts';
import { toAccount } from '../mastodon/entities/account.ts';
import { route } from '../mastodon/route.ts';
import { orNotFound } from '../mastodon/transport/errors.ts';
import { appRoutes } from './app-routes.ts';
import { knownScopes } from '../../network/identity/oauth/scopes.ts';
import { tokenRoutes } from './token-routes.ts';
import { keyOf } from '../../network/model/rows/user-row.ts';
import { actorUri } from '../../network/federation/protocol/local-uris.ts';

/** Mastodon-compatible OAuth routes. The web client serves `/oauth/authorize`. */
export const oauthRoutes = [
  ...appRoutes,
  ...tokenRoutes,
  route('GET /oauth/userinfo', 'profile', async ({ context }) => {
    const viewer = orNotFound(await loadViewer({ ...context, viewerId: viewerOf(context) }));
    const { url, avatar } = await toAccount(viewer, context);
    return {
      iss: `${context.clientInfo.publicUrl}/`,
      // Other sites identify the user by this, so it must not follow the handle.
      sub: actorUri(context.clientInfo.publicUrl, keyOf(viewer)),
      name: viewer.name,
      preferred_username: viewer.handle,
      profile: url,
      picture: avatar,
    };
  }),
  // RFC 8414. Phanpy uses PKCE only if it finds it here.
  route('GET /.well-known/oauth-authorization-server', null, ({ context }) => {
    const site = context.clientInfo.publicUrl;
    return {
      issuer: `${site}/`,
      authorization_endpoint: `${site}/oauth/authorize`,
      token_endpoint: `${site}/oauth/token`,
      revocation_endpoint: `${site}/oauth/revoke`,
      userinfo_endpoint: `${site}/oauth/userinfo`,
      app_registration_endpoint: `${site}/api/v1/apps`,
      service_documentation: 'https://docs.joinmastodon.org/',
      scopes_supported: knownScopes,
      response_types_supported: ['code'],
      response_modes_supported: ['query'],
      grant_types_supported: ['authorization_code', 'client_credentials'],
      token_endpoint_auth_methods_supported: ['client_secret_basic', 'client_secret_post'],
      code_challenge_methods_supported: ['S256'],
    };
  }),
];
