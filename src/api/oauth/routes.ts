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
import { permanentProfileUrl } from '../../network/federation/server/address-names.ts';
import { getUserByKey } from '../../network/identity/handles/service/by-key.ts';

/** Mastodon-compatible OAuth routes. The web client serves `/oauth/authorize`. */
export const oauthRoutes = [
  ...appRoutes,
  ...tokenRoutes,
  route('GET /oauth/userinfo', 'profile', async ({ context }) => {
    const viewer = orNotFound(await loadViewer({ ...context, viewerId: viewerOf(context) }));
    const { url, avatar } = await toAccount(viewer, context);
    const [{ publicUrl }, key] = [context.clientInfo, keyOf(viewer)];
    return {
      iss: `${publicUrl}/`,
      // Other sites identify the user by this, so it changes only if it would reveal a forgotten handle.
      sub: (await getUserByKey(context, key)) ? actorUri(publicUrl, key) : permanentProfileUrl(publicUrl, viewer),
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
