import { hash } from 'node:crypto';
import type { ClientAuth, Configuration } from 'openid-client';
import { apiError } from '../../../gateway/errors.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { ProviderAddress } from '../../../config/addresses/provider-address.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { DependencyHealth, HealthReporter } from '../../instance/health/health.ts';
import { isOutage, reasonOf } from './provider-failures.ts';

/** What ties the provider's answer to one question. */
export interface Flow {
  readonly redirectUri: string;
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  /** In seconds. If it is set, the ID token must have an `auth_time` that is no older. */
  readonly maxAge?: number;
}

export interface Person {
  /** Of issuer and `sub`. Never of an e-mail address: many providers let people claim any. */
  readonly identity: string;
  /** The token's `auth_time` in milliseconds since the epoch. Providers may omit it unless `maxAge` is set. */
  readonly authenticatedAt: number | undefined;
  readonly logoutUrl: string | undefined;
  /** Only good for proposals. It may cost a request. */
  claims(): Promise<Readonly<Record<string, unknown>>>;
}

export type IdentityProvider = ReturnType<typeof createProvider>;

const timeoutSeconds = 8;

/** An OpenID provider. It is asked at first use, so a node starts without it. `origins`: of other front ends. */
export function createProvider(address: ProviderAddress, origins: readonly string[], logger: Logger, health: DependencyHealth) {
  // They recover separately: discovery still succeeds when the client secret has expired.
  const discovery = health.of('identity-provider', 'discovery');
  const tokenExchange = health.of('identity-provider', 'token exchange');
  let discovered: Promise<Configuration> | undefined;

  async function away(step: HealthReporter, cause: unknown): Promise<never> {
    discovered = undefined;
    const reason = await reasonOf(cause);
    step.failed(reason);
    logger.warn({ error: reason }, 'the identity provider cannot be used: bring it back, or correct STARLING_OIDC');
    throw apiError('OVERLOADED', serverMessage('error.providerUnavailable'), {
      retryAfterMs: 5_000,
    });
  }

  async function loadConfiguration(): Promise<Configuration> {
    const configuration = await discover(address).catch((cause: unknown) => away(discovery, cause));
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

    /** Where to send the browser. `again`: a session at the provider is not enough. @throws OVERLOADED */
    async urlOf({ redirectUri, state, nonce, verifier, maxAge }: Flow, again: boolean): Promise<string> {
      const { client, configuration } = await connect();
      const offered = configuration.serverMetadata().scopes_supported;
      return client.buildAuthorizationUrl(configuration, {
        redirect_uri: redirectUri,
        scope: ['openid', ...['profile', 'email'].filter((scope) => offered?.includes(scope) ?? true)].join(' '),
        state,
        nonce,
        code_challenge: await client.calculatePKCECodeChallenge(verifier),
        code_challenge_method: 'S256',
        ...(again && { prompt: 'login' }),
        ...(maxAge !== undefined && { max_age: String(maxAge) }),
      }).href;
    },

    /** `callbackQuery`: the query with which the browser came back. Undefined where it proves nothing. @throws OVERLOADED */
    async personOf({ redirectUri, state, nonce, verifier, maxAge }: Flow, callbackQuery: string): Promise<Person | undefined> {
      const { client, configuration } = await connect();
      const url = Object.assign(new URL(redirectUri), { search: callbackQuery });
      const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier, ...(maxAge !== undefined && { maxAge }) };
      const tokens = await client.authorizationCodeGrant(configuration, url, checks).catch(async (cause: unknown) => {
        if (isOutage(cause)) await away(tokenExchange, cause);
        logger.info({ error: await reasonOf(cause) }, 'a log-in by the identity provider was refused');
      });
      const claims = tokens?.claims();
      if (!tokens || !claims) return undefined;
      // Another gateway may have reported a failure of discovery, and may not be asked again.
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
    const takesPost = server.token_endpoint_auth_methods_supported?.includes('client_secret_post');
    return (takesPost ? client.ClientSecretPost : client.ClientSecretBasic)(secret)(server, ...request);
  };
  return client.discovery(new URL(issuer), clientId, undefined, secret === '' ? client.None() : bySecret, {
    timeout: timeoutSeconds,
    // The setting allows it on loopback alone.
    execute: issuer.startsWith('http:') ? [client.allowInsecureRequests] : [],
  });
}
