import type { Context } from '../../model/context.ts';

/** The users of a backend-only system are a product's customers, so only that product's server may list them and its staff. */
export function revealsMembers({ services, hasServerKey }: Context): boolean {
  return !services.backendOnly || hasServerKey;
}
