import { generateKeyPairSync } from 'node:crypto';
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Provider } from 'oidc-provider';

const secret = 'a secret/with#signs';

export type TestProvider = Awaited<ReturnType<typeof startIdentityProvider>>;

/** Starts a real OpenID provider that accepts any username. It drops all requests until `open` is called. */
export async function startIdentityProvider(users: Readonly<Record<string, object>> = {}, port = 0) {
  let handler: RequestListener | undefined;
  const server = createServer((request, response) => (handler ? handler(request, response) : response.destroy()));
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const url = `http://${host}`;
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });

  return {
    url,
    /** For `STARLING_OIDC`. */
    address: `http://starling:${encodeURIComponent(secret)}@${host}`,

    open(...redirectUris: string[]): void {
      const provider = new Provider(url, {
        clients: [
          {
            client_id: 'starling',
            client_secret: secret,
            redirect_uris: redirectUris,
            token_endpoint_auth_method: 'client_secret_post',
            require_auth_time: true,
          },
        ],
        jwks: { keys: [key] },
        cookies: { keys: [secret] },
        claims: { profile: ['name', 'preferred_username'], email: ['email', 'email_verified'] },
        findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...users[sub] }) }),
        ttl: { Interaction: 600, Session: 600, Grant: 600, AccessToken: 600, IdToken: 600 },
        // The default pages load fonts from the internet.
        renderError: (context, error) => void (context.body = error),
        features: {
          devInteractions: { enabled: false },
          rpInitiatedLogout: { logoutSource: (context) => void (context.body = '<h1>Leave Acme?</h1>') },
        },
      });
      const defaultHandler = provider.callback();
      handler = (request, response) =>
        void (request.url!.startsWith('/interaction/') ? interact(provider, request, response) : defaultHandler(request, response));
    },

    /** Replaces the provider with a stub, until it is opened again. */
    respondWith: (listener: RequestListener) => void (handler = listener),

    goOffline: () => void (handler = undefined),

    /** Follows the login redirects like a browser, and returns the callback's query string. `authTime` is in seconds since the epoch. */
    async visit(start: string, sub: string, authTime?: number): Promise<string> {
      const cookies: string[] = [];
      let next = new URL(start);
      while (next.origin === url) {
        if (next.pathname.startsWith('/interaction/'))
          next.search = new URLSearchParams({ sub, ...(authTime && { ts: String(authTime) }) }).toString();
        const response = await fetch(next, { redirect: 'manual', headers: { cookie: cookies.join('; ') } });
        const [text, location] = [await response.text(), response.headers.get('location')];
        if (location === null) throw new Error(`unexpected response from the provider: ${text}`);
        cookies.unshift(...response.headers.getSetCookie().map((cookie) => cookie.split(';')[0]!));
        next = new URL(location, url);
      }
      return next.search;
    },

    async close() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

async function interact(provider: Provider, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { sub: accountId, ts } = Object.fromEntries(new URL(request.url!, provider.issuer).searchParams);
  if (accountId === undefined) {
    response.writeHead(200, { 'content-type': 'text/html' }).end('<form><input name="sub" aria-label="Who at Acme"></form>');
    return;
  }
  const grant = new provider.Grant({ accountId, clientId: 'starling' });
  grant.addOIDCScope('openid profile email');
  await provider.interactionFinished(request, response, {
    login: { accountId, ...(ts && { ts: Number(ts) }) },
    consent: { grantId: await grant.save() },
  });
}
