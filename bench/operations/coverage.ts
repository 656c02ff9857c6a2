import Fastify from 'fastify';
import { instanceRoutes } from '../../src/api/mastodon/discovery/instance.ts';
import { wellKnownRoutes } from '../../src/api/mastodon/discovery/well-known.ts';
import { endpoints as mastodonRoutes } from '../../src/api/mastodon/endpoints/all.ts';
import { pushRoutes } from '../../src/api/mastodon/endpoints/push.ts';
import { routesByFeature } from '../../src/api/mastodon/endpoints/unsupported.ts';
import { eventStreamRoutes } from '../../src/api/mastodon/streaming/event-stream.ts';
import { oauthRoutes } from '../../src/api/oauth/routes.ts';
import { endpoints as restRoutes } from '../../src/api/rest/endpoints/all.ts';
import { schema } from '../../test/support/growth/operations.ts';

export const routes: readonly { readonly method: string; readonly path: string; readonly isLongLived?: boolean }[] = [
  ...[mastodonRoutes, oauthRoutes, instanceRoutes, wellKnownRoutes, pushRoutes, eventStreamRoutes(Fastify())].flat(),
  ...restRoutes.map(({ method, path }) => ({ method, path: `/rest${path}` })),
];

export const operations: readonly string[] = [
  ...[schema.getQueryType()!, schema.getMutationType()!].flatMap((type) =>
    Object.keys(type.getFields()).map((name) => `${type.name}.${name}`),
  ),
  ...routes.map(({ method, path }) => `${method} ${path}`),
];

const queries = (names: string) => names.split(' ').map((name) => `Query.${name}`);
const mutations = (names: string) => names.split(' ').map((name) => `Mutation.${name}`);

/** The operations that the scenario cannot time, by reason. */
export const untimed: Readonly<Record<string, readonly string[]>> = {
  'they need a mail server': mutations('changeEmail cancelEmailChange confirmEmail removeEmail undoEmailChange requestPasswordReset'),
  'they need an identity provider': mutations(
    'beginProviderLogin loginByProvider joinByProvider beginProviderLink linkProvider unlinkProvider beginProviderProof proveByProvider',
  ),
  'they need another server': [
    ...mutations('addAccountAlias removeAccountAlias moveAccount cancelAccountMove'),
    'Query.backfill',
    'GET /api/v1_alpha/async_refreshes/:id',
  ],
  'it starts a job that would run during the other requests': mutations('addExistingMembers'),
  'they always respond that Starling lacks the feature': Object.values(routesByFeature)
    .flat()
    .map((line) => line.replace(/ (?!\/)/, ' /api/v1/')),
  'their responses do not end': routes.filter(({ isLongLived }) => isLongLived).map(({ method, path }) => `${method} ${path}`),
  'they need a site without an operator': [...queries('setupLink'), ...mutations('redeemSetupLink')],
};

/** They are timed, but left out of the lists of the worst. */
export const slowOnPurpose: Readonly<Record<string, readonly string[]>> = {
  'they hash a password': [
    ...mutations('register login changePassword deleteAccount proveByPassword recoverAccount resetPassword'),
    ...['POST /api/v1/accounts', 'POST /rest/session', 'POST /rest/user', 'DELETE /rest/user'],
  ],
  'they process an image': ['POST /api/v1/media', 'POST /api/v2/media'],
};

/** @throws unless every operation has either a time or a reason. */
export function checkCoverage(timed: ReadonlySet<string>): void {
  const excused = Object.values(untimed).flat();
  const missing = operations.filter((name) => !timed.has(name) && !excused.includes(name));
  if (missing.length > 0) throw new Error(`send these in bench/operations, or give a reason in its coverage.ts: ${missing.join(', ')}`);
  const stale = excused.filter((name) => timed.has(name) || !operations.includes(name));
  if (stale.length > 0) throw new Error(`these need no reason in bench/operations/coverage.ts: ${stale.join(', ')}`);
}
