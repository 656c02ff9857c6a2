import { hash } from 'node:crypto';
import type { ClientAuth, Configuration } from 'openid-client';
import { apiError } from '../../../gateway/errors.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { ProviderAddress } from '../../../config/addresses/provider-address.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { DependencyHealth, HealthReporter } from '../../instance/health/health.ts';
import { isOutage, describeFailure } from './provider-failures.ts';

/** The values that bind the provider's response to one authorization request. */
export interface Flow {
  readonly redirectUri: string;
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  /** In seconds. If it is set, the ID token must have an `auth_time` that is no older. */
  readonly maxAge?: number;
}

export interface ProviderUser {
  /** A hash of `iss` and `sub`. It never uses the email address, because many providers let users claim any address. */
  readonly identity: string;
  /** The token's `auth_time` in milliseconds since the epoch. Providers may omit it unless `maxAge` is set. */
  readonly authenticatedAt: number | undefined;
  readonly logoutUrl: string | undefined;
  /** Use these only to suggest a handle and a name. May call the UserInfo endpoint. */
  claims(): Promise<Readonly<Record<string, unknown>>>;
}

export type IdentityProvider = ReturnType<typeof createProvider>;

const timeoutSeconds = 8;

/**
 * An OpenID Connect client. Discovery runs on first use, so a node can start while the provider is down. `origins` lists the other allowed
 * front ends.
 */
export function createProvider(address: ProviderAddress, origins: readonly string[], logger: Logger, health: DependencyHealth) {
  // The two steps have separate health reports, because discovery still succeeds when the client secret has expired.
  const discovery = health.of('identity-provider', 'discovery');
  const tokenExchange = health.of('identity-provider', 'token exchange');
  let discovered: Promise<Configuration> | undefined;

  async function reportOutage(step: HealthReporter, cause: unknown): Promise<never> {
    discovered = undefined;
    const reason = await describeFailure(cause);
    step.failed(reason);
    logger.warn({ error: reason }, 'identity provider unavailable; check that it is running and that STARLING_OIDC is correct');
    throw apiError('OVERLOADED', serverMessage('error.providerUnavailable'), {
      retryAfterMs: 5_000,
    });
  }

  async function loadConfiguration(): Promise<Configuration> {
    const configuration = await discover(address).catch((cause: unknown) => reportOutage(discovery, cause));
    discovery.succeeded();
    return configuration;
  }

  async function connect() {
    return { client: await import('openid-client'), configuration: await (discovered ??= loadConfiguration()) };
  }

  return {
    name: address.name,
    admitsAll: address.admitsAll,
    origins,

    /**
     * `forceLogin` makes the user log in even if they have a session at the provider.
     * @throws OVERLOADED
     */
    async authorizationUrl({ redirectUri, state, nonce, verifier, maxAge }: Flow, forceLogin: boolean): Promise<string> {
      const { client, configuration } = await connect();
      const offered = configuration.serverMetadata().scopes_supported;
      return client.buildAuthorizationUrl(configuration, {
        redirect_uri: redirectUri,
        scope: ['openid', ...['profile', 'email'].filter((scope) => offered?.includes(scope) ?? true)].join(' '),
        state,
        nonce,
        code_challenge: await client.calculatePKCECodeChallenge(verifier),
        code_challenge_method: 'S256',
        ...(forceLogin && { prompt: 'login' }),
        ...(maxAge !== undefined && { max_age: String(maxAge) }),
      }).href;
    },

    /**
     * Completes the flow with the callback's query string. Returns undefined if authentication failed.
     * @throws OVERLOADED
     */
    async authenticate({ redirectUri, state, nonce, verifier, maxAge }: Flow, callbackQuery: string): Promise<ProviderUser | undefined> {
      const { client, configuration } = await connect();
      const url = Object.assign(new URL(redirectUri), { search: callbackQuery });
      const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier, ...(maxAge !== undefined && { maxAge }) };
      const tokens = await client.authorizationCodeGrant(configuration, url, checks).catch(async (cause: unknown) => {
        if (isOutage(cause)) await reportOutage(tokenExchange, cause);
        logger.info({ error: await describeFailure(cause) }, 'identity provider login failed');
      });
      const claims = tokens?.claims();
      if (!tokens || !claims) return undefined;
      // Clear any discovery failure too. Another gateway may have reported one, and may never handle another login.
      discovery.succeeded();
      tokenExchange.succeeded();
      return {
        identity: hash('sha256', JSON.stringify([claims.iss, claims.sub]), 'base64url'),
        authenticatedAt: claims.auth_time && Math.floor(claims.auth_time * 1_000),
        logoutUrl:
          configuration.serverMetadata().end_session_endpoint &&
          client.buildEndSessionUrl(configuration, { id_token_hint: tokens.id_token! }).href,
        claims: async () => ({
          ...claims,
          ...(await client.fetchUserInfo(configuration, tokens.access_token, claims.sub).catch(() => ({}))),
        }),
      };
    },
  };
}

async function discover({ issuer, clientId, secret }: ProviderAddress): Promise<Configuration> {
  const client = await import('openid-client');
  const bySecret: ClientAuth = (server, ...request) => {
    const supportsPost = server.token_endpoint_auth_methods_supported?.includes('client_secret_post');
    return (supportsPost ? client.ClientSecretPost : client.ClientSecretBasic)(secret)(server, ...request);
  };
  return client.discovery(new URL(issuer), clientId, undefined, secret === '' ? client.None() : bySecret, {
    timeout: timeoutSeconds,
    // The configuration allows plain HTTP only on loopback.
    execute: issuer.startsWith('http:') ? [client.allowInsecureRequests] : [],
  });
}
