// On a members-only site and with `--backend-only`, everything requires credentials unless it is listed here. New operations and routes,
// including those of an extension, are therefore closed by default. Nothing in these lists may return another user's post, profile or media.

/**
 * What the login pages need, and operations whose arguments contain their own credential. Below an operation, fields that return objects
 * must be listed too. With `--backend-only`, signing up is refused by its use case.
 */
export const anonymousFields: ReadonlySet<string> = new Set([
  'Query.about',
  'Query.accountLink',
  'Query.identityProvider',
  'Query.sendsMail',
  'Query.setupLink',
  'Query.standing',
  'Query.viewerRole',
  'Mutation.appeal',
  'Mutation.beginPasskeyLogin',
  'Mutation.beginProviderLogin',
  'Mutation.confirmEmail',
  'Mutation.deleteSuspendedAccount',
  'Mutation.joinByProvider',
  'Mutation.login',
  'Mutation.loginByLink',
  'Mutation.loginByPasskey',
  'Mutation.loginByProvider',
  'Mutation.recoverAccount',
  'Mutation.redeemSetupLink',
  'Mutation.register',
  'Mutation.requestPasswordReset',
  'Mutation.resetPassword',
  'Mutation.undoEmailChange',
  'AppRequest.app',
  'ModerationPayload.earlier',
  'OwnReport.channel',
  'RecordEntry.channel',
  'SessionPayload.newcomer',
  'Standing.history',
  'Standing.reports',
  'Standing.unread',
]);

/** Like `anonymousFields`, but closed with `--backend-only`, which has neither invitations nor apps. */
export const anonymousSiteFields: ReadonlySet<string> = new Set([
  'Query.appRequest',
  'Query.channelLink',
  'Query.invitationValid',
  'Query.inviterName',
]);

/** These return the caller's own account or post, or null. Nothing below them is restricted. */
export const ownContentFields: ReadonlySet<string> = new Set(['Query.viewer', 'RecordEntry.post', 'SessionPayload.user']);

const everyMethod = (path: string): string[] => ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'].map((method) => `${method} ${path}`);

/** Routes as they are declared, without a trailing slash. GET includes HEAD. */
export const anonymousRoutes: ReadonlySet<string> = new Set([
  // These check each field, or a credential of their own.
  ...everyMethod('/graphql'),
  'GET /events',
  'GET /events/notifications',
  'POST /migrate',
  'GET /media/:id/:variant',
  'GET /unsubscribe',
  'POST /unsubscribe',

  // Monitoring and documentation.
  'GET /health',
  'GET /healthz',
  'GET /metrics',
  'GET /readyz',
  'GET /graphql/schema.graphql',
  'GET /rest/docs',
  'GET /rest/openapi.json',
  'GET /rest/status',

  // The website. Profile and post pages are rendered only on a public site.
  'GET /',
  'GET /@:handle',
  'GET /@:handle/:number',
  'GET /.well-known/change-password',
  'GET /about',
  'GET /accent/:color.css',
  'GET /cover/:id',
  'GET /logo',
  'GET /logo/:id',
  'GET /logo/:id/original',
  'GET /manifest.webmanifest',
  'GET /privacy',
  'GET /robots.txt',

  // Signing up and logging in.
  'GET /.well-known/oauth-authorization-server',
  'GET /api/v1/apps/verify_credentials',
  'POST /api/v1/accounts',
  'POST /api/v1/apps',
  'POST /oauth/revoke',
  'POST /oauth/token',
  'POST /rest/session',
  'POST /rest/user',

  // Apps request these without a token.
  'GET /.well-known/host-meta',
  'GET /.well-known/nodeinfo',
  'GET /api/v1/custom_emojis',
  'GET /api/v1/instance',
  'GET /api/v1/instance/extended_description',
  'GET /api/v1/instance/languages',
  'GET /api/v1/instance/privacy_policy',
  'GET /api/v1/instance/rules',
  'GET /api/v1/instance/translation_languages',
  'GET /api/v1/streaming/health',
  'GET /api/v2/instance',
  'GET /avatars/:seed.png',
  'GET /avatars/original/missing.png',
  'GET /headers/original/missing.png',
  'GET /nodeinfo/2.0',

  // These respond with "not found".
  'GET /*',
  ...everyMethod('/api/*'),
  'GET /rest',
  'GET /rest/*',
]);
