import { hash } from 'node:crypto';
import type { ClientAuth, Configuration } from 'openid-client';
import { apiError } from '../../gateway/errors.ts';
import type { Logger } from '../../logger.ts';
import type { ProviderAddress } from '../../outside/provider-address.ts';

/** What ties the provider's answer to one question. */
export interface Flow {
  readonly redirectUri: string;
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

export interface Person {
  /** Of issuer and `sub`. Never of an e-mail address: many providers let people claim any. */
  readonly identity: string;
  readonly logoutUrl: string | undefined;
  /** Only good for proposals. It may cost a request. */
  claims(): Promise<Readonly<Record<string, unknown>>>;
}

export type IdentityProvider = ReturnType<typeof createProvider>;

const timeoutSeconds = 8;

/** An OpenID provider. It is asked at first use, so a node starts without it. `origins`: of other front ends. */
export function createProvider(address: ProviderAddress, origins: readonly string[], logger: Logger) {
  let discovered: Promise<Configuration> | undefined;

  function away(cause: unknown): never {
    discovered = undefined;
    logger.warn({ error: reasonOf(cause) }, 'the identity provider cannot be used: bring it back, or correct STARLING_OIDC');
    throw apiError('OVERLOADED', 'The identity provider cannot be reached. Try again later, or take another way in.', {
      retryAfterMs: 5_000,
    });
  }

  async function connect() {
    return { client: await import('openid-client'), configuration: await (discovered ??= discover(address).catch(away)) };
  }

  return {
    name: address.name,
    admitsAll: address.admitsAll,
    origins,

    /** Where to send the browser. `again`: a session at the provider is not enough. @throws OVERLOADED */
    async urlOf({ redirectUri, state, nonce, verifier }: Flow, again: boolean): Promise<string> {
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
      }).href;
    },

    /** `answer`: the query with which the browser came back. Undefined where it proves nothing. @throws OVERLOADED */
    async personOf({ redirectUri, state, nonce, verifier }: Flow, answer: string): Promise<Person | undefined> {
      const { client, configuration } = await connect();
      const url = Object.assign(new URL(redirectUri), { search: answer });
      const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier };
      const tokens = await client.authorizationCodeGrant(configuration, url, checks).catch((cause: unknown) => {
        if (isOutage(cause)) away(cause);
        logger.info({ error: reasonOf(cause) }, 'a log-in by the identity provider was refused');
      });
      const claims = tokens?.claims();
      if (!tokens || !claims) return undefined;
      return {
        identity: hash('sha256', JSON.stringify([claims.iss, claims.sub]), 'base64url'),
        logoutUrl: configuration.serverMetadata().end_session_endpoint && client.buildEndSessionUrl(configuration).href,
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

interface Failure extends Error {
  readonly code?: string;
  /** These two of an answer of the provider. */
  readonly status?: number;
  readonly error?: string;
}

/** Nothing that the person could mend: no connection, no proper answer, or a wrong secret. */
function isOutage(cause: unknown): boolean {
  const { code = '', status, error } = cause as Failure;
  if (status !== undefined) return status === 401 || status >= 500 || error === 'invalid_client';
  return cause instanceof TypeError || ['OAUTH_TIMEOUT', 'OAUTH_RESPONSE_IS_NOT_CONFORM', 'OAUTH_RESPONSE_IS_NOT_JSON'].includes(code);
}

function reasonOf(failure: unknown): string {
  const { message, error, cause } = failure as Failure;
  return [message, error?.slice(0, 100), cause instanceof Error && cause.message].filter(Boolean).join(': ');
}
