import type { GatewayContext } from '../gateway/context.ts';
import { apiError } from '../gateway/errors.ts';
import type { Api, Resolver } from '../gateway/graphql/schema.ts';

// With `--backend-only`, an operation requires credentials unless it is listed here. New operations, including those of an extension, are
// therefore closed by default.

/** What the login pages need, and operations whose arguments contain their own credential. Signing up is refused by its use case. */
const anonymousOperations: Readonly<Record<string, readonly string[]>> = {
  Query: ['about', 'accountLink', 'identityProvider', 'registrationOpen', 'sendsMail', 'standing', 'viewer', 'viewerRole'],
  Mutation: [
    'appeal',
    'beginPasskeyLogin',
    'beginProviderLogin',
    'confirmEmail',
    'deleteSuspendedAccount',
    'joinByProvider',
    'login',
    'loginByLink',
    'loginByPasskey',
    'loginByProvider',
    'recoverAccount',
    'register',
    'requestPasswordReset',
    'resetPassword',
    'undoEmailChange',
  ],
  Subscription: [],
};

/** @throws UNAUTHENTICATED if the request has neither a user nor a server key. */
export function requireCredentials({ viewerId, hasServerKey }: GatewayContext): void {
  if (viewerId === null && !hasServerKey)
    throw apiError('UNAUTHENTICATED', 'This server does not allow anonymous access. Send a user token or a server key.');
}

export function withoutAnonymousAccess(api: Api): Api {
  const resolvers = api.resolvers.map((types) =>
    mapValues(types, (fields, type) => {
      const anonymous = anonymousOperations[type];
      return anonymous ? mapValues(fields, (resolver, name) => (anonymous.includes(name) ? resolver : guard(resolver))) : fields;
    }),
  );
  return { ...api, resolvers };
}

function guard(resolver: Resolver): Resolver {
  return (source, args, context, info) => {
    requireCredentials(context);
    return resolver(source, args, context, info);
  };
}

function mapValues<Value>(record: Readonly<Record<string, Value>>, map: (value: Value, key: string) => Value): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]));
}
